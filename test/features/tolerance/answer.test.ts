import { describe, expect, test } from 'vitest';
import { english } from '../../../src/base/text/phrase';
import { adviceFor } from '../../../src/features/tolerance/advice';
import { cellOf, Searches, shortestCell } from '../../../src/features/tolerance/answer';
import { layoutsOf, replicaCount } from '../../../src/features/tolerance/shape';
import { newSmallCluster } from '../../../src/features/tolerance/smallCluster';
import { brokerKeys, stateKey } from '../../../src/features/tolerance/stateKey';
import { afterStep } from '../../../src/features/tolerance/steps';
import { shapeOf, stepsText } from './smallClusterPlayer';

const bounds = (minFailures: number, maxFailures = minFailures) => ({ minFailures, maxFailures });

describe('a search', () => {
  test('runs again only for another question, or if the known one ended too early', () => {
    let count = 0;
    const searches = new Searches(() => count++);
    const isNew = (shape: string, kind, goal, failures: number) => {
      const before = count;
      searches.find(shapeOf(`3.9-kraft replicas=2${shape}`), kind, goal, bounds(failures));
      return count > before;
    };
    expect([0, 0, 1, 0].map((failures) => isNew('', 'crash', 'lose', failures))).toEqual([true, false, true, false]);
    expect([2, 3].map((failures) => isNew('', 'crash', 'stop', failures))).toEqual([true, false]);
    expect(isNew(' racks=0,1', 'crash', 'stop', 2), 'racks matter only to their own kind').toBe(false);
    expect([' racks=0,1', ' racks=0,0'].map((racks) => isNew(racks, 'rack', 'stop', 2))).toEqual([true, true]);
  });

  test.each([
    ['the plainest accident of the fewest failures', 'replicas=1', 'stop', 3, [1, 'crash 1']],
    ['the shortest of the plain kinds', 'replicas=1', 'lose', 3, [1, 'write, disk 1']],
    ['a mixed accident if it is shorter', 'replicas=2', 'stop', 3, [1, 'unplug 1']],
    ['a plain accident just beyond its limit', 'replicas=1', 'stop', 0, [1, 'crash 1']],
    ['no plain accident if a shorter mixed one may exist', 'replicas=2', 'stop', 0, [0, undefined]],
  ])('of any kind finds %s', (_, shape, goal, limit, expected) => {
    const { accident, searchedUpTo } = new Searches().find(shapeOf(`3.9-kraft ${shape}`), 'any', goal, bounds(limit));
    expect([searchedUpTo, accident && stepsText(accident.steps)]).toEqual(expected);
  });
});

describe('a cell', () => {
  /** A group is "REPLICAS:N" with an accident of N failures, or "REPLICAS:>N" with a search that ends after N. */
  function cell(groupTexts: string, requiredCount = 0) {
    const asked: string[] = [];
    const groups = groupTexts.split(' ').map((text) => ({
      shape: { ...shapeOf(`3.9-kraft replicas=${text[0]}`), result: text.slice(2) },
      names: [text],
    }));
    const find = (shape, _kind, _goal, { minFailures, maxFailures }) => {
      asked.push(`${replicaCount(shape)}:${minFailures}-${maxFailures}`);
      if (shape.result.startsWith('>')) return { searchedUpTo: Number(shape.result.slice(1)) };
      return { accident: { failureCount: Number(shape.result) }, searchedUpTo: Number(shape.result) };
    };
    const { accident, searchedUpTo, weakest } = cellOf(
      { find },
      groups,
      { kind: 'crash', goal: 'stop' },
      requiredCount,
    );
    return [accident?.failureCount, searchedUpTo, weakest.flatMap(({ names }) => names).join(' '), asked.join(' ')];
  }

  test.each([
    ['has all groups with the fewest failures', '3:2 2:2 4:3 1:3', 0, [2, 3, '2:2 3:2', '1:3-3 2:3-3 3:2-2 4:2-2']],
    ['has the lowest limit without an accident', '5:>4 3:>3', 0, [undefined, 3, '', '3:3-3 5:3-5']],
    ['has an accident just beyond that limit', '3:>3 5:4', 0, [4, 4, '5:4', '3:3-3 5:3-5']],
    ['has none if another group may have a shorter one', '3:>3 5:5', 0, [undefined, 3, '', '3:3-3 5:3-5']],
    ['searches as far as --require needs', '3:>4', 4, [undefined, 4, '', '3:4-4']],
  ])('%s', (_, groups, requiredCount, expected) => expect(cell(groups, requiredCount)).toEqual(expected));

  test('begins with the groups that have faults, because they are likely to be weak', () => {
    const shapes = [false, true, false].map((isQuorumDown) => ({ ...shapeOf('3.9-kraft'), isQuorumDown }));
    const asked = [];
    const find = (shape) => ({ searchedUpTo: asked.push(shapes.indexOf(shape)) });
    cellOf({ find }, [{ shape: shapes[0] }, { shape: shapes[1] }, { shape: shapes[2] }], {}, 0);
    expect(asked).toEqual([1, 0, 2]);
  });

  test('is the shortest if it is the first with the fewest failures', () => {
    const cells = [undefined, 3, 2, 2].map((count) => ({ accident: count && { failureCount: count } }));
    expect(shortestCell(cells)).toBe(cells[2]);
    expect(shortestCell(cells.slice(0, 1))).toBeUndefined();
  });
});

describe('the advice', () => {
  /** @param countOf the failures that a shape needs for an accident such as "crash lose" */
  function advise(shape, countOf: (shape, accident: string) => number | undefined) {
    const find = (searched, kind, goal, { maxFailures }) => {
      const failureCount = countOf(searched, `${kind} ${goal}`) ?? Infinity;
      return failureCount <= maxFailures ? { accident: { failureCount } } : {};
    };
    return adviceFor({ find }, shape);
  }

  /** Every change that is offered, from the cheapest on. Each is found by making the earlier ones useless. */
  function offers(text: string) {
    const useless = [shapeOf(text)];
    const found = [];
    for (;;) {
      const isUseless = (shape) => useless.some((each) => JSON.stringify(each) === JSON.stringify(shape));
      const advice = advise(useless[0], (shape) => (isUseless(shape) ? 1 : 2));
      if (!advice) return found;
      expect(english(advice.price)).toMatch(/^\w+ \w+ /);
      useless.push(advice.shape);
      found.push([english(advice.text), advice.shape]);
    }
  }

  test.each([
    [
      '3.9-kraft acks=1 unclean',
      {
        'acks=all': '3.9-kraft unclean',
        'unclean.leader.election.enable=false': '3.9-kraft acks=1',
        'min.insync.replicas=2': '3.9-kraft acks=1 unclean min=2',
        'the ELR of Kafka 4.1 or later, with min.insync.replicas=2': '4.1-kraft acks=1 unclean min=2',
        '4 replicas with min.insync.replicas=3': '3.9-kraft acks=1 unclean replicas=4 min=3',
        'flush.messages=1': '3.9-kraft acks=1 unclean flush=1',
      },
    ],
    [
      '3.9-kraft min=5 flush=1 racks=0,0,1',
      {
        'min.insync.replicas=2': '3.9-kraft min=2 flush=1 racks=0,0,1',
        'the ELR of Kafka 4.1 or later, with min.insync.replicas=3': '4.1-kraft min=3 flush=1 racks=0,0,1',
        'a rack of its own for each broker': '3.9-kraft min=5 flush=1 racks=0,1,2',
        '4 replicas with min.insync.replicas=3': '3.9-kraft replicas=4 min=3 flush=1 racks=0,0,1,3',
      },
    ],
    [
      '3.9-kraft replicas=2 min=2 flush=1 racks=0,1',
      { '3 replicas with min.insync.replicas=2': '3.9-kraft min=2 flush=1 racks=0,1,2' },
    ],
    [
      '3.9-kraft replicas=1 voters=5 flush=1',
      { '3 replicas with min.insync.replicas=2': '3.9-kraft voters=5 min=2 flush=1' },
    ],
    [
      '4.3-kraft replicas=4 min=3 flush=1',
      { '5 replicas with min.insync.replicas=4': '4.3-kraft replicas=5 min=4 flush=1' },
    ],
    ['4.3-kraft replicas=5 min=4 flush=1', {}],
  ])('for %s is one of its changes', (shape, changes) => {
    expect(offers(shape)).toEqual(Object.entries(changes).map(([text, changed]) => [text, shapeOf(changed)]));
  });

  const names = { acks: (shape) => shape.acks === -1, flush: (shape) => shape.flushMessages === 1 };

  test.each([
    ['raises the most important number', { 'crash stop': [1, 1, 2], 'any lose': [1, 3, 1] }, 'flush', 'crash stop'],
    ['raises it most', { 'crash lose': [1, 3, 4] }, 'flush', 'crash lose'],
    ['is the cheaper of equal ones', { 'crash lose': [1, 2, 2] }, 'acks', 'crash lose'],
    ['is decided by a later number', { 'crash lose': [1, 2, 2], 'any lose': [3, 1, 2] }, 'flush', 'crash lose'],
    ['lowers no earlier number', { 'crash stop': [2, 1, 2], 'any lose': [1, 3, 2] }, 'flush', 'any lose'],
    ['first asks only for two crashes', { 'crash stop': [2, 3, 2], 'power lose': [2, 2, 3] }, 'flush', 'power lose'],
    ['asks for more crashes last', { 'crash stop': [2, 2, 3] }, 'flush', 'crash stop'],
    ['ignores racks that do not exist', { 'rack lose': [1, 2, 1], 'any lose': [1, 1, 2] }, 'flush', 'any lose'],
    ['counts no accident as the best', { 'any lose': [3, 3, undefined] }, 'flush', 'any lose'],
  ])('%s', (_, counts, change, accident) => {
    // The counts are those without a change, with acks=all, and with flush.messages=1.
    const indexOf = (shape) => 1 + Object.values(names).findIndex((has) => has(shape));
    const advice = advise(shapeOf('4.3-kraft replicas=5 min=4 acks=1'), (shape, key) => counts[key]?.[indexOf(shape)]);
    expect([names[change](advice.shape), `${advice.kind} ${advice.goal}`]).toEqual([true, accident]);
    expect([advice.before, advice.after].map((finding) => finding.accident?.failureCount)).toEqual(
      [0, indexOf(advice.shape)].map((index) => counts[accident][index]),
    );
  });

  test('for racks comes before that for other failures', () => {
    const advice = advise(shapeOf('4.3-kraft min=2 racks=0,0,1'), ({ members, flushMessages }, accident) => {
      if (accident === 'rack stop') return members[1].rack === 1 ? 2 : 1;
      return accident === 'any lose' && !flushMessages ? 2 : undefined;
    });
    expect([english(advice.text), advice.kind]).toEqual(['a rack of its own for each broker', 'rack']);
  });

  test('for a cluster with faults is a repair, or the advice for the repaired cluster', () => {
    const healthy = shapeOf('4.3-kraft replicas=5 min=4');
    const members = healthy.members.map((member, position) => ({
      ...member,
      trouble: position === 1 ? {} : undefined,
    }));
    const troubled = { ...healthy, members, isQuorumDown: true, leaderPosition: -1 };
    const repair = advise(troubled, (shape) => (shape.isQuorumDown ? 1 : 2));
    expect([repair.shape, english(repair.text), english(repair.price)]).toEqual([
      healthy,
      'repair the cluster first (kafka-lab status)',
      'the replicas need time to catch up',
    ]);
    expect(advise(troubled, (shape) => (shape.flushMessages ? 2 : 1)).text).toBe('flush.messages=1');
  });
});

test.each([
  ['roles', 3],
  ['record', 2],
] as const)(
  'equal followers count as one for the detail %s, except the one that clients ask first',
  (detail, count) => {
    const followerFirst = newSmallCluster(layoutsOf(shapeOf('3.9-kraft replicas=4'))[1]);
    expect(new Set(brokerKeys(followerFirst, detail)).size).toBe(count);
  },
);

describe('two states are the same', () => {
  const written = (shape: string) =>
    afterStep(newSmallCluster(layoutsOf(shapeOf(shape))[0]), { kind: 'write', acks: -1 });
  const details = ['roles', 'record', 'page-cache'] as const;
  const withBroker = (change: (broker) => object) => (cluster) => ({
    ...cluster,
    brokers: cluster.brokers.with(2, { ...cluster.brokers[2], ...change(cluster.brokers[2]) }),
  });
  const withPartition = (change: object) => (cluster) => ({
    ...cluster,
    partition: { ...cluster.partition, ...change },
  });
  const withKnown = (change: object) => withBroker(({ known }) => ({ known: { ...known, ...change } }));
  const withLog = (change: object) => withBroker(({ log }) => ({ log: { ...log, ...change } }));
  const otherController = (cluster) => ({ ...cluster, controllerId: 2 });
  const unclean = withBroker(() => ({ uncleanShutdown: true }));

  test.each([
    ['after another write', '4.3-kraft', (cluster) => afterStep(cluster, { kind: 'write', acks: -1 }), []],
    ['with another ISR', '4.3-kraft', withPartition({ isr: [1, 2] }), details],
    ['with another ELR', '4.3-kraft', withPartition({ elr: [3] }), details],
    ['with another last known ELR', '4.3-kraft', withPartition({ lastKnownElr: [3] }), details],
    ['with another preferred leader', '4.3-kraft', withPartition({ replicas: [3, 1, 2] }), details],
    ['with another leader', '4.3-kraft', withPartition({ leader: 3 }), details],
    ['without a quorum', '4.3-kraft', (cluster) => ({ ...cluster, isQuorumDown: true }), details],
    ['with another controller of ZooKeeper', '3.9-zk', otherController, details],
    ['with another controller id in KRaft', '4.3-kraft', otherController, []],
    ['after an unclean shutdown', '4.3-kraft', unclean, details],
    ['after an unclean shutdown without the ELR', '3.9-kraft', unclean, []],
    ['with a frozen broker', '4.3-kraft', withBroker(() => ({ process: 'paused' })), details],
    ['without a session', '4.3-kraft', withBroker(() => ({ hasSession: false })), details],
    ['after a restart', '4.3-kraft', withBroker(() => ({ incarnationRegistered: false })), details],
    ['with a cut link', '4.3-kraft', withBroker(() => ({ cutFrom: [1] })), details],
    ['with an unplugged broker', '4.3-kraft', withBroker(() => ({ isCutFromControllers: true })), details],
    ['with a slow follower', '4.3-kraft', withBroker(() => ({ lag: 'fault' })), details],
    ['with a missed epoch', '4.3-kraft', withKnown({ leaderEpoch: 9 }), details],
    ['with a missed leader', '4.3-kraft', withKnown({ leader: 2 }), ['roles']],
    ['with an unconfirmed fetch', '4.3-kraft', withLog({ fetchedOffset: 0 }), details],
    ['without a record', '4.3-kraft', (cluster) => ({ ...cluster, acknowledged: undefined }), details.slice(1)],
    ['with a saved record', '4.3-kraft', withBroker(() => ({ unsaved: [] })), ['page-cache']],
    ['a second later', '4.3-kraft', (cluster) => ({ ...cluster, nowMs: 1000 }), []],
    ['a wait later', '4.3-kraft', (cluster) => ({ ...cluster, nowMs: cluster.facts.sessionWaitMs }), ['page-cache']],
  ])('%s in %s, unless the detail is one of those listed', (_, shape, change, differing) => {
    const keyOf = (cluster, detail) => stateKey(cluster, detail, brokerKeys(cluster, detail));
    const cluster = written(shape);
    expect(details.filter((detail) => keyOf(cluster, detail) !== keyOf(change(cluster), detail))).toEqual(differing);
  });
});
