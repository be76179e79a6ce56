import type { JavaException } from '../../../base/jvm/exception';
import type { Waiting } from '../../../base/waiting';
import { openAdmin } from '../adminSession';
import { failAsJvmDoes, failOnStdout } from '../failures';
import { getOrExecutionException } from '../futureCalls';
import { readTextFile } from '../inputFiles';
import { runCommand } from '../runCommand';
import type { ThrownIn } from '../thrown';
import type { BasicContext, Tool, ToolCluster, ToolOutput } from '../tool';
import { cancel } from './cancel';
import { execute } from './execute';
import { generate } from './generate';
import { list } from './list';
import { parseReassignPartitionsOptions, type ReassignPartitionsOptions } from './options';
import { AdminSession } from './session';
import { runOnZooKeeper } from './throughZooKeeper';
import { verify } from './verify';

/** kafka-reassign-partitions (ReassignPartitionsCommand: kafka.admin in 2.8, later org.apache.kafka.tools.reassign). */
export const reassignPartitions: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseReassignPartitionsOptions(context.argv, context.profile),
    function* (given) {
      const options = withThrottlesOfRelease(context, given);
      if (options.bootstrapServer === undefined && options.zookeeper !== undefined)
        yield* runOnZooKeeper(context, options.zookeeper, options);
      else yield* getOrExecutionException(() => run(openSession(context, options), options));
    },
    fail,
  );

function withThrottlesOfRelease(
  { environment }: ToolCluster,
  options: ReassignPartitionsOptions,
): ReassignPartitionsOptions {
  const rate = (exact: number | bigint) =>
    typeof exact === 'bigint' && environment.hasOldEffect?.('longsAreRounded') ? Number(exact) : exact;
  return {
    ...options,
    throttle: rate(options.throttle),
    replicaAlterLogDirsThrottle: rate(options.replicaAlterLogDirsThrottle),
  };
}

function openSession(context: BasicContext, options: ReassignPartitionsOptions): AdminSession {
  const { bootstrapController, bootstrapServer = '', commandConfig } = options;
  const [servers, endpointType] =
    bootstrapController === undefined
      ? ([bootstrapServer, 'broker'] as const)
      : ([bootstrapController, 'controller'] as const);
  const clientId = 'reassign-partitions-tool';
  const client = openAdmin(context, servers, commandConfig, clientId, endpointType);
  return new AdminSession(context, client);
}

function* run(session: AdminSession, options: ReassignPartitionsOptions): Waiting<void> {
  const { context } = session;
  const planText = () => readTextFile(context, options.reassignmentJsonFile!);
  switch (options.action) {
    case 'verify':
      return yield* verify(session, planText(), options.preserveThrottles);
    case 'generate':
      return yield* generate(session, options);
    case 'execute':
      return yield* execute(session, planText(), options);
    case 'cancel':
      return yield* cancel(session, planText(), options.preserveThrottles, options.timeoutMs);
    case 'list':
      return yield* list(session);
  }
}

/**
 * Prints an exception to standard output, and returns the exit code. The real tool does not catch exceptions while it
 * parses the options, so the JVM prints those to standard error.
 */
function fail(context: ToolOutput, thrown: JavaException, thrownIn: ThrownIn): number {
  if (thrownIn === 'options') return failAsJvmDoes(context, thrown);
  return failOnStdout(context, `Error: ${thrown.message}`, thrown);
}
