import { expect, test } from 'vitest';
import { terminalFolder } from '../terminalFolder';

const server = '--bootstrap-server localhost:9092';
const emptying = ['zookeeper kill', 'fault lose-disk zookeeper', 'zookeeper start'];

/** Broker 2 leads t-0. `lab` runs commands of kafka-lab, and returns all that the last one prints. */
async function clusterAfter(commands: readonly string[], profile = '3.9-zk') {
  const folder = terminalFolder();
  const lab = async (...lines: readonly string[]) => {
    let printed = '';
    for (const line of lines) {
      const { out, err } = await folder.succeed(`kafka-lab ${line}`, { variables: { KAFKA_LAB_REPORT: '' } });
      printed = out + err;
    }
    return printed.replace(/\s+/g, ' ');
  };
  await lab(`init --seed 7 --profile ${profile}`);
  await folder.succeed(`kafka-topics ${server} --create --topic t --replica-assignment 2:3:1`);
  await lab(...commands);
  return { ...folder, lab };
}

test.each([
  ['ZooKeeper is down', ['zookeeper stop'], 'stopped', ['kafka-lab zookeeper start']],
  ['ZooKeeper is paused', ['fault pause zookeeper'], 'paused', ['kafka-lab fault resume zookeeper']],
  ['ZooKeeper has lost its data', emptying, 'running', []],
])('every view says "%s", and blames no link', async (problem, commands, process, fixes) => {
  const { lab, data, run } = await clusterAfter([...commands, 'broker kill 2']);
  for (const line of ['status', 'broker list', 'metrics', 'settle', 'explain t', 'explain broker 1']) {
    const text = await lab(line);
    expect(text, line).toContain(problem);
    expect(text, line).not.toMatch(/link|Controller: none|another controller/);
  }
  expect(await data('kafka-lab status')).toMatchObject({
    zooKeeperFailure: { process, isEmptied: fixes.length === 0 },
    brokers: [{ state: 'alive' }, { state: 'silent', sessionLeftMs: null }, { state: 'alive' }],
  });
  const { waysOut = [] } = await data('kafka-lab explain t-0');
  expect(waysOut.map(({ command }) => command.join(' '))).toEqual(fixes);
  const overview = await lab('explain');
  expect(overview).toContain(`Why Broker 2 crashed at 00:00:00. ${problem}.`);
  expect((await data('kafka-lab explain')).diagnoses[0].causes).toMatchObject([
    { kind: 'not-running' },
    { text: problem },
  ]);
  expect(/Fix without a loss/.test(overview)).toBe(fixes.length > 0);
  expect((await run(`kafka-topics ${server} --describe`)).hints.join()).toContain(fixes[0] ?? problem);
  for (const line of ['lose 3', 'restart', 'reassign plan.json'])
    expect(await run(`kafka-lab rehearse ${line}`)).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining(problem),
    });
});

test('checks read the process of ZooKeeper, and count its failures', async () => {
  const { lab, run } = await clusterAfter(['fault pause zookeeper', 'zookeeper kill']);
  await lab(
    'assert "zookeeper killed" "broker 1 alive" "happened zookeeper outage 1" "happened zookeeper data loss none"',
  );
  for (const check of ['controller available', 'znode /controller exists']) {
    const { out, err } = await run(`kafka-lab assert "${check}"`);
    expect(out + err).toContain('ZooKeeper is down');
  }
  await lab('zookeeper start', ...emptying);
  await lab('assert "zookeeper running" "happened zookeeper outage 2" "happened zookeeper data loss"');
  await lab('init --force --profile 4.3-kraft');
  expect((await run('kafka-lab assert "zookeeper running"')).exitCode).toBe(1);
});

test.each([
  ['2.8-zk', 'INFO Socket error occurred: localhost/127.0.0.1:2181: Connection refused'],
  ['3.9-zk', 'java.net.ConnectException: Connection refused'],
])('%s: a broker logs its attempts, and then continues its session', async (profile, refusal) => {
  const { lab } = await clusterAfter(['zookeeper stop', 'clock advance 30s', 'zookeeper start', 'settle'], profile);
  const [before, meanwhile, after] = (await lab('log 2')).split('Session establishment complete');
  expect(meanwhile).toContain('likely server has closed socket');
  expect(meanwhile).toContain(refusal);
  expect(before! + after!).not.toContain(refusal);
  expect(/0x\w+/.exec(after!)![0]).toBe(/0x\w+/.exec(meanwhile!)![0]);
  expect(await lab('fault pause zookeeper', 'clock advance 13s', 'log 2')).toContain('have not heard from server');
});

test.each([
  [['broker start 2'], 'ZooKeeperClientTimeoutException', /controlled shutdown|NodeExists/],
  [['broker start 2 --no-wait', 'zookeeper start'], 'NodeExists', /controlled shutdown|ClientTimeoutException/],
])('a start that fails after %j logs only its own reason', async (commands, reason, others) => {
  const { lab } = await clusterAfter(['zookeeper stop', 'broker kill 2', ...commands]);
  const log = await lab('log 2');
  expect(log).toContain(reason);
  expect(log).not.toMatch(others);
});

test('a frozen leader can be woken although ZooKeeper has lost its data', async () => {
  const { lab, data } = await clusterAfter(['fault pause 2', ...emptying]);
  const { waysOut } = await data('kafka-lab explain t-0');
  expect(waysOut.map(({ command }) => command.join(' '))).toEqual(['kafka-lab fault resume 2']);
  expect(await lab('fault resume 2', 'produce t a --acks 1')).toContain('Wrote 1 record');
});
