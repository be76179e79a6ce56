import { describe, expect, test } from 'vitest';
import { presentStates } from '../../../../src/features/advice/tolerance/model/presentStates';
import { layoutsOf, replicaCount } from '../../../../src/features/advice/tolerance/model/shape';
import { newSmallCluster } from '../../../../src/features/advice/tolerance/model/smallCluster';
import { afterTransition } from '../../../../src/features/advice/tolerance/model/transitions';
import { cellOf, Searches } from '../../../../src/features/advice/tolerance/search/answer';
import { isOneCutAtATime, search } from '../../../../src/features/advice/tolerance/search/search';
import { maxMembers, SeenStates } from '../../../../src/features/advice/tolerance/search/seenStates';
import { shapeOf } from './smallClusterPlayer';

const bounds = (minFailures: number, maxFailures = minFailures) => ({ minFailures, maxFailures });

describe('a search', () => {
  test('runs again only for another question, or if the known one ended too early', () => {
    let count = 0;
    const counting = new Searches(() => count++);
    const isNew = (shape: string, kind, goal, failures: number) => {
      const before = count;
      counting.find(shapeOf(`3.9-kraft replicas=2${shape}`), kind, goal, bounds(failures));
      return count > before;
    };
    expect([0, 0, 1, 0].map((failures) => isNew('', 'crash', 'lose', failures))).toEqual([true, false, true, false]);
    expect([2, 3].map((failures) => isNew('', 'crash', 'stop', failures))).toEqual([true, false]);
    expect(isNew(' racks=0,1', 'crash', 'stop', 2), 'racks matter only to their own kinds').toBe(false);
    expect([' racks=0,1', ' racks=0,0'].map((racks) => isNew(racks, 'rack', 'stop', 2))).toEqual([true, true]);
  });

  test('for an early accident allows a cut only while no link is cut', () => {
    const whole = presentStates(shapeOf('3.9-kraft'))[0];
    const cut = afterTransition(whole, { kind: 'cut', ids: [1], links: [[1, 2]] });
    const areAllowed = (cluster) => ['cut', 'crash'].map((kind) => isOneCutAtATime({ kind }, cluster));
    expect([...areAllowed(whole), ...areAllowed(cut)]).toEqual([true, true, false, true]);
  });

  test('gives up early beyond its minimum', () => {
    const shape = shapeOf('3.9-zk replicas=5 exact');
    expect(search(presentStates(shape), 'crash', 'stop', bounds(0, 1))).toEqual({ searchedUpTo: 1 });
    // Five crashes would stop the writes, but the states before that are too many.
    const { failureCount, searchedUpTo } = search(presentStates(shape), 'crash', 'stop', bounds(0, 5));
    expect([failureCount, searchedUpTo]).toEqual([undefined, 2]);
  });

  test('that gave up runs again only with a higher minimum or with more patience', () => {
    const shape = shapeOf('3.9-kraft replicas=1');
    const isNewAfter = (first, second) => {
      let count = 0;
      const counting = new Searches(() => count++);
      // A maximum of 0 ends each search below its minimum.
      for (const each of [first, second]) counting.find(shape, 'crash', 'lose', { ...bounds(2, 0), ...each });
      return count === 2;
    };
    const [patient, higher] = [{ isPatient: true }, { minFailures: 3 }];
    expect([isNewAfter({}, {}), isNewAfter(higher, {}), isNewAfter({}, higher)]).toEqual([false, false, true]);
    expect([isNewAfter({}, patient), isNewAfter(patient, {}), isNewAfter(patient, patient)]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test.each([
    ['the plainest accident of the fewest failures', 'replicas=1', 'stop', 3, [1, 'crash']],
    ['the shortest of the plain kinds', 'replicas=1', 'lose', 3, [1, 'disk']],
    ['a mixed accident if it is shorter', 'replicas=2', 'stop', 3, [1, 'any']],
    ['a plain accident just beyond its limit', 'replicas=1', 'stop', 0, [1, 'crash']],
    ['no plain accident if a shorter mixed one may exist', 'replicas=2', 'stop', 0, [undefined, 'any']],
  ])('of any kind finds %s', (_, shape, goal, limit, expected) => {
    const { failureCount, kind } = new Searches().find(shapeOf(`3.9-kraft ${shape}`), 'any', goal, bounds(limit));
    expect([failureCount, kind]).toEqual(expected);
  });
});

describe('a cell', () => {
  /** A group is "REPLICAS:N" with an accident of N failures, or "REPLICAS:>N" with a search that ends after N. */
  function cell(groupTexts: string, requiredCount = 0) {
    const asked: string[] = [];
    const cases = groupTexts.split(' ').map((text) => ({
      group: { shape: { ...shapeOf(`3.9-kraft replicas=${text[0]}`), result: text.slice(2) }, names: [text] },
    }));
    const find = (shape, _kind, _goal, { minFailures, maxFailures, isPatient }) => {
      asked.push(`${replicaCount(shape)}:${minFailures}-${maxFailures}${isPatient ? '!' : ''}`);
      if (shape.result.startsWith('>')) return { searchedUpTo: Number(shape.result.slice(1)) };
      return { failureCount: Number(shape.result), searchedUpTo: Number(shape.result) };
    };
    const { failureCount, searchedUpTo, weakest } = cellOf({ find }, cases, {}, requiredCount);
    return [failureCount, searchedUpTo, weakest.flatMap(({ group }) => group.names).join(' '), asked.join(' ')];
  }

  test.each([
    ['has all groups with the fewest failures', '3:2 2:2 4:3 1:3', 0, [2, 3, '2:2 3:2', '1:3-3 2:3-3 3:2-2 4:2-2']],
    ['has the lowest limit without an accident', '5:>4 3:>3', 0, [undefined, 3, '', '3:3-3 5:3-4']],
    ['has an accident just beyond that limit', '3:>3 5:4', 0, [4, 4, '5:4', '3:3-3 5:3-4']],
    ['has none if another group may have a shorter one', '3:>2 5:4', 0, [undefined, 2, '', '3:3-3 5:2-3']],
    ['searches as far as --require needs', '3:>4', 4, [undefined, 4, '', '3:4-4']],
    ['takes more time if --require needs it', '3:>2', 3, [undefined, 2, '', '3:3-3 3:3-3!']],
  ])('%s', (_, groups, requiredCount, expected) => expect(cell(groups, requiredCount)).toEqual(expected));
});

describe('a state', () => {
  const written = (shape: string) =>
    afterTransition(newSmallCluster(layoutsOf(shapeOf(shape))[0]), { kind: 'write', ids: [1] });
  const withNode =
    (change: object, index = 2) =>
    (cluster) => ({
      ...cluster,
      nodes: cluster.nodes.with(index, { ...cluster.nodes[index], ...change }),
    });
  const withPartition = (change: object) => (cluster) => ({
    ...cluster,
    partition: { ...cluster.partition, ...change },
  });
  const withKnown = (change: object) => (cluster) => withNode({ known: { ...cluster.partition, ...change } })(cluster);
  const isNewAfter = (first, second) => {
    const seen = new SeenStates();
    seen.add(first);
    return seen.add(second);
  };

  test.each([
    ['another ISR', '4.3-kraft', withPartition({ isr: [1, 2] })],
    ['another ELR', '4.3-kraft', withPartition({ elr: [3] })],
    ['another last known ELR', '4.3-kraft', withPartition({ lastKnownElr: [3] })],
    ['no quorum', '4.3-kraft', (cluster) => ({ ...cluster, isQuorumDown: true })],
    ['a resigned controller', '4.3-kraft voters=3', (cluster) => ({ ...cluster, hasResigned: true })],
    ['a session that is due', '3.9-zk', (cluster) => ({ ...cluster, isSessionDue: true })],
    ['another controller', '3.9-zk', (cluster) => ({ ...cluster, controllerId: 2 })],
    ['an unclean shutdown', '4.3-kraft', withNode({ uncleanShutdown: true })],
    ['a frozen broker', '4.3-kraft', withNode({ process: 'paused' })],
    ['a restarted broker', '4.3-kraft', withNode({ process: 'starting' })],
    ['a lost session', '4.3-kraft', withNode({ hasSession: false })],
    ['a silent session', '3.9-zk', withNode({ silentRank: 1 })],
    ['a cut from the controllers', '4.3-kraft', withNode({ cutTo: 0b1 })],
    ['a cut rack', '4.3-kraft', withNode({ isRackCut: true })],
    ['a slow follower', '4.3-kraft', withNode({ isSlow: true })],
    ['a missed epoch', '4.3-kraft', withKnown({ leaderEpoch: -1 })],
  ])('differs from one with %s', (_, shape, change) => {
    const cluster = written(shape);
    expect([isNewAfter(cluster, change(cluster)), isNewAfter(change(cluster), cluster)]).toEqual([true, true]);
  });

  test.each([
    ['a cut link between brokers', withNode({ cutTo: 0b10 })],
    ['a replica without the record', withNode({ record: 'none' })],
  ])('is covered by one with %s, but does not cover it', (_, change) => {
    const cluster = written('4.3-kraft');
    expect([isNewAfter(change(cluster), cluster), isNewAfter(cluster, change(cluster))]).toEqual([false, true]);
  });

  test('is the same for each follower, unless the order of the assignment is known', () => {
    const differ = (cluster) =>
      isNewAfter(withNode({ isSlow: true }, 1)(cluster), withNode({ isSlow: true }, 2)(cluster));
    expect(['4.3-kraft', '4.3-kraft exact'].map(written).map(differ)).toEqual([false, true]);
  });

  test('keeps node 1 apart from an equal follower only on request', () => {
    const cluster = newSmallCluster(layoutsOf(shapeOf('4.3-kraft'))[1]);
    const differ = (seen) => [0, 2].map((index) => seen.add(withNode({ isSlow: true }, index)(cluster)));
    expect([differ(new SeenStates()), differ(new SeenStates(true))]).toEqual([
      [true, false],
      [true, true],
    ]);
  });

  test('stays known after a state that neither covers it nor is covered', () => {
    const states = [{ cutTo: 0b10 }, { record: 'none' }].map((change) => withNode(change)(written('4.3-kraft exact')));
    const seen = new SeenStates();
    expect([...states, ...states].map((state) => seen.add(state))).toEqual([true, true, false, false]);
  });

  test('has a key that fits the most members, and refuses more', () => {
    const crashed = (count: number) => {
      const ids = Array.from({ length: count }, (_, index) => index + 1);
      return afterTransition(written(`3.9-zk members=${count} racks=${ids.map((id) => id - 1)}`), {
        kind: 'crash',
        ids,
      });
    };
    expect(new SeenStates().add(crashed(maxMembers))).toBe(true);
    expect(() => new SeenStates().add(crashed(maxMembers + 1))).toThrow('too small');
  });
});
