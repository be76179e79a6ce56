import { profiles } from '../../../../src/base/profiles/profiles';
import { english } from '../../../../src/base/text/phrase';
import { failureTransitions, freeTransitions } from '../../../../src/features/advice/tolerance/model/choices';
import { reachesGoal } from '../../../../src/features/advice/tolerance/model/goals';
import { isLinked } from '../../../../src/features/advice/tolerance/model/links';
import { presentStates } from '../../../../src/features/advice/tolerance/model/presentStates';
import { layoutsOf, type Shape } from '../../../../src/features/advice/tolerance/model/shape';
import {
  newSmallCluster,
  type SmallCluster,
  type SmallNode,
} from '../../../../src/features/advice/tolerance/model/smallCluster';
import {
  afterTransition,
  failures,
  type Transition,
} from '../../../../src/features/advice/tolerance/model/transitions';
import { startsWithElr } from '../../../../src/features/advice/tolerance/report/changes';
import { accidentsOf } from '../../../../src/features/advice/tolerance/script/accidents';
import { scriptOf, scriptTexts } from '../../../../src/features/advice/tolerance/script/script';
import { builtStarts } from '../../../../src/features/advice/tolerance/script/starts';
import { storyOf, storyText } from '../../../../src/features/advice/tolerance/script/story';
import { search } from '../../../../src/features/advice/tolerance/search/search';
import { goals } from '../../../../src/features/advice/tolerance/terms';
import type { Player } from '../../../scenarioFiles';
import { stateText } from '../../../sim/clusterPlayer';

/** Such as "shrink 2 3 (repairs 1>0)". */
export function transitionText({ kind, ids, repairs }: Transition): string {
  return [
    kind,
    ...ids,
    ...(repairs?.length ? [`(repairs ${repairs.map((link) => link.join('>')).join(' ')})`] : []),
  ].join(' ');
}

export const stepsText = (transitions: readonly Transition[]): string =>
  transitions.map(transitionText).join(', ') || 'nothing';

/**
 * Such as "3.9-zk replicas=2 min=2 acks=1 unclean flush=1 voters=3 members=4 racks=0,0,1 separate=0,1,2 session=40
 * no-elr exact". `separate` has the racks of voters that are no brokers.
 */
export function shapeOf(text: string): Shape {
  const [profile, ...words] = text.split(' ');
  const options = Object.fromEntries(words.map((word) => [...word.split('='), true]));
  const { replicas = 3, min = 1, acks = -1, voters = 0, members = Math.max(replicas, voters), racks } = options;
  const { session = profile!.endsWith('zk') ? 18 : 9, separate } = options;
  const brokers = Array.from({ length: members }, (_, position) => ({
    hasReplica: position < replicas,
    isVoter: position >= members - voters,
    rack: racks && Number(racks.split(',')[position]),
  }));
  const separateVoters = (separate?.split(',') ?? []).map((rack) => ({
    hasReplica: false,
    isVoter: true,
    isSeparate: true,
    rack: Number(rack),
  }));
  return {
    profile,
    hasElr: startsWithElr(profiles[profile!]) && !options['no-elr'],
    acks: Number(acks),
    minInsyncReplicas: Number(min),
    allowsUnclean: 'unclean' in options,
    flushMessages: options.flush && Number(options.flush),
    sessionMs: 1000 * session,
    lagMs: 30_000,
    isQuorumDown: false,
    hasExactOrder: 'exact' in options,
    leaderPosition: 0,
    members: [...brokers, ...separateVoters],
  } as Shape;
}

/**
 * The cluster of the search. `shape SHAPE [layout=N]` creates it, and each transition that is possible is a command.
 * Further commands are `transitions` and `failures KIND`, which list what is possible, and `search KIND GOAL` and
 * `script KIND GOAL`, which begin with the new cluster.
 */
export class SmallClusterPlayer implements Player {
  private cluster!: SmallCluster;

  run(command: string): readonly string[] {
    const [kind, ...words] = command.split(' ');
    if (kind === 'transitions') return [stepsText(freeTransitions(this.cluster, 'lose'))];
    if (kind === 'failures') return [stepsText(failureTransitions(this.cluster, words[0] as never, 'lose'))];
    if (kind === 'search' || kind === 'script') return this.search(words, kind === 'script');
    if (kind === 'shape') {
      const layouts = layoutsOf(shapeOf(words.join(' ')));
      this.cluster = newSmallCluster(layouts[Number(/layout=(\d)/.exec(command)?.[1] ?? 0)]!);
      return [];
    }
    const countsAsFailure = failures.includes(kind as never);
    const possible = countsAsFailure
      ? failureTransitions(this.cluster, ['cut', 'freeze'].includes(kind!) ? 'any' : (kind as never), 'lose')
      : freeTransitions(this.cluster, 'lose');
    const transition = possible.find((each) => `${transitionText(each)} `.startsWith(`${command} `));
    if (!transition) return ['not possible'];
    this.cluster = afterTransition(this.cluster, transition);
    return transitionText(transition) === command ? [] : [transitionText(transition)];
  }

  facts(): ReadonlyMap<string, string> {
    const { cluster } = this;
    const facts = {
      partition: stateText(cluster.partition),
      controller: cluster.controllerId > 0 ? String(cluster.controllerId) : '',
      ...Object.fromEntries(cluster.nodes.map((node) => [`trouble of ${node.id}`, troubleText(cluster, node)])),
      record: cluster.hasRecord ? cluster.nodes.map(({ record }) => record).join(' ') : '',
      reached: goals.filter((goal) => reachesGoal(cluster, goal)).join(', '),
    };
    return new Map(Object.entries(facts).filter(([, text]) => text !== ''));
  }

  private search([kind, goal], showsScript: boolean): readonly string[] {
    const { shape } = this.cluster.facts;
    const { failureCount, searchedUpTo } = search(presentStates(shape), kind, goal, { minFailures: 3, maxFailures: 3 });
    if (failureCount === undefined) return [`none up to ${searchedUpTo}`];
    const [accident] = accidentsOf(builtStarts(shape), kind, goal, failureCount);
    if (showsScript) return scriptTexts(scriptOf(accident!, 't'), english).map((line) => line.replace(/^# /, '// '));
    const story = storyText(
      storyOf(accident!, (id) => id),
      (events) => `${events}.`,
      english,
    );
    return [`${failureCount}: ${stepsText(accident!.episodes.map(({ transition }) => transition))}`, story];
  }
}

function troubleText(cluster: SmallCluster, node: SmallNode): string {
  const { process, hasSession, known, member } = node;
  const unreached = [0, ...cluster.nodes.map(({ id }) => id)].filter((id) => !isLinked(cluster, node, id));
  const troubles = [
    process !== 'running' && process,
    !hasSession && !member.isSeparate && 'no session',
    unreached.length > 0 && `cannot connect to ${unreached}`,
    process === 'running' &&
      !member.isSeparate &&
      known.leader !== cluster.partition.leader &&
      `takes ${known.leader} for the leader`,
  ];
  return troubles.filter(Boolean).join(', ');
}
