import type { TopicPartition } from '../../../base/protocol/topicPartition';
import { AdminClient } from '../../clients/adminClient';
import { clientSettings } from '../adminSession';
import { readElectionFile } from '../electionFile';
import { type ElectionTexts, electLeaders } from '../elections';
import { warnOfRenamedOption } from '../optionChecks';
import { runCommand } from '../runCommand';
import { orThrow } from '../thrown';
import type { BasicContext, Tool, ToolCall } from '../tool';
import { type LeaderElectionOptions, parseLeaderElectionOptions } from './options';
import { versions } from './versions';

/** The timeouts that the tool gives its client. */
const ownTimeouts = [
  ['default.api.timeout.ms', '30000'],
  ['request.timeout.ms', '15000'],
] as const;

/** kafka-leader-election (org.apache.kafka.tools.LeaderElectionCommand; in 2.8 a Scala class in kafka.admin). */
export const leaderElection: Tool<BasicContext> = (context) =>
  runCommand(context, parseLeaderElectionOptions(context.argv, context.profile), (options) => elect(context, options));

function* elect(context: BasicContext, options: LeaderElectionOptions) {
  const { target, electionType, bootstrapServer, commandConfig } = options;
  const { isScala, usesConfiguredTimeout } = versions[context.profile.toolVersion];
  const partitions = partitionsToElect(context, target);
  if (options.usesDeprecatedOption) warnOfRenamedOption({ print: context.out }, 'admin.config', 'command-config');
  const settings = clientSettings(context, bootstrapServer, commandConfig);
  const properties = new Map(settings.properties);
  for (const [name, value] of ownTimeouts)
    if (!usesConfiguredTimeout || !properties.has(name)) properties.set(name, value);
  const presetsNone = context.environment.hasOldEffect?.('electionToolPresetsNoTimeouts');
  const client = orThrow(AdminClient.create(context.environment, presetsNone ? settings : { ...settings, properties }));
  const type = electionType === 'PREFERRED' ? 'preferred' : 'unclean';
  const timeoutMs = Number(properties.get('default.api.timeout.ms'));
  yield* electLeaders(context, client, { type, partitions }, electionTexts(electionType, isScala), timeoutMs);
}

function electionTexts(type: LeaderElectionOptions['electionType'], isScala: boolean): ElectionTexts {
  return {
    succeeded: `Successfully completed leader election (${type}) for partitions`,
    notNeeded: 'Valid replica already elected for partitions',
    failed: `Error completing leader election (${type}) for partition`,
    notElected: 'replica(s) could not be elected', // Printed after the number of failed elections.
    isScalaTool: isScala,
  };
}

/** Null means all partitions. */
function partitionsToElect(
  context: ToolCall,
  target: LeaderElectionOptions['target'],
): readonly TopicPartition[] | null {
  if (target.kind === 'all') return null;
  if (target.kind === 'partition') return [target];
  return readElectionFile(context, target.path, versions[context.profile.toolVersion].fileTexts);
}
