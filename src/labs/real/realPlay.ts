import type { ProfileId } from '../../profiles/profile';
import { type Check, judgeReal, verdictText } from '../checks/check';
import { commandsOf, type Lab, type Step } from '../lab';
import { condense } from '../masks/condense';
import { comparable, RandomIds } from '../masks/masks';
import { topicsPlacedAtRandom } from '../masks/placedAtRandom';
import { actsOf, type Difference, differencesOf, type PlayedBlock, type Playground, playBlock } from '../play';
import type { ClusterClient } from './clusterClient';
import { type KafkaHome, writeRecords } from './kafkaHome';
import { RealStage } from './realStage';
import { type Fault, type Hands, SimulatedCommands } from './simulatedCommands';
import { RealTrouble } from './trouble';

/** How long checks may take to hold after a step's commands, ms. A real cluster needs time. */
const graceMs = 20_000;
/** Port of the simulation's broker 1. The other brokers have the next ports. */
const firstPort = 9092;

/** The result of playing a lab on a real cluster. */
export interface RealPlay {
  /** Numbers of answers that were compared, and of checks that hold. */
  readonly answers: number;
  readonly checks: number;
  /** Answers that differ, and checks that fail. */
  readonly differences: readonly Difference[];
  /** What a real cluster cannot do or tell, each with the reason. */
  readonly passedOver: readonly string[];
}

/** A real cluster with its tools, and a function that causes faults there. */
export interface RealHost {
  readonly cluster: ClusterClient;
  readonly home: KafkaHome;
  readonly carryOut: (fault: Fault, id: number) => Promise<void>;
  readonly now: () => number;
  /** Called when a step begins. */
  readonly begin: (step: Step) => void;
}

/**
 * Plays a lab on a real cluster, as a learner who follows it. Then it restores the cluster: it deletes the lab's
 * topics, and brings back the brokers that the lab ended.
 * @throws RealTrouble if the cluster does not fit the lab
 */
export async function playOnRealCluster(host: RealHost, lab: Lab, profile: ProfileId): Promise<RealPlay> {
  const { cluster, home } = host;
  const topics = topicsMadeBy(commandsOf(lab));
  const addresses = await fittingAddresses(cluster, lab, topics);
  const write: Hands['write'] = (records) => writeRecords(home, cluster.bootstrapServers, records);
  const commands = new SimulatedCommands(cluster, { carryOut: host.carryOut, write }, host.now);
  try {
    return await RealStage.use(home, addresses, commands.answer, (stage) =>
      new RealRehearsal(host, watched(stage, commands), commands, lab, profile).play(),
    );
  } finally {
    await commands.restore();
    const left = async () => (await cluster.topics()).filter((name) => topics.has(name));
    if ((await left()).length > 0) await cluster.deleteTopics(await left());
    await commands.until(async () => (await left()).length === 0);
  }
}

/** A playground that ends the play if a `kafka-lab` command fails. */
function watched(stage: Playground, commands: SimulatedCommands): Playground {
  return {
    run: async (command) => {
      const answer = await stage.run(command);
      if (commands.trouble !== undefined) throw commands.trouble;
      return answer;
    },
  };
}

class RealRehearsal {
  private readonly differences: Difference[] = [];
  private readonly untold: string[] = [];
  private answers = 0;
  private checks = 0;
  private readonly stands = new RandomIds();
  private readonly printed = new RandomIds();
  private readonly atRandom: ReadonlySet<string>;

  constructor(
    private readonly host: RealHost,
    private readonly stage: Playground,
    private readonly commands: SimulatedCommands,
    private readonly lab: Lab,
    private readonly profile: ProfileId,
  ) {
    this.atRandom = topicsPlacedAtRandom(commandsOf(lab).map((text) => ({ text, out: [] })));
  }

  async play(): Promise<RealPlay> {
    for (const act of actsOf(this.lab, { profile: this.profile, variant: 0 }))
      if (act.kind === 'command') await this.prepare(act.command, act.line);
      else if (act.kind === 'block') this.compare(await playBlock(this.stage, act.block));
      else if (act.kind === 'begin') {
        this.commands.goal = act.step.checks;
        this.host.begin(act.step);
      } else await this.judge(act.step);
    const passedOver = [
      ...this.commands.passedOver.map((command) => `${command}: only the simulation has it`),
      ...this.untold,
    ];
    return { answers: this.answers, checks: this.checks, differences: this.differences, passedOver };
  }

  private async prepare(command: string, line: number): Promise<void> {
    const { answer, exitCode } = await this.stage.run(command);
    if (exitCode !== 0) this.differences.push({ line, command, lines: answer.trimEnd().split('\n') });
  }

  /**
   * Compares the output of official tools. The output of kafka-lab is left out, because only the simulation knows it.
   */
  private compare(played: PlayedBlock): void {
    this.answers += played.block.entries.filter(({ command }) => !isSimulated(command)).length;
    const compared = (command: string, stands: string, printed: string) =>
      isSimulated(command)
        ? (['', ''] as const)
        : ([this.shown(command, stands, this.stands), this.shown(command, printed, this.printed)] as const);
    this.differences.push(...differencesOf(played, compared));
  }

  /** An answer without its random parts. */
  private shown(command: string, answer: string, ids: RandomIds): string {
    const chance = {
      command,
      exitCode: 0,
      isrOrder: this.commands.isIsrOrderChance,
      controller: true,
      atRandom: this.atRandom,
      ids,
    };
    return comparable(condense(answer.replace(/\n$/, '').split('\n')), chance).join('\n');
  }

  private async judge({ checks, line }: Step): Promise<void> {
    await this.commands.until(async () => checks.length === 0 || this.commands.isReached(checks), graceMs);
    for (const check of checks) await this.judgeOne(check, line);
  }

  private async judgeOne(check: Check, line: number): Promise<void> {
    const verdict = await judgeReal(this.host.cluster, check);
    if ('untold' in verdict) this.untold.push(`check ${check.text}: ${verdict.untold}`);
    else if (verdict.holds) this.checks++;
    else this.differences.push({ line, command: `kafka-lab assert '${check.text}'`, lines: [verdictText(verdict)] });
  }
}

const isSimulated = (command: string) => /\bkafka-lab\b/.test(command);

/** Names of topics that commands create. */
function topicsMadeBy(commands: readonly string[]): ReadonlySet<string> {
  return new Set(
    commands.flatMap((command) => (/--create\b/.test(command) ? (/--topic (\S+)/.exec(command)?.[1] ?? []) : [])),
  );
}

/**
 * Maps the addresses of the simulation's brokers to those of the real ones.
 * @throws RealTrouble if brokers or their settings do not fit the lab, or if topics of the lab exist already
 */
async function fittingAddresses(
  cluster: ClusterClient,
  { front }: Lab,
  topics: ReadonlySet<string>,
): Promise<ReadonlyMap<string, string>> {
  const ids = Array.from({ length: front.brokers }, (_, index) => index + 1);
  const alive = await cluster.aliveBrokers();
  if (ids.some((id) => !alive.includes(id)))
    throw new RealTrouble(`The lab is about brokers ${ids.join()}, and of the real cluster ${alive.join()} are alive`);
  const there = (await cluster.topics()).filter((name) => topics.has(name));
  if (there.length > 0)
    throw new RealTrouble(`The lab makes topic ${there.join()}, which the real cluster has already: delete it first`);
  for (const [name, value] of Object.entries(front.config))
    for (const id of ids) {
      const wanted = value.replaceAll('{id}', String(id));
      const found = await cluster.config('broker', String(id), name);
      if (found !== wanted)
        throw new RealTrouble(`The lab needs brokers with ${name}=${wanted}; broker ${id} has ${found ?? 'none'}`);
    }
  return new Map(ids.map((id) => [`localhost:${firstPort + id - 1}`, cluster.addressOf(id)!]));
}
