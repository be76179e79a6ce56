import { expect } from 'vitest';
import { profiles } from '../../../src/base/profiles/profiles';
import { english } from '../../../src/base/text/phrase';
import { startsWithElr } from '../../../src/features/tolerance/advice';
import { scriptOf, scriptTexts } from '../../../src/features/tolerance/script';
import { search } from '../../../src/features/tolerance/search';
import { layoutsOf, type Shape } from '../../../src/features/tolerance/shape';
import {
  hasLostRecord,
  isServing,
  newSmallCluster,
  type SmallBroker,
  type SmallCluster,
} from '../../../src/features/tolerance/smallCluster';
import { afterStep, failureSteps, freeSteps, type Step } from '../../../src/features/tolerance/steps';
import { whyWritesStop } from '../../../src/features/tolerance/stoppedWrites';
import { isLong } from '../../long';
import { Console } from '../../property/console';
import type { Player } from '../../scenarioFiles';
import { stateText } from '../../sim/clusterPlayer';

/** Such as "crash 1, wait". */
export const stepsText = (steps: readonly Step[]): string =>
  steps.map((step) => ('ids' in step ? `${step.kind} ${step.ids.join(' ')}` : step.kind)).join(', ') || 'nothing';

/** Such as "3.9-zk replicas=2 min=2 acks=1 unclean flush=1 voters=3 members=4 racks=0,0,1 no-elr". */
export function shapeOf(text: string): Shape {
  const [profile, ...words] = text.split(' ');
  const options = Object.fromEntries(words.map((word) => [...word.split('='), true]));
  const { replicas = 3, min = 1, acks = -1, voters = 0, members = Math.max(replicas, voters), racks } = options;
  return {
    profile,
    hasElr: startsWithElr(profiles[profile!]) && !options['no-elr'],
    acks: Number(acks),
    minInsyncReplicas: Number(min),
    allowsUnclean: 'unclean' in options,
    flushMessages: options.flush && Number(options.flush),
    isQuorumDown: false,
    leaderPosition: 0,
    members: Array.from({ length: members }, (_, position) => ({
      hasReplica: position < replicas,
      isVoter: position >= members - voters,
      rack: racks && Number(racks.split(',')[position]),
    })),
  } as Shape;
}

/**
 * The cluster of the search. `shape SHAPE [layout=N]` creates it, and each step is a command. Further commands are
 * `failures KIND`, `search KIND GOAL MIN MAX` from the present state, and `script GOAL [N]` for the steps so far, of
 * which the first N build the present state. The lists of the logs begin with broker 1.
 */
export class SmallClusterPlayer implements Player {
  private cluster!: SmallCluster;
  private readonly steps: Step[] = [];
  /** A long run compares each step with the simulator. */
  private readonly simulator = isLong ? new Console() : undefined;
  private playedCount = 0;

  async run(command: string): Promise<readonly string[]> {
    const [kind, ...words] = command.split(' ');
    if (kind === 'failures') return [stepsText(failureSteps(this.cluster, words[0] as never))];
    if (kind === 'script') {
      const setUpCount = Number(words[1] ?? 0);
      const lines = this.script(words[0], this.steps.slice(0, setUpCount), this.steps.slice(setUpCount));
      return lines.map((line) => line.replace(/^# /, '// '));
    }
    if (kind === 'search') return this.search(words);
    if (kind === 'shape') {
      const layouts = layoutsOf(shapeOf(words.join(' ')));
      this.cluster = newSmallCluster(layouts[Number(/layout=(\d)/.exec(command)?.[1] ?? 0)]!);
      return [];
    }
    const step = kind === 'write' ? { kind, acks: this.cluster.facts.shape.acks } : { kind, ids: words.map(Number) };
    const { nowMs } = this.cluster;
    this.steps.push(step as Step);
    this.cluster = afterStep(this.cluster, step as Step);
    if (this.simulator) await this.compareWith(this.simulator);
    return this.cluster.nowMs > nowMs ? [`takes ${(this.cluster.nowMs - nowMs) / 1000} s`] : [];
  }

  facts(): ReadonlyMap<string, string> {
    const { cluster } = this;
    const { acknowledged, brokers } = cluster;
    const listOf = (offsetOf: (broker: SmallBroker) => number) => brokers.map(offsetOf).join(' ');
    const logs = [
      `end ${listOf(({ log }) => log.endOffset)}`,
      `watermark ${listOf(({ log }) => log.highWatermark)}`,
      `on disk ${listOf(({ log, unsaved }) => unsaved[0]?.offset ?? log.endOffset)}`,
    ];
    const facts = {
      partition: stateText(cluster.partition),
      controller: cluster.facts.usesKraft ? '' : String(cluster.controllerId),
      ...Object.fromEntries(cluster.brokers.map((broker) => [`trouble of ${broker.id}`, troubleText(cluster, broker)])),
      logs: this.steps.some(({ kind }) => kind.startsWith('write')) ? logs.join(', ') : '',
      acknowledged: acknowledged ? `offset ${acknowledged.offset}${hasLostRecord(cluster) ? ', lost' : ''}` : '',
      'writes stop': whyWritesStop(cluster) ?? '',
      'free steps': stepsText(freeSteps(cluster)),
    };
    return new Map(Object.entries(facts).filter(([, text]) => text !== ''));
  }

  remove(): void {
    this.simulator?.remove();
  }

  private script(goal, setUp: readonly Step[], steps: readonly Step[]): readonly string[] {
    const accident = { goal, layout: this.cluster.facts, setUp, steps, failureCount: 0 };
    return scriptTexts(scriptOf(accident, 't'), english);
  }

  /** The number of tried steps shows whether the search leaves out more than before, or has become slower. */
  private search([kind, goal, min, max = min]: readonly string[]): readonly string[] {
    let tried = 0;
    const question = { kind, goal, minFailures: Number(min), maxFailures: Number(max), isAllowed: () => ++tried > 0 };
    const { accident, searchedUpTo } = search([{ cluster: this.cluster, setUp: [] }], question as never);
    const result = accident ? `${accident.failureCount}: ${stepsText(accident.steps)}` : `none up to ${searchedUpTo}`;
    return [`${result} (${tried} steps tried)`];
  }

  private async compareWith(simulator: Console): Promise<void> {
    const lines = this.script('stop', this.steps, []);
    const commands = lines.slice(0, lines.lastIndexOf('')).filter((line) => /^\w/.test(line));
    for (const line of commands.slice(this.playedCount)) await simulator.run(line.replace(/ \|\| .*/, ''));
    this.playedCount = commands.length;
    const summary = ({ leader, isr, elr }) => ({ leader, isr: isr.toSorted(), elr: elr.toSorted() });
    const simulated = simulator.withSession((session) => session.read((view) => view.partition(view.topic('t')!, 0)!));
    expect(summary(this.cluster.partition), stepsText(this.steps)).toEqual(summary(simulated));
  }
}

function troubleText({ partition }: SmallCluster, broker: SmallBroker): string {
  const { process, hasSession, cutFrom, lag, known } = broker;
  const troubles = [
    process !== 'running' && process,
    process === 'running' && !isServing(broker) && 'not registered',
    !hasSession && 'no session',
    cutFrom.length > 0 && `cut from ${cutFrom}`,
    broker.isCutFromControllers && 'unplugged',
    lag !== 'none' && (lag === 'moment' ? 'a moment behind' : 'slow'),
    isServing(broker) && known.leader !== partition.leader && `takes ${known.leader} for the leader`,
  ];
  return troubles.filter(Boolean).join(', ');
}
