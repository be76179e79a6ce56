import { describe, expect, test } from 'vitest';
import { presentStates } from '../../../../src/features/advice/tolerance/model/presentStates';
import { nothingKnown } from '../../../../src/features/advice/tolerance/model/smallCluster';
import { afterTransition } from '../../../../src/features/advice/tolerance/model/transitions';
import { ScriptFaults } from '../../../../src/features/advice/tolerance/script/scriptFaults';
import { shapeOf } from './smallClusterPlayer';

const noTrouble = { process: 'running', hasSession: true, silentRank: 0, membership: 'isr', isSlow: false, cutTo: [] };

/** The shape with a trouble of its first member. */
function troubled(text: string, trouble: object) {
  const shape = shapeOf(text);
  return { ...shape, members: shape.members.with(0, { ...shape.members[0], trouble: { ...noTrouble, ...trouble } }) };
}

/** The first member is node 1 in it. */
const firstState = (shape) => presentStates(shape)[0];

describe('the present state of a shape', () => {
  test.each([
    ['3.9-kraft', {}, [0, false, false]],
    ['3.9-kraft', { isQuorumDown: true }, [0, false, true]],
    // If the voters are members, their own states say whether they have a majority.
    ['3.9-kraft voters=3', { isQuorumDown: true }, [1, false, false]],
    ['3.9-kraft voters=3', { controllerPosition: 2 }, [3, false, false]],
    ['3.9-kraft voters=3', { controllerPosition: -1 }, [-1, true, false]],
    ['3.9-zk', { controllerPosition: -1 }, [-1, false, false]],
  ])('%s with %j has its controller', (text, change, expected) => {
    const { controllerId, hasResigned, isQuorumDown } = firstState({ ...shapeOf(text), ...change });
    expect([controllerId, hasResigned, isQuorumDown]).toEqual(expected);
  });

  test('has a controller that works, unless the shape names another one', () => {
    const shape = troubled('3.9-zk', { process: 'killed' });
    const controllersOf = (each) =>
      presentStates(each).map(({ facts, controllerId }) => facts.positions[controllerId - 1]);
    expect([controllersOf(shape), controllersOf({ ...shape, controllerPosition: 0 })]).toEqual([[1], [0, 0]]);
  });

  test.each([
    ['running', false, false],
    ['paused', false, false],
    ['stopped', false, true],
    ['killed', true, true],
    ['starting', true, true],
  ])('knows whether a %s broker has shut down uncleanly, and has forgotten the partition', (process, ...expected) => {
    const [node] = firstState(troubled('4.3-kraft', { process })).nodes;
    expect([node.uncleanShutdown, node.known === nothingKnown]).toEqual(expected);
  });

  test.each([
    ['3.9-zk', { isCutFromStore: true }, 0b1],
    ['3.9-zk racks=0,1,2 separate=0', { isCutFromStore: true, cutTo: [2] }, 0b1001],
    ['3.9-kraft', { isCutFromStore: true, cutTo: [1, 2] }, 0b1101],
    // The links to the voters stand for the cut, and position 7 is no member.
    ['3.9-kraft voters=3', { isCutFromStore: true, cutTo: [1, 7] }, 0b100],
  ])('%s with %j has its cut links', (text, trouble, cutTo) =>
    expect(firstState({ ...troubled(text, trouble), controllerPosition: 1 }).nodes[0].cutTo).toBe(cutTo),
  );

  test('gives an old view an older epoch, and only the members of its ISR', () => {
    const { nodes, partition } = firstState(troubled('4.3-kraft', { oldView: { age: 2, leader: 1, isr: [-1, 1, 2] } }));
    expect(nodes[0].known).toMatchObject({ leader: 2, isr: [2, 3], leaderEpoch: partition.leaderEpoch - 2 });
  });

  test.each([
    ['power', false],
    ['disk', true],
  ])('lets a failure by %s of a stopped broker decide about its clean shutdown', (kind, uncleanShutdown) => {
    const cluster = afterTransition(firstState(troubled('4.3-kraft', { process: 'stopped' })), { kind, ids: [1] });
    expect(cluster.nodes[0]).toMatchObject({ process: 'stopped', uncleanShutdown });
  });
});

describe("a script's lasting faults", () => {
  /** Each state is a list of cut links such as "1>2", and of slow followers. */
  function commandsFor(...states: readonly string[]) {
    const faults = new ScriptFaults();
    return states.map((state) => {
      const words = state.split(' ').filter(Boolean);
      const links = words.filter((word) => word.includes('>')).map((word) => word.split('>').map(Number));
      const cluster = afterTransition(firstState(shapeOf('4.3-kraft replicas=4')), { kind: 'cut', ids: [1], links });
      return faults.changeTo(cluster, words.filter((word) => !word.includes('>')).map(Number)).join(', ');
    });
  }

  test.each([
    ['1>2 2>1 3>0 2 3', '1>2 2>1 3>0 2 3', ''],
    ['2>1', '1>2 2>1', 'clear 2, cut 1 2'],
    ['1>2 1>3', '1>3', 'clear 2'],
    ['1>2 3>2', '3>2', 'clear 1'],
    ['1>2 1>3 2>3 2>4', '2>3 2>4', 'clear 1'],
    ['1>2 1>3 1>4 2>3', '1>3 1>4 2>3', 'clear 2, cut 2 3 --outgoing'],
    ['1>2 3>4 2', '2', 'clear, slow-follower 2'],
    ['3>0 3 4', '3 4', 'clear 3, slow-follower 3'],
  ])('go from "%s" to "%s" with "%s"', (before, after, commands) =>
    expect(commandsFor(before, after)[1]).toBe(commands),
  );
});
