import { expect, test } from 'vitest';
import { commandStep, commandsOf, trialStepsOf } from '../../../../../src/features/advice/explain/repairs/repairSteps';
import { commandsThatStart } from '../../../../../src/features/advice/explain/repairs/repairs';
import type { ClusterNode } from '../../../../../src/sim/model/cluster';

const words = (lines: readonly string[]) => lines.map((line) => `kafka-lab ${line}`.split(' '));

const start = (role: 'broker' | 'controller', ...ids: string[]) => ({ kind: 'start', role, ids }) as const;
const typed = (line: string) => commandStep(words([line])[0]!);

test.each([
  [['broker start 1 10 11'], [start('broker', '1'), start('broker', '10', '11')]],
  [['controller start 101 102'], [start('controller', '101'), start('controller', '102')]],
  [
    ['settle', 'broker start 1 2'],
    [typed('settle'), start('broker', '1'), typed('settle'), start('broker', '2')],
  ],
  [
    ['controller start 101', 'broker start 1'],
    [start('controller', '101'), start('broker', '1')],
  ],
  [
    ['broker stop 1', 'broker stop 2'],
    [typed('broker stop 1'), typed('broker stop 2')],
  ],
  [
    ['broker start 1', 'fault clear 2', 'broker start 2'],
    [start('broker', '1'), typed('fault clear 2'), start('broker', '2')],
  ],
])('only adjacent starts of one role are joined: %j', (lines, steps) => {
  expect(commandsOf(steps)).toEqual(words(lines));
});

test('changes without a command are all kept', () => {
  const changes = [1, 2].map((id) => () => void id);
  expect(trialStepsOf(changes.map((apply) => ({ kind: 'change', apply })))).toEqual(changes);
});

test('frozen nodes resume first, and controllers start before brokers', () => {
  const nodes = [
    { id: 3, role: 'broker', process: 'killed' },
    { id: 2, role: 'broker', process: 'stopped' },
    { id: 102, role: 'controller', process: 'paused' },
    { id: 101, role: 'controller', process: 'stopped' },
  ] as ClusterNode[];
  expect(commandsThatStart(nodes)).toEqual(words(['fault resume 102', 'controller start 101', 'broker start 2 3']));
});
