import type { ProfileId } from '../../../../base/profiles/profile';
import type { Message, Translator } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';
import type { CallReader } from '../../../../base/typedCall';
import type { Invocation } from '../../../../host/interfaces/processes';
import { type Check, checkResultText, evaluateOnRealCluster } from '../../../common/checks/check';
import { commandsOf, type Lab, type Step } from '../format/lab';
import { condense } from '../masks/condense';
import { type MaskContext, maskOutput } from '../masks/masks';
import { topicsPlacedAtRandom } from '../masks/placedAtRandom';
import { RandomIds } from '../masks/randomIds';
import { withoutExitRecord } from '../running/exitRecord';
import {
  actionsOf,
  type BlockOutput,
  type CommandRunner,
  type Difference,
  differencesOf,
  runBlock,
} from '../running/runBlocks';
import type { ClusterClient } from './clusterClient';
import { type KafkaHome, writeRecords } from './kafkaHome';
import { type ClusterActions, type Fault, KafkaLabReplacement } from './kafkaLabReplacement';
import { RealClusterError } from './realClusterError';
import { RealShell } from './realShell';

/** How long to wait for the checks to pass after a step's commands, ms. A real cluster needs time. */
const checkTimeoutMs = 20_000;
/** Port of the simulation's broker 1. The other brokers have the next ports. */
const firstPort = 9092;

/** The result of running a lab on a real cluster. */
export interface RealRunResult {
  /** The number of command outputs that were compared with the lab's file. */
  readonly answers: number;
  /** The number of checks that passed. */
  readonly checks: number;
  /** Outputs that differ, and checks that fail. */
  readonly differences: readonly Difference[];
  /** The commands and checks that were skipped, each with the reason. */
  readonly skipped: readonly string[];
}

/** A real cluster with its tools, and a function that causes faults there. */
export interface RealHost {
  readonly invocation: Invocation;
  /** The user has given --shell. */
  readonly allowsShell: boolean;
  readonly readCall: CallReader;
  readonly cluster: ClusterClient;
  /** The installation of Apache Kafka whose tools are used. */
  readonly home: KafkaHome;
  readonly injectFault: (fault: Fault, brokerId: number) => Promise<void>;
  readonly now: () => number;
  readonly onStepBegin: (step: Step) => void;
  readonly translate: Translator;
}

/**
 * Runs the commands of a lab on a real cluster. Then it restores the cluster: it deletes the lab's topics, and restarts
 * the brokers that the lab stopped.
 * @throws RealClusterError if the cluster does not fit the lab
 */
export async function runOnRealCluster(host: RealHost, lab: Lab, profile: ProfileId): Promise<RealRunResult> {
  const { cluster, home } = host;
  const topics = topicsCreatedBy(commandsOf(lab));
  const addresses = await mapAddresses(cluster, lab, topics);
  const write: ClusterActions['write'] = (records) => writeRecords(home, cluster.bootstrapServers, records);
  // When the lab calls `kafka-lab`, the shell calls `kafkaLab.answer`, which acts on the real cluster.
  const kafkaLab = new KafkaLabReplacement(cluster, { injectFault: host.injectFault, write }, host.now, host.readCall);
  try {
    return await RealShell.use(host, addresses, kafkaLab.answer, (shell) =>
      new RealLabRun(host, stopOnError(shell, kafkaLab), kafkaLab, lab, profile).run(),
    );
  } finally {
    await kafkaLab.restore();
    const remainingTopics = async () => (await cluster.topics()).filter((name) => topics.has(name));
    if ((await remainingTopics()).length > 0) await cluster.deleteTopics(await remainingTopics());
    await kafkaLab.waitUntil(async () => (await remainingTopics()).length === 0);
  }
}

/** Wraps a shell so that the lab run stops if the replacement of a `kafka-lab` command has caught an error. */
function stopOnError(shell: CommandRunner, kafkaLab: KafkaLabReplacement): CommandRunner {
  return {
    run: async (command) => {
      const answer = await shell.run(command);
      if (kafkaLab.error !== undefined) throw kafkaLab.error;
      return answer;
    },
  };
}

class RealLabRun {
  private readonly differences: Difference[] = [];
  private readonly skippedChecks: Message[] = [];
  private answers = 0;
  private checks = 0;
  private readonly expectedIds = new RandomIds();
  private readonly actualIds = new RandomIds();
  private readonly randomlyPlacedTopics: ReadonlySet<string>;

  constructor(
    private readonly host: RealHost,
    private readonly shell: CommandRunner,
    private readonly kafkaLab: KafkaLabReplacement,
    private readonly lab: Lab,
    private readonly profile: ProfileId,
  ) {
    // No command has run yet, so each output (`out`) is empty.
    this.randomlyPlacedTopics = topicsPlacedAtRandom(commandsOf(lab).map((text) => ({ text, out: [] })));
  }

  async run(): Promise<RealRunResult> {
    // A lab may have several variants. Only the first one runs on a real cluster.
    for (const action of actionsOf(this.lab, { profile: this.profile, variant: 0 }))
      if (action.kind === 'command') await this.runSetup(action.command, action.line);
      else if (action.kind === 'block') this.compare(await runBlock(this.shell, action.block));
      else if (action.kind === 'begin') {
        // Commands that wait, such as `kafka-lab settle`, end as soon as these checks pass.
        this.kafkaLab.stepChecks = action.step.checks;
        this.host.onStepBegin(action.step);
      } else await this.checkStep(action.step);
    const skipped = [
      ...this.kafkaLab.skippedCommands.map((command): Message => ['{0}: only the simulation has it', command]),
      ...this.skippedChecks,
    ].map(this.host.translate);
    return { answers: this.answers, checks: this.checks, differences: this.differences, skipped };
  }

  /** Runs a set-up command. The lab's file has no output for it, so only its exit code is checked. */
  private async runSetup(command: string, line: number): Promise<void> {
    const { output, exitCode } = await this.shell.run(command);
    if (exitCode !== 0) this.differences.push({ line, command, lines: output.trimEnd().split('\n') });
  }

  /** Compares outputs with the lab's file. The output of kafka-lab is ignored, because only the simulation has it. */
  private compare(output: BlockOutput): void {
    this.answers += output.block.entries.filter(({ command }) => !callsKafkaLab(command)).length;
    const normalize = (command: string, expected: string, actual: string) =>
      callsKafkaLab(command)
        ? (['', ''] as const)
        : ([
            this.masked(command, withoutExitRecord(expected), this.expectedIds),
            this.masked(command, withoutExitRecord(actual), this.actualIds),
          ] as const);
    this.differences.push(...differencesOf(output, normalize));
  }

  /** A command's output without its random parts. */
  private masked(command: string, answer: string, ids: RandomIds): string {
    const context: MaskContext = {
      command,
      exitCode: 0,
      isIsrOrderRandom: this.kafkaLab.isIsrOrderRandom,
      isControllerRandom: true,
      randomlyPlacedTopics: this.randomlyPlacedTopics,
      ids,
    };
    return maskOutput(condense(answer.replace(/\n$/, '').split('\n')), context).join('\n');
  }

  private async checkStep({ checks, line }: Step): Promise<void> {
    await this.kafkaLab.waitUntil(async () => checks.length === 0 || this.kafkaLab.checksPass(checks), checkTimeoutMs);
    for (const check of checks) await this.runCheck(check, line);
  }

  private async runCheck(check: Check, line: number): Promise<void> {
    const result = await evaluateOnRealCluster(this.host.cluster, check);
    if (!result.ok) this.skippedChecks.push(['check {0}: {1}', check.text, result.error]);
    else if (result.value.passed) this.checks++;
    else
      this.differences.push({
        line,
        command: shellLine`kafka-lab assert ${check.text}`,
        lines: [checkResultText(result.value, this.host.translate)],
      });
  }
}

const callsKafkaLab = (command: string) => /\bkafka-lab\b/.test(command);

function topicsCreatedBy(commands: readonly string[]): ReadonlySet<string> {
  return new Set(
    commands.flatMap((command) => (/--create\b/.test(command) ? (/--topic (\S+)/.exec(command)?.[1] ?? []) : [])),
  );
}

/**
 * Maps the addresses of the simulation's brokers to those of the real ones.
 * @throws RealClusterError if brokers or their settings do not fit the lab, or if topics of the lab exist already
 */
async function mapAddresses(
  cluster: ClusterClient,
  { frontMatter }: Lab,
  topics: ReadonlySet<string>,
): Promise<ReadonlyMap<string, string>> {
  const ids = Array.from({ length: frontMatter.brokers }, (_, index) => index + 1);
  const alive = await cluster.aliveBrokers();
  if (ids.some((id) => !alive.includes(id)))
    throw new RealClusterError([
      'The lab needs brokers {0}, but the live brokers of the real cluster are {1}',
      ids.join(),
      alive.join(),
    ]);
  const existingTopics = (await cluster.topics()).filter((name) => topics.has(name));
  if (existingTopics.length > 0)
    throw new RealClusterError([
      'The lab creates topic {0}, which the real cluster has already: delete it first',
      existingTopics.join(),
    ]);
  for (const [name, value] of Object.entries(frontMatter.config))
    for (const id of ids) {
      // In a lab's settings, {id} stands for the broker's id.
      const expected = value.replaceAll('{id}', String(id));
      const actual = await cluster.config('broker', String(id), name);
      if (actual !== expected)
        throw new RealClusterError([
          'The lab needs brokers with {0}={1}; broker {2} has {3}',
          name,
          expected,
          id,
          actual ?? ['none'],
        ]);
    }
  return new Map(ids.map((id) => [`localhost:${firstPort + id - 1}`, cluster.addressOf(id)!]));
}
