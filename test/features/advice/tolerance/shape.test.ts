import { describe, expect, test } from 'vitest';
import { isHealthy, layoutsOf, withoutRacks } from '../../../../src/features/advice/tolerance/model/shape';
import { shapeOf } from './smallClusterPlayer';

describe('a shape', () => {
  const withTrouble = (shape, position: number) => ({
    ...shape,
    members: shape.members.with(position, { ...shape.members[position], trouble: {} }),
  });

  test('is healthy only without any fault', () => {
    const shape = shapeOf('3.9-zk');
    const faults = [{ isQuorumDown: true }, { leaderPosition: 1 }, { controllerPosition: 0 }, withTrouble(shape, 2)];
    expect([{}, ...faults].map((fault) => isHealthy({ ...shape, ...fault }))).toEqual([
      true,
      false,
      false,
      false,
      false,
    ]);
  });

  test('for failures of single brokers keeps two spare brokers, and each one that votes or has a fault', () => {
    const large = shapeOf('3.9-zk replicas=1 members=5 racks=0,1,2,3,4 separate=0,1,2');
    expect(withoutRacks(large)).toEqual(shapeOf('3.9-zk replicas=1 members=3'));
    expect(withoutRacks(shapeOf('3.9-zk racks=0,1,2 separate=0,1,2'))).toEqual(shapeOf('3.9-zk'));
    expect(withoutRacks(withTrouble(large, 3))).toEqual(withTrouble(shapeOf('3.9-zk replicas=1 members=4'), 3));
    expect(withoutRacks(shapeOf('3.9-kraft replicas=1 voters=5')).members).toHaveLength(5);
    const controllers = [-1, 0, 2, 3].map((controllerPosition) => withoutRacks({ ...large, controllerPosition }));
    expect(controllers.map(({ controllerPosition }) => controllerPosition)).toEqual([-1, 0, 2, undefined]);
  });

  test.each([
    ['3.9-zk members=5', undefined, '01234 10234 30124'],
    ['3.9-zk members=5 exact', undefined, '01234 10234 20134 30124'],
    ['3.9-zk members=5', 4, '01234 10234 30124 40123'],
    ['3.9-kraft voters=2 members=4', undefined, '2301 3201'],
    ['3.9-kraft replicas=1 racks=0 separate=0,0,1', undefined, '0123 0312'],
    ['3.9-zk replicas=1 racks=0 separate=0,0,1', undefined, '0123'],
  ])('%s with the controller %s has a layout for each kind of first node', (text, controllerPosition, expected) => {
    const layouts = layoutsOf({ ...shapeOf(text), controllerPosition });
    expect(layouts.map(({ positions }) => positions.join('')).join(' ')).toBe(expected);
  });
});
