import { expect, test } from 'vitest';
import { commandsThatStart, joinCommands } from '../../../src/features/explain/repairs';
import type { ClusterNode } from '../../../src/sim/model/cluster';

const words = (lines: readonly string[]) => lines.map((line) => `kafka-lab ${line}`.split(' '));

test.each([
  [['broker start 1', 'broker start 10 11'], ['broker start 1 10 11']],
  [['controller start 101', 'controller start 102'], ['controller start 101 102']],
  [
    ['settle', 'broker start 1', 'settle', 'broker start 2'],
    ['settle', 'broker start 1 2'],
  ],
])('the commands %j become %j', (lines, joined) => {
  expect(joinCommands(words(lines))).toEqual(words(joined));
});

test.each([
  ['controller start 101', 'broker start 1'],
  ['broker stop 1', 'broker stop 2'],
  ['broker start 1', 'broker start 2 --broker-config a=1'],
  ['broker start 1', 'fault clear 2', 'broker start 2'],
])('%s and %s stay apart', (...lines) => {
  expect(joinCommands(words(lines))).toEqual(words(lines));
});

test('changes without a command are all kept, although their source text is the same', () => {
  const steps = [1, 2].map((id) => () => void id);
  expect(joinCommands(steps)).toEqual(steps);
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
