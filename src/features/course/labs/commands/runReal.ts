import { modeNames, nearestProfile } from '../../../../base/profiles/profiles';
import { printEnvelope } from '../../../../base/text/envelope';
import { loadPaint } from '../../../../base/text/paint';
import { english, type Message, type Phrase } from '../../../../base/text/phrase';
import { currentHost } from '../../../../host/host';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized, userTranslator } from '../../../common/command/language';
import type { FormatOption } from '../../../common/command/printing/output';
import { commandsOf } from '../format/lab';
import { ClusterClient } from '../real/clusterClient';
import { kafkaHomeAt } from '../real/kafkaHome';
import { type Fault, failsZooKeeper, faultsIn } from '../real/kafkaLabReplacement';
import { RealClusterError } from '../real/realClusterError';
import { type RealRunResult, runOnRealCluster } from '../real/realRun';
import { type ConsentOptions, namingLineIn, requireConsent } from './consent';
import { readRunnableFile, showDifference } from './run';

export interface RealOptions {
  /** Brokers, such as "localhost:9092,localhost:9093". */
  readonly real?: string;
  /** The folder of an unpacked download of Apache Kafka. */
  readonly kafkaHome?: string;
  /** The shell command that causes faults. {verb} becomes the fault, such as "kill", and {id} the node's id. */
  readonly with?: string;
}

const userInstructions: Readonly<Record<Fault, (id: number) => Message>> = {
  stop: (id) => ['stop broker {0} cleanly (SIGTERM), and wait until it has ended', id],
  kill: (id) => ['kill broker {0} (SIGKILL)', id],
  start: (id) => ['start broker {0} again', id],
  pause: (id) => ['freeze the process of broker {0} (SIGSTOP)', id],
  resume: (id) => ['let the process of broker {0} continue (SIGCONT)', id],
  'slow-follower': (id) => [
    'keep broker {0} from fetching from other brokers; its process and its session continue',
    id,
  ],
  'lose-disk': (id) => ['empty the data directories of broker {0}', id],
  clear: (id) => ['let broker {0} fetch from other brokers again', id],
};

/**
 * `kafka-lab lab run --real`: runs a lab on a real cluster, with the official tools.
 * @throws CliRefusal if the cluster does not do what the lab says
 */
export async function runReal(
  context: CliContext,
  file: string,
  options: Required<Pick<RealOptions, 'real' | 'kafkaHome'>> & RealOptions & ConsentOptions & FormatOption,
): Promise<void> {
  if (!currentHost().shell.startsPrograms) {
    throw new CliRefusal([
      '--real needs bash, which starts the official tools. On Windows, install kafka-lab in WSL and run it there',
    ]);
  }
  const { lab } = readRunnableFile(file);
  if (!lab) throw new CliRefusal(['{0} is not a lab: it has no front matter that describes its cluster', file]);
  const commands = commandsOf(lab);
  // Kafka's stop script signals processes of this computer, which may belong to another cluster.
  if (lab.frontMatter.operator)
    throw new CliRefusal(["{0} stops brokers with Kafka's scripts. --real cannot do that", file]);
  if (commands.some(failsZooKeeper)) throw new CliRefusal(['{0} lets ZooKeeper fail. --real cannot do that', file]);
  const faults = faultsIn(commands);
  if (faults.length > 0 && options.with === undefined && !context.isInteractive)
    throw new CliRefusal([
      "{0} needs these actions on brokers: {1}. Add --with 'COMMAND {verb} {id}', or do them by hand on a terminal",
      file,
      [...new Set(faults)].join(', '),
    ]);
  await requireConsent(context, file, commands, options);
  const isJson = options.format === 'json';
  const translate = isJson ? english : userTranslator(context);
  const printLine = (line: Phrase) => {
    if (isJson) return;
    context.out(translate(line));
    context.flush();
  };
  try {
    const home = kafkaHomeAt(options.kafkaHome);
    const cluster = await ClusterClient.connect(options.real);
    const mode = cluster.hasQuorum ? 'kraft' : 'zookeeper';
    // The lab's front matter lists the profiles for which the lab has expected output ("answers").
    const profile = nearestProfile(lab.frontMatter.profiles, home.version, mode)!;
    const releaseAndMode: Message = ['Kafka {0} with {1}', home.version, modeNames[mode]];
    printLine(['{0} on {1}, compared with the expected output for {2}', file, releaseAndMode, profile]);
    const result = await namingLineIn(
      file,
      runOnRealCluster(
        {
          allowsShell: options.shell === true,
          invocation: context.invocation,
          readCall: context.readCall,
          cluster,
          home,
          translate,
          now: context.wallClock,
          injectFault: (fault, id) => injectFault(context, options.with, fault, id),
          onStepBegin: ({ number, title }) => printLine(`${number}. ${title}`),
        },
        lab,
        profile,
      ),
    );
    if (isJson) printEnvelope(context.print, 'lab-run-real', { file, kafka: home.version, profile, ...result });
    else await printResult(context, file, result);
    if (result.differences.length > 0)
      throw new CliRefusal(['{0} results differ from {1}', result.differences.length, file]);
  } catch (error) {
    throw error instanceof RealClusterError ? new CliRefusal(error.phrase) : error;
  }
}

/** Causes a fault: runs the user's command, or asks the user to do it. */
async function injectFault(context: CliContext, command: string | undefined, fault: Fault, id: number): Promise<void> {
  if (command !== undefined) {
    context.flush();
    const line = command.replaceAll('{verb}', fault).replaceAll('{id}', String(id));
    const exitCode = await currentHost().programs.run('sh', ['-c', line]);
    if (exitCode !== 0) throw new RealClusterError(['exit code {0} of: {1}', exitCode, line]);
    return;
  }
  context.out(`   ${localized(context, ['Now {0}. Then press a key; q ends the lab.', userInstructions[fault](id)])}`);
  // 'end' means q, Escape, Ctrl-C or Ctrl-D.
  if ((await context.nextKey()) === 'end')
    throw new RealClusterError(['The lab ended before this was done: {0} {1}', fault, id]);
}

async function printResult(context: CliContext, file: string, result: RealRunResult): Promise<void> {
  const paint = await loadPaint(context.colour);
  for (const line of result.skipped) context.out(localized(context, ['skipped  {0}', line]));
  // With an empty `profile`, no profile is printed.
  for (const difference of result.differences) showDifference(context, file, { profile: '', ...difference }, paint);
  const count: Message = ['{0} answers, {1} checks', result.answers, result.checks];
  if (result.differences.length === 0)
    context.out(
      localized(context, ['{0} {1}: the real cluster behaves as the lab says ({2})', paint.good('ok'), file, count]),
    );
}
