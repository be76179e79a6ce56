import type { CallReader } from '../../../../base/typedCall';
import type { ProgramResult } from '../../../../host/interfaces/processes';
import type { ToolCall } from '../../../../host/interfaces/shell';
import type { FaultCommand } from '../../../../sim/model/actions';
import { parseDuration } from '../../../../sim/model/time';
import { type Check, evaluateOnRealCluster } from '../../../common/checks/check';
import type { RealView } from '../../../common/checks/realView';
import { plainCallsOf } from '../../../common/command/arguments/restartCall';
import type { ClusterClient } from './clusterClient';

/** Actions that cause or end a fault of a real node. `clear` ends the fault `slow-follower`. */
export type Fault = 'stop' | 'kill' | 'start' | 'pause' | 'resume' | 'slow-follower' | 'lose-disk' | 'clear';

/** The commands of `kafka-lab` that cause faults. A real cluster skips those without a value. */
const faults: Readonly<Record<string, Fault | undefined> & Record<`fault ${FaultCommand}`, Fault | undefined>> = {
  'broker stop': 'stop',
  'broker kill': 'kill',
  'broker start': 'start',
  'controller stop': 'stop',
  'controller kill': 'kill',
  'controller start': 'start',
  'fault pause': 'pause',
  'fault resume': 'resume',
  'fault slow-follower': 'slow-follower',
  'fault lose-disk': 'lose-disk',
  'fault clear': 'clear',
  'fault power-off': undefined,
  'fault lose-ack': undefined,
  'fault fill-disk': undefined,
  'fault cut': undefined,
  'fault delay': undefined,
};

/** Functions that cause faults and write records on a real cluster. */
export interface ClusterActions {
  readonly injectFault: (fault: Fault, id: number) => Promise<void>;
  readonly write: (records: {
    readonly topic: string;
    readonly values: readonly string[];
    readonly acks?: string;
  }) => Promise<void>;
}

/** The action that makes a node run again, by the state of its process. */
const recoveries = { stopped: 'start', killed: 'start', paused: 'resume' } as const;

/** How long to wait until the cluster notices a stop or a start. */
const noticeTimeoutMs = 60_000;
/** The default interval of the leader imbalance check. `kafka-lab settle` waits at most this plus `marginMs`. */
const settleTimeoutMs = 300_000;
/** Extra time, ms: ZooKeeper ends sessions only at its next tick, and the machine may be busy. */
const marginMs = 10_000;
/** A command that moves the clock further than this is skipped. */
const maxWaitMs = 600_000;
const pollMs = 500;

/**
 * The records that `kafka-lab produce` writes. Undefined for other commands, and if the command has another option than
 * --acks.
 */
function recordsOf(argv: readonly string[]): Parameters<ClusterActions['write']>[0] | undefined {
  const [name, ...rest] = argv;
  const acksIndex = rest.indexOf('--acks');
  const [, acks] = acksIndex < 0 ? [] : rest.splice(acksIndex, 2);
  const [topic, ...values] = rest;
  const isSupported = name === 'produce' && topic !== undefined && !rest.some((word) => word.startsWith('-'));
  return isSupported ? { topic, values, ...(acks !== undefined && { acks }) } : undefined;
}

/** The faults that these commands would cause. */
export function faultsIn(commands: readonly string[]): readonly Fault[] {
  return commands.flatMap((command) =>
    [...command.matchAll(/kafka-lab (\w+ [\w-]+)/g)].flatMap(([, words]): readonly Fault[] | Fault =>
      words === 'broker restart' ? ['stop', 'start'] : (faults[words!] ?? []),
    ),
  );
}

/** Whether a command stops, freezes or empties ZooKeeper. The later steps would be wrong if it were skipped. */
export function failsZooKeeper(command: string): boolean {
  return /kafka-lab (?:zookeeper (?:stop|kill)|fault (?:pause|lose-disk) zookeeper)\b/.test(command);
}

/**
 * Replaces `kafka-lab` when a lab runs on a real cluster. Faults are caused by `actions`. If the lab moves the clock,
 * this waits in real time. Commands that only the simulation has are skipped.
 */
export class KafkaLabReplacement {
  /** The checks of the current step. Waiting ends as soon as they pass. */
  stepChecks: readonly Check[] = [];
  readonly skippedCommands: string[] = [];
  /** True once several brokers were started at the same time, because they join the ISRs in a random order. */
  isIsrOrderRandom = false;
  /** The error of a failed command. It is kept here, because the calling shell gets only an exit code. */
  error: unknown;
  private readonly slowFollowers = new Set<number>();

  constructor(
    /** `cluster.downNodes` has the state of each node that the lab has stopped, killed or paused. */
    private readonly cluster: RealView & Pick<ClusterClient, 'downNodes'>,
    private readonly actions: ClusterActions,
    private readonly now: () => number,
    private readonly readCall: CallReader,
  ) {}

  /** Handles one call of `kafka-lab` from the lab's shell. It prints nothing. */
  readonly answer = async ({ argv }: ToolCall): Promise<ProgramResult> => {
    for (const [, ...plain] of plainCallsOf(['kafka-lab', ...argv], this.readCall))
      if (this.error === undefined) await this.run(plain);
    return { texts: [], exitCode: this.error === undefined ? 0 : 1 };
  };

  private async run(argv: readonly string[]): Promise<void> {
    const words = argv.filter((word) => !word.startsWith('-'));
    // Real brokers need their own time to catch up.
    if (words[0] === 'replication' && words[1] === 'catch-up') return;
    const fault = faults[words.slice(0, 2).join(' ')];
    const advanceMs = words[1] === 'advance' ? parseDuration(words[2] ?? '') : undefined;
    const waitMs = words[0] === 'settle' ? settleTimeoutMs : advanceMs;
    const records = recordsOf(argv);
    try {
      if (records) await this.actions.write(records);
      else if (fault === 'start' && argv.includes('--all')) await this.applyFault(fault, await this.downBrokerIds());
      else if (fault !== undefined) await this.applyFault(fault, words.slice(2).map(Number));
      else if (waitMs !== undefined && waitMs <= maxWaitMs)
        await this.waitUntil(() => this.checksPass(this.stepChecks), waitMs + marginMs);
      else this.skippedCommands.push(['kafka-lab', ...argv].join(' '));
    } catch (error) {
      this.error = error;
    }
  }

  private async downBrokerIds(): Promise<readonly number[]> {
    const brokerIds = await this.cluster.brokers();
    return brokerIds.filter((id) => ['stopped', 'killed'].includes(this.cluster.downNodes.get(id) ?? ''));
  }

  /** Ends the faults that the lab did not end itself. */
  async restore(): Promise<void> {
    for (const [id, state] of [...this.cluster.downNodes]) await this.applyFault(recoveries[state], [id]);
    await this.applyFault('clear', [...this.slowFollowers]);
  }

  /** Whether all checks that a real cluster can answer pass. False if it can answer none. */
  async checksPass(checks: readonly Check[]): Promise<boolean> {
    const allResults = await Promise.all(checks.map((check) => evaluateOnRealCluster(this.cluster, check)));
    const results = allResults.filter((result) => result.ok);
    return results.length > 0 && results.every(({ value }) => value.passed);
  }

  async waitUntil(condition: () => Promise<boolean>, withinMs = noticeTimeoutMs): Promise<void> {
    for (
      const end = this.now() + withinMs;
      this.now() < end;
      await new Promise((resolve) => setTimeout(resolve, pollMs))
    )
      // While brokers stop and start, a request may reach no broker.
      if (await condition().catch(() => false)) return;
  }

  private async applyFault(fault: Fault, nodeIds: readonly number[]): Promise<void> {
    const ids = fault === 'clear' && nodeIds.length === 0 ? [...this.slowFollowers] : nodeIds;
    this.isIsrOrderRandom ||= fault === 'start' && ids.length > 1;
    const { downNodes } = this.cluster;
    for (const id of ids) {
      await this.actions.injectFault(fault, id);
      if (fault === 'stop') downNodes.set(id, 'stopped');
      else if (fault === 'kill') downNodes.set(id, 'killed');
      else if (fault === 'pause') downNodes.set(id, 'paused');
      else if (fault === 'start' || fault === 'resume') downNodes.delete(id);
      else if (fault === 'slow-follower') this.slowFollowers.add(id);
      else if (fault === 'clear') this.slowFollowers.delete(id);
    }
    if (fault === 'stop') await this.waitUntil(async () => !(await this.areAlive(ids, 'some')));
    if (fault === 'start')
      await this.waitUntil(async () => (await this.areAlive(ids, 'every')) && this.haveCaughtUp(ids));
  }

  /** Whether some or all of these brokers are alive. Controllers are left out, because clients cannot see them. */
  private async areAlive(ids: readonly number[], how: 'some' | 'every'): Promise<boolean> {
    const [brokerIds, alive] = [await this.cluster.brokers(), await this.cluster.aliveBrokers()];
    return ids.filter((id) => brokerIds.includes(id))[how]((id) => alive.includes(id));
  }

  /** Whether brokers are in the ISRs of all their partitions that have a leader. */
  private async haveCaughtUp(ids: readonly number[]): Promise<boolean> {
    const fetchingIds = ids.filter((id) => !this.slowFollowers.has(id));
    for (const topic of await this.cluster.topics())
      for (const { leader, replicas, isr } of (await this.cluster.partitions(topic)) ?? [])
        if (leader >= 0 && fetchingIds.some((id) => replicas.includes(id) && !isr.includes(id))) return false;
    return true;
  }
}
