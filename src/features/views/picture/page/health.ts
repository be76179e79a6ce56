import { countPhrase, type Phrase } from '../../../../base/text/phrase';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import type { Scene } from '../scene';
import { nameOf } from '../step';

/** A short statement about the cluster's health. */
export interface Finding {
  readonly level: 'good' | 'warning' | 'bad';
  readonly text: Phrase;
}

/** The cluster's problems, the worst first, or the statement that it has none. */
export function healthOf(scene: Scene): readonly Finding[] {
  const { problems, lostRecords, brokers, controller, controllers, staleLeaders = [] } = scene;
  const { offline, underReplicated } = problems;
  const findings: Finding[] = [];
  const add = (level: Finding['level'], text: Phrase) => findings.push({ level, text });
  const idList = (nodes: readonly { readonly id: number }[]) => nodes.map(({ id }) => id).join(', ');

  const lostBrokers = brokers.filter(({ state }) => state !== 'alive');
  if (lostBrokers.length > 0) add('warning', ['broker {0} unavailable', idList(lostBrokers)]);
  const lostControllers = controllers.filter(
    ({ id, process }) => process !== 'running' && !lostBrokers.some((broker) => broker.id === id),
  );
  if (lostControllers.length > 0) add('warning', ['controller {0} unavailable', idList(lostControllers)]);
  if (scene.zooKeeperProblem) add('bad', scene.zooKeeperProblem);
  else if (!controller.available) add('bad', ['no controller']);
  if (offline > 0) add('bad', ['offline: {0}', countPhrase(offline, 'partition')]);
  // A stale leader still acts as the leader, although another broker was elected.
  const leaderless = new Set(scene.partitions.filter(({ leader }) => leader === null).map(nameOf));
  const withTwoLeaders = [...new Set(staleLeaders.map(nameOf))].filter((name) => !leaderless.has(name));
  if (withTwoLeaders.length > 0) add('bad', ['two leaders of {0}', withTwoLeaders.slice(0, 3).join(', ')]);
  if (lostRecords > 0) add('bad', ['{0} lost', countPhrase(lostRecords, 'record')]);
  for (const { label, count } of scene.failures) add('bad', ['{0}: {1}', label, countPhrase(count, 'partition')]);
  if (underReplicated > 0) add('warning', ['under-replicated: {0}', countPhrase(underReplicated, 'partition')]);
  const hidden = scene.internal.problems;
  if (hidden.offline > 0) add('bad', ['internal topics: {0}', ['{0} offline', hidden.offline]]);
  else if (findings.length === 0 && hidden.underReplicated > 0)
    add('warning', ['internal topics: {0}', ['{0} under-replicated', hidden.underReplicated]]);
  const lagging = new Set(scene.partitions.flatMap(({ lags }) => lags.map(({ broker }) => broker)));
  const behind = brokers.filter(({ id, state }) => state === 'alive' && lagging.has(id));
  if (behind.length > 0) add('warning', ['{0} behind', brokersPhrase(behind.map(({ id }) => id))]);
  const misaddressed = brokers.filter(({ id }) => scene.wrongAddresses?.some(({ broker }) => broker === id));
  if (misaddressed.length > 0) add('warning', ['broker {0} unreachable', idList(misaddressed)]);
  if (findings.length > 0)
    return findings.toSorted((one, other) => Number(other.level === 'bad') - Number(one.level === 'bad'));
  // A fault may do no harm until the next write.
  const hasFault = scene.faults.some(({ kind }) => kind !== 'stepwise');
  return [hasFault ? { level: 'warning', text: ['a fault is active'] } : { level: 'good', text: ['all is well'] }];
}
