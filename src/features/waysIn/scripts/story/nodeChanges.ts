import { groupBy } from '../../../../base/protocol/perTopic';
import type { Sentence } from '../../../../base/text/korean/sentences';
import { nodePhrase, type Phrase } from '../../../../base/text/phrase';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { isBroker, isConsideredAlive } from '../../../../sim/model/liveness';
import { reasonSentences } from '../../../../sim/story/reasonText';
import { type EventName, eventAspect } from '../../../common/checks/eventAspects';
import { controllerReasonsSince } from '../../../common/findings/changeReasons';
import { type Change, maxNamed, type Span } from './change';
import { nodesInWords } from './wording';

/** What a command can do to a process. Each has a clause for one node, and one for several. */
const processClauses = {
  stopped: ['{0} stops', '{0} stop'],
  killed: ['{0} crashes', '{0} crash'],
  paused: ['{0} pauses', '{0} pause'],
  resumed: ['{0} resumes', '{0} resume'],
  running: ['{0} starts again', '{0} start again'],
  restarted: ['{0} restarts', '{0} restart'],
  added: ['{0} joins the cluster', '{0} join the cluster'],
  removed: ['{0} leaves the cluster', '{0} leave the cluster'],
} as const satisfies Readonly<Record<string, readonly [Sentence, Sentence]>>;

type ProcessChange = keyof typeof processClauses;

function processChangeOf(before: ClusterNode | undefined, after: ClusterNode | undefined): ProcessChange | undefined {
  if (!before || !after) return after ? 'added' : 'removed';
  if (before.process === 'paused' && after.process === 'running') return 'resumed';
  if (before.process !== after.process) return after.process;
  return after.process === 'running' && after.processSinceMs > before.processSinceMs ? 'restarted' : undefined;
}

/** The processes of the nodes and of ZooKeeper. */
export function processChanges(span: Span): readonly Change[] {
  const { before, after } = span;
  const [earlier, later] = [before, after].map(({ state }) => new Map(state.nodes.map((node) => [node.id, node])));
  // The order of the starts can decide an election.
  const order: number[] = [];
  for (const { record } of span.view.past.records({ firstOffset: before.state.nextOffset, type: 'NodeProcessRecord' }))
    if (record.type === 'NodeProcessRecord') order.push(record.id);
  const nodes = [...new Map([...earlier!, ...later!]).values()].sort(
    (one, other) => order.indexOf(one.id) - order.indexOf(other.id),
  );
  const changes: Change[] = [];
  for (const [kind, group] of groupBy(nodes, ({ id }) => processChangeOf(earlier!.get(id), later!.get(id)))) {
    if (kind === undefined) continue;
    changes.push({
      cause: [processClauses[kind][group.length === 1 ? 0 : 1], nodesInWords(group)],
      checks: group.slice(-maxNamed).map((node) => processCheck(span, node, kind)),
      mayBeNoticedLater: kind === 'killed' || kind === 'paused',
    });
  }
  if (before.zooKeeper !== after.zooKeeper) {
    const kind = before.zooKeeper === 'paused' && after.zooKeeper === 'running' ? 'resumed' : after.zooKeeper;
    const cause: Phrase = [processClauses[kind][0], 'ZooKeeper'];
    changes.push({ cause, checks: [`zookeeper ${after.zooKeeper}`], mayBeNoticedLater: after.zooKeeper !== 'running' });
  }
  return changes;
}

/** The list of the running brokers is shorter than this. */
const maxListedBrokers = 10;

/** A learner who has also stopped another broker must notice it in this step. */
export function runningBrokersCheck({ before, after }: Span): readonly string[] {
  const [earlier, later] = [before, after].map(({ state }) =>
    state.nodes.filter((node) => isBroker(node) && node.process === 'running').map(({ id }) => id),
  );
  const hasFewer = later!.length < earlier!.length && later!.length < maxListedBrokers;
  return hasFewer ? [`brokers running ${later!.join() || 'none'}`] : [];
}

/** The id of the only node whose process has changed, or that is no longer slow. */
export function onlyChangedNode({ before, after }: Span): number | undefined {
  const earlier = new Map(before.state.nodes.map((node) => [node.id, node]));
  const [first, ...others] = after.state.nodes.filter((node) => processChangeOf(earlier.get(node.id), node));
  if (first) return others.length === 0 ? first.id : undefined;
  const [kind, target] = before.faults.find((name) => !after.faults.includes(name))?.split(' ') ?? [];
  return kind === 'slow-follower' ? Number(target) : undefined;
}

function processCheck(span: Span, node: ClusterNode, kind: ProcessChange): string {
  if (kind === 'removed') return `broker ${node.id} gone`;
  if (kind === 'restarted') return eventCheck(span, 'restart', node.id);
  return `${isBroker(node) ? 'broker' : 'node'} ${node.id} ${node.process}`;
}

/** The check that an event has happened as often as in the story. */
export function eventCheck({ view }: Span, name: EventName, subject: number | string): string {
  const count = Number(eventAspect.read(view, { name, subjectName: String(subject) }, ''));
  return `happened ${name} of ${subject}${count > 1 ? ` at least ${count}` : ''}`;
}

/** The faults that have begun or ended, and the disks that were lost. */
export function faultChanges(span: Span): readonly Change[] {
  const { view, before, after } = span;
  const changes: Change[] = [];
  for (const { record } of view.past.records({ firstOffset: before.state.nextOffset, type: 'LogDirsLostRecord' })) {
    if (record.type !== 'LogDirsLostRecord') continue;
    const checks = [eventCheck(span, 'lost disk', record.brokerId)];
    changes.push({ cause: ['broker {0} loses its disk', record.brokerId], checks, mayBeNoticedLater: true });
  }
  // The change of ZooKeeper's process tells its own fault.
  const [earlier, later] = [before, after].map(({ faults }) => faults.filter((name) => !name.startsWith('zookeeper-')));
  const begun = later!.find((name) => !earlier!.includes(name));
  const ended = earlier!.find((name) => !later!.includes(name));
  if (begun === undefined && ended === undefined) return changes;
  const cause = begun === undefined ? faultEnd(ended!) : faultBeginning(begun);
  return [
    ...changes,
    { cause, checks: [`cluster faults ${after.faults.join(', ') || 'none'}`], mayBeNoticedLater: begun !== undefined },
  ];
}

function faultBeginning(name: string): Phrase {
  const [kind, target = ''] = name.split(' ');
  return kind === 'slow-follower' ? ['broker {0} becomes a slow follower', target] : ['the fault "{0}" begins', name];
}

function faultEnd(name: string): Phrase {
  const [kind, target = ''] = name.split(' ');
  return kind === 'slow-follower' ? ['broker {0} is no longer slow', target] : ['the fault "{0}" ends', name];
}

export function migrationChanges({ before, after: { migration } }: Span): readonly Change[] {
  if (before.migration === migration) return [];
  return [{ cause: ['the migration reaches the phase {0}', migration], checks: [`cluster migration ${migration}`] }];
}

/** The sessions that have ended although their brokers have not shut down. */
export function sessionChanges({ before, after }: Span): readonly Change[] {
  const hadSession = new Set(before.state.nodes.filter(isConsideredAlive).map(({ id }) => id));
  const expired = after.state.nodes.find(
    (node) => isBroker(node) && node.process !== 'stopped' && hadSession.has(node.id) && !isConsideredAlive(node),
  );
  if (!expired) return [];
  return [
    { effects: [['the session of broker {0} expires', expired.id]], checks: [`brokers alive without ${expired.id}`] },
  ];
}

/** @param isChecked false if other checks tell the step. Chance may give a learner another controller */
export function controllerChanges({ view, before, after }: Span, isChecked: boolean): readonly Change[] {
  const { controllerId } = after.state;
  if (controllerId === before.state.controllerId) return [];
  const node = controllerId === undefined ? undefined : view.node(controllerId);
  const effect: Phrase = node
    ? ['{0} becomes the active controller', nodePhrase(node.role, node.id)]
    : ['the cluster has no active controller'];
  const check = node ? `controller ${node.id}` : 'controller not available';
  const reasons = node ? reasonSentences(controllerReasonsSince(view, before.state.nextOffset)) : [];
  return [{ effects: [effect], reasons, checks: isChecked ? [check] : [], mayBeNoticedLater: true }];
}
