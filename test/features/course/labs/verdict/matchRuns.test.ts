import { expect, test } from 'vitest';
import { readCall } from '../../../../../src/cli/readCall';
import { callOf, shapeOfCommand } from '../../../../../src/features/course/labs/verdict/callShape';
import { matchRuns } from '../../../../../src/features/course/labs/verdict/matchRuns';

/** A line that begins with "!" has failed. */
function match(commands: readonly string[], lines: readonly string[], expectedProblems: readonly string[] = []) {
  const runs = lines.map((line) => {
    const hasFailed = line.startsWith('! ');
    return { words: callOf(line), hasFailed, problem: hasFailed ? 'exit 1' : undefined };
  });
  const shapes = commands.map((command) => shapeOfCommand(command, readCall));
  return matchRuns(shapes, runs, { expectedProblems, readCall, isLiveServer: (list) => list !== 'dead:1' });
}

const stop = 'kafka-lab broker stop 3';
const show = 'kafka-topics --bootstrap-server a:1 --describe --topic orders';
const wait = 'kafka-lab clock \\\n  advance 20s';

test.each([
  ['a repeated command needs a run each time', [stop, show, wait], 'worked worked worked open'],
  ['a look belongs to the latest change', [stop, wait, show], 'worked open worked worked'],
  ['a look that came too early must run again', [show, stop], 'worked open open open'],
  ['changes may come in another order', [wait, stop], 'worked open worked open'],
  ['another broker makes another command', ['kafka-lab broker stop 2'], 'open open open open'],
  ['an option before the id hides no broker', ['kafka-lab broker stop --no-wait 2'], 'open open open open'],
  ['undo takes back a change', [stop, wait, show, 'kafka-lab undo'], 'worked open open open'],
  ['help is no run', [`${stop} --help`], 'open open open open'],
  ['a failure is kept', [`! ${stop}`, `! ${show}s`], 'failed mistyped open open'],
  ['a success counts more than failures', [`! ${stop}`, stop, `! ${stop}`], 'worked open open open'],
])('%s', (_, lines, expected) => {
  expect(match([stop, show, wait, show], lines).states.join(' ')).toBe(expected);
});

test.each([
  ['stop 1, start 1, stop 2, start 2', 'restart 1', 'worked worked open open'],
  ['stop 1, start 1, stop 2, start 2', 'restart 1 2', 'worked worked worked worked'],
  ['stop 1, start 1, stop 2, start 2', 'restart 3', 'open open open open'],
  ['stop 1, start 1, stop 2, start 2', 'stop 1, start --all', 'worked worked open open'],
  ['stop 1 2, start 1, start 2', 'stop 1 2, start --all', 'worked worked worked'],
  ['restart 1, restart 2', 'stop 1, start 1', 'worked open'],
  ['restart 1, restart 2', 'restart 2', 'open worked'],
])('the step "%s" after "%s"', (step, typed, expected) => {
  const lines = (calls: string) => calls.split(', ').map((call) => `kafka-lab broker ${call}`);
  expect(match(lines(step), lines(typed)).states.join(' ')).toBe(expected);
});

test.each([
  ['kafka-topics.sh --topic=orders --describe --bootstrap-server b:2', show],
  ['kafka-lab broker stop 1', 'kafka-lab broker stop 1 2'],
  ['kafka-lab ledger', 'kafka-lab ledger orders'],
  ['kafka-lab settle', wait],
  ['echo a | kafka-console-producer >log --topic orders', 'kafka-lab produce orders b'],
  ['kafka-console-producer --topic t', 'kafka-console-producer --topic "$T"'],
  ['kafka-configs --alter --topic t', 'kafka-configs --alter --entity-type topics --entity-name t'],
  ['kafka-leader-election --election-type UNCLEAN', 'kafka-leader-election --election-type unclean'],
  ['kafka-lab rehearse reassign mine.json', 'kafka-lab rehearse reassign plan.json'],
  ['printf {} > plan.json', 'echo {} > plan.json'],
])('%s stands for %s', (typed, command) => {
  expect(match([command], [typed]).states).toEqual(['worked']);
});

test.each([
  ['kafka-lab produce order a', 'kafka-lab produce orders b', { typed: 'produce order', meant: 'produce orders' }],
  ['! kafka-topics --create', 'kafka-topics --create --topic t', { option: '--topic t' }],
  [`! ${show.replace('a:1', 'dead:1')}`, show, { typed: 'dead:1', meant: 'a:1' }],
])('%s has a slip', (typed, command, slip) => {
  expect(match([command], [typed]).matches).toMatchObject([{ hasWorked: false, slip }]);
});

test('an error that the step shows on purpose may come from any live broker', () => {
  const stateWith = (server: string) => match([show], [`! ${show.replace('a:1', server)}`], ['exit 1']).states[0];
  expect(['a:1', 'b:2', 'dead:1'].map(stateWith)).toEqual(['worked', 'worked', 'mistyped']);
});

test('a command that fails for a broker that is done was meant for the next one', () => {
  expect(match([stop, 'kafka-lab broker stop 2'], [stop, `! ${stop}`]).states).toEqual(['worked', 'mistyped']);
});

const entity = '--entity-type topics --entity-name t1';
const slipOf = (typed: string, meant: string, tool = 'kafka-configs --alter') =>
  match([`${tool} ${meant}`], [`! ${tool} ${typed}`]).matches[0]!.slip;

test.each([
  '—topic t1',
  '–-topic=t1',
  '---topic t1',
  'topic t1',
  '--Topic t1',
  '--tpoic t1',
  '--topict1',
  '--topic:t1',
  '--top t1',
])('%s is a wrong form of the option, which is not missing', (typed) =>
  expect(slipOf(typed, '--force --topic t1')).toEqual({ kind: 'value', typed, meant: '--topic t1' }),
);

test.each([
  ['--entity-type topic --entity-name t1', entity, { typed: '--entity-type topic', meant: '--entity-type topics' }],
  ['--entity-type brokers --entity-name t1', entity, { typed: '--entity-type brokers' }],
  ['--entity-type topics —entity-name t1', entity, { typed: '—entity-name t1' }],
  ['—topic t1', entity, { typed: '—topic t1' }],
  ['--entity-name t1', entity, { option: '--entity-type topics' }],
  ['--entity-type topics', entity, { option: '--entity-name t1' }],
  ['-topic t2', '--topic t1', { kind: 'target', typed: '--topic t2' }],
])('%s differs from %s', (typed, meant, slip) => expect(slipOf(typed, meant)).toMatchObject(slip));

test.each([
  ['--producer-property ack=1', '--command-property acks=1', { typed: '--producer-property ack=1' }],
  ['--property a=1', '--property a=1 --command-property acks=1', { option: '--command-property acks=1' }],
  ['--acks 1', '--request-required-acks 1', { typed: '--acks 1' }],
])("a producer's %s differs from %s", (typed, meant, slip) =>
  expect(slipOf(typed, meant, 'kafka-console-producer')).toMatchObject(slip),
);

test.each([
  ['-topic t1', '--topic t1'],
  ['--entity-type topic --entity-name t1', '--topic t1'],
  ['--broker-list b:2', '--bootstrap-server a:1', 'kafka-console-producer'],
])('%s is not blamed in place of %s', (typed, meant, tool?: string) =>
  expect(slipOf(typed, meant, tool)).toBeUndefined(),
);

test.each([
  ['kafka-console-producer --property key.separator=:', 'keys'],
  ['kafka-console-producer --command-property parse.key=true', 'keys'],
  ['kafka-console-producer —property parse.key=true', 'keys'],
  ['kafka-lab produce t a:1', 'keys'],
  ['kafka-console-producer --property=parse.key=TRUE', undefined],
  ['kafka-console-producer --reader-config my.properties', undefined],
  ['kafka-lab produce t 1 --key a', undefined],
])('in place of a write with keys, %s has the slip %s', (typed, kind) => {
  expect(match(['kafka-console-producer --reader-property parse.key=true'], [typed]).matches[0]!.slip?.kind).toBe(kind);
});

test.each([
  ['b:2', 'mistyped'],
  ['b:2,b:2,', 'mistyped'],
  ['c:3,b:2', 'worked'],
])('a look with two addresses, typed with %s, is %s', (list, state) => {
  expect(match([show.replace('a:1', 'a:1,b:2')], [show.replace('a:1', list)]).states).toEqual([state]);
});

test('a look at a mistyped topic belongs to the open command that names a topic', () => {
  const showAll = 'kafka-topics --bootstrap-server a:1 --describe';
  expect(match([showAll, show], [showAll, `! ${show}s`]).states).toEqual(['worked', 'mistyped']);
});
