import { expect, test } from 'vitest';
import { thisRelease } from '../../../../../src/base/oldEffects';
import { readCall } from '../../../../../src/cli/readCall';
import {
  commandOf,
  isHarmless,
  isPreferredElection,
  kindOf,
} from '../../../../../src/features/course/drills/playing/moves';
import { waitOf } from '../../../../../src/features/course/drills/playing/play';

const moveOf = (line: string) => ({ words: line.split(' ') });

test.each([
  ['kafka-leader-election -election-type preferred', true],
  ['kafka-leader-election --election-type=PREFERRED', true],
  ['kafka-run-class kafka.admin.LeaderElectionCommand --election-type preferred', true],
  ['kafka-preferred-replica-election --zookeeper z:1', true],
  ['kafka-leader-election --election-type unclean --topic preferred', false],
])('%s is a preferred election: %s', (line, expected) =>
  expect(isPreferredElection(moveOf(line), thisRelease)).toBe(expected),
);

test('an older hand-in keeps its points for words that the tool ignores', () => {
  const move = moveOf('kafka-leader-election --election-type unclean -- --election-type preferred');
  expect([isPreferredElection(move, '1.11.0'), isPreferredElection(move, thisRelease)]).toEqual([true, false]);
});

test.each([
  ['kafka-topics --exclude-internal -describe', true],
  ['kafka-topics --delete --topic --describe', false],
  ['kafka-reassign-partitions --verify', false],
  ['kafka-console-consumer --topic t', false],
  ['zookeeper-shell z:1', false],
])('%s is harmless: %s', (line, expected) => expect(isHarmless(moveOf(line))).toBe(expected));

test.each([
  ['kafka-lab broker --lang ko stop 2', 'run'],
  ['kafka-lab --lang ko broker stop --after=1h 2', 'closed'],
  ['kafka-lab --lang ko status', 'closed'],
  ['kafka-lab drill repair disk 1', 'request'],
  ['kafka-lab drill hint', 'free'],
  ['kafka-topics --help', 'free'],
  ['kafka-topics --list --help', 'run'],
])('in a drill, %s is %s', (line, expected) => expect(kindOf(moveOf(line).words, readCall)).toBe(expected));

test('a wait has exactly one duration', () => {
  const waits = ['--lang ko 2s', '2s 3s', '2s --fast'].map((rest) =>
    waitOf(moveOf(`kafka-lab clock advance ${rest}`).words, readCall),
  );
  expect(waits).toEqual([2000, undefined, undefined]);
});

test('the name of a refused command has none of its arguments', () => {
  expect(commandOf(moveOf('kafka-lab broker --lang ko start secret').words, readCall)).toEqual([
    'kafka-lab',
    'broker',
    'start',
  ]);
});
