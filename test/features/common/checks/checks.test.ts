import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { parseCheck } from '../../../../src/features/common/checks/check';
import { Sandbox } from '../../../process/sandbox';

const sandboxes = { kraft: new Sandbox(), zookeeper: new Sandbox() };
type Mode = keyof typeof sandboxes;
const server = 'localhost:9093';
const setupCommands = [
  `kafka-topics --bootstrap-server ${server} --create --topic orders --replica-assignment 1:2:3,2:3:1 ` +
    '--config min.insync.replicas=2',
  `printf 'a\\nb\\nb\\n' | kafka-console-producer --bootstrap-server ${server} --topic orders --sync`,
  `kafka-console-consumer --bootstrap-server ${server} --topic orders --group billing --from-beginning ` +
    '--max-messages 3',
  `printf 'late\\n' | kafka-console-producer --bootstrap-server ${server} --topic orders --sync`,
  'kafka-lab broker stop 3',
  'kafka-lab broker kill 1',
  'kafka-lab clock advance 20s',
];

beforeAll(() => {
  for (const [mode, sandbox] of Object.entries(sandboxes)) {
    const profile = mode === 'kraft' ? '4.3-kraft' : '2.8-zk';
    const answer = sandbox.shell(
      [`set -e; kafka-lab init --seed 7 --clock script --profile ${profile}`, ...setupCommands].join('\n'),
    );
    expect(answer.exitCode, answer.stderr).toBe(0);
  }
});
afterAll(() => {
  for (const sandbox of Object.values(sandboxes)) sandbox.remove();
});

/** Runs `kafka-lab assert`. For each check, `says` describes the result and `because` lists its reasons. */
function verdicts(
  mode: Mode,
  checks: readonly string[],
): readonly { holds: boolean; says: string; because: string[] }[] {
  const words = checks.map((check) => `'${check}'`).join(' ');
  const { stdout, stderr } = sandboxes[mode].shell(`kafka-lab assert ${words} --format json`);
  expect(stdout, stderr).not.toBe('');
  return (JSON.parse(stdout) as { data: { holds: boolean; says: string; because: string[] }[] }).data;
}

const trueChecks: Readonly<Record<Mode, readonly string[]>> = {
  kraft: [
    'orders-0 leader 2',
    'orders-0 leader 1 or 2',
    'orders-0 leader not 1',
    'orders-* leader some',
    'orders-0 replicas 1,2,3',
    'orders-0 isr 2',
    'orders-0 isr at most 1',
    'orders-0 isr without 1',
    'orders-0 isr with 2',
    'orders-0 elr 1',
    'orders-1 elr at least 1',
    'orders-0 online',
    'orders-0 high-watermark at least 1',
    'orders-0 log-end of 3 at least 1',
    'node 101 running',
    'node 1 not running',
    'orders-0 adding none',
    'orders-0 leader epoch at least 1',
    'topic orders exists',
    'topic payments gone',
    'topic orders partitions 2',
    'topic orders replication-factor 3',
    'topic orders offline none',
    'topic orders under-min-isr 2',
    'topic orders config min.insync.replicas 2',
    'topic orders config cleanup.policy delete',
    'broker 1 killed',
    'broker 3 stopped',
    'broker 1 fenced',
    'broker 2 alive',
    'broker 2 not stopped',
    'broker 2 leads at least 2',
    'broker 2 config log.retention.hours 168',
    'brokers alive 2',
    'brokers running at most 1',
    'controller some',
    'controller available',
    'group billing exists',
    'group billing members none',
    'group billing state Empty',
    'group billing lag 1',
    'group other gone',
    'records orders count 4',
    'records orders acknowledged 4',
    'records orders duplicated 1',
    'records * written at least 4',
    'records orders waiting none',
    'records orders-0 refused none',
    'no record lost',
    'no record of orders lost',
    'happened clean election of orders-0',
    'happened unclean election none',
    'happened fenced broker of 1',
    'happened isr shrink at least 2',
  ],
  zookeeper: [
    'broker 1 gone',
    'broker 3 gone',
    'znode /brokers/ids/2 exists',
    'znode /brokers/ids/1 gone',
    'znode /brokers/ids children 2',
    'znode /controller data with "brokerid":2',
    'controller 2',
    'controller epoch at least 2',
    'happened controller change at least 2',
    'orders-0 elr none',
  ],
};

describe.each(Object.keys(trueChecks) as Mode[])('checks in %s', (mode) => {
  test('all true checks pass', () => {
    const wrong = verdicts(mode, trueChecks[mode]).filter(({ holds }) => !holds);
    expect(wrong).toEqual([]);
  });
});

test('an event of the topic orders-old does not count for orders', () => {
  const sandbox = new Sandbox();
  const create = `kafka-topics --bootstrap-server ${server} --create --replica-assignment`;
  const { stdout, exitCode } = sandbox.shell(`kafka-lab init --seed 7 --clock script
    ${create} 1:2 --topic orders
    ${create} 3:1 --topic orders-old
    kafka-lab broker stop 3
    kafka-lab assert 'happened clean election of orders none' 'happened clean election of orders-old 1'`);
  sandbox.remove();
  expect(exitCode, stdout).toBe(0);
});

describe('a failed check prints the actual value, the expected one, and the reason', () => {
  test.each([
    [
      'orders-0 isr 1,2,3',
      'ISR of orders-0 is 2, but should be 1,2,3 in any order',
      ['broker 1 was killed by kafka-lab broker kill 1', 'broker 3 was stopped by kafka-lab broker stop 3'],
    ],
    [
      'orders-0 leader 1',
      'leader of orders-0 is 2, but should be 1',
      ['broker 1 was killed by kafka-lab broker kill 1, so a clean election cannot choose it'],
    ],
    [
      'orders-* isr at least 2',
      'ISR of orders-0 is 2, but should have at least 2 brokers (the check fails for 2 partitions)',
      expect.arrayContaining(['broker 3 was stopped by kafka-lab broker stop 3']),
    ],
    [
      'broker 1 running',
      'the process of broker 1 is killed, but should be running now',
      ['broker 1 was killed by kafka-lab broker kill 1'],
    ],
    [
      'controller 102',
      'the active controller is 101, but should be 102',
      ['node 101 became the controller after the command kafka-lab init --seed 7 --clock script --profile 4.3-kraft'],
    ],
    ['payments-0 leader 1', 'there is no topic payments', []],
    ['orders-7 leader 1', 'there is no partition orders-7', ['topic orders has 2 partitions']],
    ['group other lag none', 'there is no group other', ['no consumer has joined it or committed an offset']],
    ['znode /controller exists', 'there is no ZooKeeper', ['this cluster uses KRaft']],
    ['happened unclean election', 'no partition has had an unclean election yet', []],
  ])('%s', (check, says, because) => {
    expect(verdicts('kraft', [check])).toEqual([{ check, holds: false, says, because }]);
  });
});

describe('kafka-lab assert', () => {
  test('exits with 0 if the check holds, with 1 if it fails, and with 2 if it is invalid', () => {
    const run = (check: string) => sandboxes.kraft.shell(`kafka-lab assert '${check}'`);
    expect(run('orders-0 leader 2')).toEqual({ stdout: '', stderr: '', exitCode: 0 });
    expect(run('orders-0 leader 1').exitCode).toBe(1);
    expect(run('orders leader 1')).toMatchObject({ exitCode: 2, stdout: '' });
  });
});

describe('an invalid check is reported', () => {
  test.each([
    ['', /must begin with one of these: TOPIC-N/],
    ['orders-0', /a check needs one of these words/],
    ['orders-0 leader', /as in: orders-0 leader 2$/],
    ['topic orders config retention.ms=5', /as in: topic orders config retention.ms 5$/],
    ['orders-0 leader two', /"two" is not an id/],
    ['orders-0 leader at least 2', /"at least" cannot be used with an id/],
    ['orders-0 isr some 2', /no value may follow "some"/],
    ['broker two stopped', /two is not the id of a broker/],
    ['topic orders config', /config of what\?/],
    ['happened miracle', /is not an event/],
    ['no record found', /a check needs one of these words/],
    ['constructor x', /a check must begin with/],
  ])('%j', (text, problem) => {
    const parsed = parseCheck(text);
    expect(!parsed.ok && english(parsed.error)).toMatch(problem);
  });
});

describe('a name that the cluster has never had', () => {
  const refusals = [
    ['happened unclean election of tset-0 none', 'there is no topic tset'],
    ['happened outage of tset 0', 'there is no topic tset'],
    ['happened election of orders-2 at most 5', 'there is no partition orders-2'],
    ['happened throttle of orders-0 none', 'there is no topic orders-0'],
    ['happened lost disk of 9 none', 'there is no broker 9'],
    ['happened controller change of 9 none', 'there is no controller 9'],
    ['happened lost answer of orders none', 'the event "lost answer" cannot be followed by "of"'],
    ['no record of orders-2 lost', 'there is no partition orders-2'],
    ['records orders-2 refused 0', 'there is no partition orders-2'],
    ['orders-0 leader not 9', 'there is no broker 9'],
    ['orders-0 leader not 101', 'there is no broker 101'],
    ['orders-* isr without 9', 'there is no broker 9'],
    ['brokers running not 1,9', 'there is no broker 9'],
    ['broker 9 gone', 'there is no broker 9'],
    ['controller not 9', 'there is no controller 9'],
    ['group billing state not Stabel', '"Stabel" is not a state'],
    ['broker 2 process not stoped', '"stoped" is not a state'],
    ['topic orders config retension.ms not 1', 'topics have no setting retension.ms'],
  ];

  test.each(['kraft', 'zookeeper'] as const)('fails every check in %s mode', (mode) => {
    const checks = refusals.map(([check]) => check!);
    expect(verdicts(mode, checks).map(({ holds, says }) => [holds, says.replace(/ \(the check.*/, '')])).toEqual(
      refusals.map(([, says]) => [false, says]),
    );
  });

  test('a broker can be the controller only with ZooKeeper', () => {
    expect(verdicts('kraft', ['controller not 1'])).toMatchObject([{ holds: false }]);
    expect(verdicts('zookeeper', ['controller not 1'])).toMatchObject([{ holds: true }]);
  });

  test('a deleted topic and a removed broker are known', () => {
    const sandbox = new Sandbox();
    const topics = 'kafka-topics --bootstrap-server localhost:9092 --topic old-1';
    const { exitCode, stdout } = sandbox.shell(`set -e; kafka-lab init --seed 7 --clock script --brokers 4
      kafka-lab broker remove 4
      ${topics} --create --partitions 2; ${topics} --delete; kafka-lab settle; kafka-lab compact
      kafka-lab assert 'happened outage of old-1 none' 'happened outage of old-1-1 none' 'brokers alive without 4'`);
    sandbox.remove();
    expect(exitCode, stdout).toBe(0);
  });
});

test('the id 0 is a broker like any other, and not "none"', () => {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const passing = ['t-0 leader 0', 't-0 leader some', 't-0 isr 0', 't-0 isr some', 't-0 replicas with 0'];
  passing.push('controller 0', 'controller some', 'broker 0 leads 1', 'brokers alive with 0', 't-0 log-end of 0 none');
  passing.push('node 0 running', 'happened kill of 0 none', 't-0 online');
  const failing = ['t-0 leader none', 't-0 leader not 0', 't-0 isr none', 't-0 isr without 0', 'controller none'];
  const { stdout, exitCode } = sandbox.shell(`kafka-lab init --profile 3.9-zk --first-id 0 --clock manual --quiet
    kafka-topics --bootstrap-server ${server} --create --topic t --replica-assignment 0 > /dev/null
    kafka-lab assert ${[...passing, ...failing].map((check) => `'${check}'`).join(' ')} --format json`);
  expect(exitCode).toBe(1);
  const results: { check: string; holds: boolean }[] = JSON.parse(stdout).data;
  expect(results.filter(({ holds }) => holds).map(({ check }) => check)).toEqual(passing);
});
