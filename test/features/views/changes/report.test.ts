import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
import { currentHost } from '../../../../src/host/host';
import { terminalFolder } from '../../advice/explain/terminalFolder';

const server = '--bootstrap-server localhost:9094';
const election = `kafka-leader-election ${server} --election-type unclean --topic orders --partition 0`;

async function cluster({ init = '', topic = '--replica-assignment 1:2:3' } = {}) {
  const folder = terminalFolder();
  const piped = async (...lines) => {
    for (const line of lines)
      await folder.succeed(line.startsWith('kafka-') ? line : `kafka-lab ${line}`, { isTerminal: false });
  };
  await piped(`init --seed 7 --quiet ${init}`.trim(), `kafka-topics ${server} --create --topic orders ${topic}`);
  const type = (line, { variables = {}, ...more } = {}) =>
    folder.run(typeof line === 'string' && !line.startsWith('kafka-') ? `kafka-lab ${line}` : line, {
      showsOutput: true,
      shownColumns: 80,
      variables: { NO_COLOR: '1', KAFKA_LAB_REPORT: '', ...variables },
      ...more,
    });
  const show = async (line, options = {}) => {
    const { out, err, exitCode } = await type(line, options);
    expect(exitCode, err).toBe(0);
    return out + err;
  };
  return { ...folder, piped, type, show };
}

function useWindow(rowCount) {
  const rows = vi.spyOn(currentHost().terminal, 'rows', 'get').mockReturnValue(rowCount);
  onTestFinished(() => rows.mockRestore());
}

const lines = (...rows) => `${rows.join('\n')}\n`;
const beforeLoss = ['broker stop 3', 'produce orders paid shipped --acks all', 'broker stop 2 1', 'broker start 3'];

test('a stop names the ports that work and the new leader, and draws the partition', async () => {
  const { piped, show } = await cluster();
  await piped('produce orders paid shipped --acks all');
  expect(await show('broker stop 1')).toBe(
    lines(
      'Broker 1 has stopped. Connect to localhost:9093 or localhost:9094.',
      'orders-0: broker 2 leads now. 2 of 3 replicas are in sync.',
      '  Broker 2 was the first of the replicas 1,2,3 that was online and in the ISR.',
      '    broker 1  stopped  [paid] [shipped]',
      '    broker 2  leader   [paid] [shipped]',
      '    broker 3  in sync  [paid] [shipped]',
    ),
  );
  expect(await show('broker start 1')).toContain('orders-0: all replicas are in sync again.\n');
  expect(await show('broker stop 2', { language: 'ko' })).toContain('orders-0: 이제 브로커 1이 리더입니다.');
});

test.each(['4.3-kraft', '2.8-zk'])('after a kill on %s, the offered wait brings the election', async (profile) => {
  const { show } = await cluster({ init: `--profile ${profile}` });
  const report = await show('broker kill 1');
  expect(report).toContain('The cluster has not noticed the failure of broker 1 yet.');
  expect(report).not.toContain('leads now');
  expect(await show(/kafka-lab clock advance \d+s/.exec(report)![0])).toContain('orders-0: broker 2 leads now.');
});

test('the wait for a dead follower lasts until its session ends, although the ISR is checked earlier', async () => {
  const { show } = await cluster({ init: '--profile 3.9-zk --broker-config replica.lag.time.max.ms=5000' });
  expect(await show('broker kill 3')).toContain(
    lines(
      'The cluster has not noticed the failure of broker 3 yet.',
      'Let that time pass: kafka-lab clock advance 18s',
    ),
  );
  expect(await show('clock advance 18s')).toContain('orders-0: 2 of 3 replicas are in sync.');
});

test.each(['controllers', '1'])('no wait is offered for a follower that is cut off from %s', async (other) => {
  const { piped, show } = await cluster();
  await piped('replication catch-up 30s', 'broker stop 3');
  expect(await show('broker start 3')).toContain('Still catching up: broker 3.');
  await piped(`fault cut 3 ${other}`);
  expect(await show('clock advance 10s')).not.toMatch(/Still catching up|Let that time pass/);
  expect(await show('fault clear')).toContain('Let that time pass');
});

test.each([
  ['an election', 'broker stop 2, replication catch-up 1m, broker start 2, produce orders paid', 'broker kill 1'],
  [
    'a lost disk',
    'produce orders paid, broker kill 1 2 --after 1s, fault lose-disk 1 2 --after 2s',
    'broker start 1 2',
  ],
])('a wait gets a warning if a pending command loses records by %s', async (_, steps, pending) => {
  const topic = '--replica-assignment 1:2 --config unclean.leader.election.enable=true';
  const { piped, show } = await cluster({ init: '--profile 3.9-zk', topic });
  await piped(...steps.split(', '));
  expect(await show(`${pending} --after 30s`)).toContain('Careful, waiting loses 1 acknowledged record of orders-0.');
});

test('a stopped broker leads nothing, although no controller is left to replace it', async () => {
  const { show } = await cluster({ init: '--profile 2.8-zk' });
  const report = await show('broker stop 1 2 3');
  expect(report).toContain('orders-0 has no leader.');
  expect(report).not.toContain('leads now');
  expect(await show('broker start 3')).toContain('orders-0: broker 3 leads now.');
  expect(await show('broker stop 3')).toContain('orders-0 has no leader.');
});

test('a command that changes nothing says what it has left in place', async () => {
  const { piped, show } = await cluster();
  await piped('fault pause 2', 'clock advance 1m');
  expect(await show('fault clear')).toBe(
    lines('Nothing has changed.', 'Still paused: broker 2. To resume: kafka-lab fault resume 2'),
  );
});

test('many partitions are counted, the worst first', async () => {
  const { piped, show } = await cluster({
    topic: '--partitions 300 --replication-factor 2 --config min.insync.replicas=2',
  });
  await piped('broker stop 1');
  const rows = (await show('broker stop 2')).trimEnd().split('\n');
  expect(rows.map((row) => row.replace(/\d+/g, 'N').replace(/, such as.*|(?<=: orders-N),.*/, ''))).toEqual([
    'Broker N has stopped. Connect to localhost:N.',
    'Without a leader: N partitions',
    'Refusing writes with acks=all: N partitions',
    'Leader N -> N: orders-N',
    'Under-replicated: N of N partitions.',
    'orders-N:',
    '    broker N  stopped',
    '    broker N  stopped',
    'List the partitions: kafka-lab status --all',
  ]);
});

test("the report and status count as many under-replicated partitions as Kafka's tool lists", async () => {
  const topic = '--replica-assignment 1:2:3,2:3:1,3:1:2,1:3:2';
  const { piped, show, data, write } = await cluster({ init: '--profile 2.8-zk --brokers 4', topic });
  write('plan.json', JSON.stringify({ version: 1, partitions: [{ topic: 'moved', partition: 0, replicas: [3, 4] }] }));
  await piped(
    `kafka-topics ${server} --create --topic single --replica-assignment 1,1,1`,
    `kafka-topics ${server} --create --topic moved --replica-assignment 3`,
    'produce moved a',
    'fault slow-follower 4',
    `kafka-reassign-partitions ${server} --execute --reassignment-json-file plan.json`,
  );
  expect(await show('broker stop 1')).toContain('Under-replicated: 4 of 8 partitions.');
  expect((await data('kafka-lab status')).problems.underReplicated).toBe(4);
  const listed = await show(`kafka-topics ${server} --describe --under-replicated-partitions`);
  expect(listed.match(/Partition:/g)).toHaveLength(4);
});

describe('the leaders', () => {
  const topic = '--replica-assignment 1:2:3,2:3:1,3:1:2,2:1:3,2:1:3';

  test('are listed, and the drawing shows a partition with a new leader and with records', async () => {
    const { piped, show } = await cluster({ topic });
    await piped('produce orders other --partition 0', 'produce orders paid --partition 4');
    expect(await show('broker stop 2')).toBe(
      lines(
        'Broker 2 has stopped. Connect to localhost:9092 or localhost:9094.',
        'Leader 2 -> 1: orders-3, orders-4.',
        'Leader 2 -> 3: orders-1.',
        'Under-replicated: 5 of 5 partitions.',
        'orders-4:',
        '  Broker 1 was the first of the replicas 2,1,3 that was online and in the ISR.',
        '    broker 2  stopped  [paid]',
        '    broker 1  leader   [paid]',
        '    broker 3  in sync  [paid]',
      ),
    );
  });

  test('are counted if the list does not fit', async () => {
    const { show } = await cluster({ init: '--brokers 12', topic: '--partitions 300 --replication-factor 3' });
    expect(await show('broker stop 1 2')).toMatch(/^With a new leader: 50 partitions, such as orders-\d+\.$/m);
  });

  test.each(['4.3-kraft', '2.8-zk'])('return on %s at the told time, or with the offered command', async (profile) => {
    const { piped, show, data } = await cluster({ init: `--profile ${profile}`, topic });
    const displaced = async () => (await data('kafka-lab status')).problems.notPreferred;
    await piped('broker stop 2', 'clock advance 1m');
    const [, seconds, command] = /takes over 3 partitions in (\S+) s\. To do it now:\n(.*)/s.exec(
      await show('broker start 2'),
    )!;
    await piped(command.replace('\\\n', '').trim());
    expect(await displaced()).toBe(0);
    await piped('undo', `clock advance ${1000 * Number(seconds) - 100}ms`);
    expect(await displaced()).toBe(3);
    await piped('clock advance 100ms');
    expect(await displaced()).toBe(0);
  });

  test.each([
    '--broker-config auto.leader.rebalance.enable=false',
    '--profile 2.8-zk --broker-config leader.imbalance.per.broker.percentage=100',
  ])('get no time of return with %s', async (init) => {
    const { piped, show } = await cluster({ init });
    await piped('broker stop 1');
    expect(await show('broker start 1')).toContain('The preferred leader does not lead orders-0 yet. To elect it:');
  });
});

test.each(['4.3-kraft', '2.8-zk'])('a restart on %s tells the outage that has passed', async (profile) => {
  const { piped, show } = await cluster({ init: `--profile ${profile}` });
  expect(await show('broker restart 2')).toMatch(/^Meanwhile under-replicated for \S+ s: orders-0\.$/m);
  await piped(
    `kafka-topics ${server} --create --topic solo --replica-assignment 2`,
    `kafka-topics ${server} --create --topic strict --replica-assignment 1:2:3,3:2:1 --config min.insync.replicas=3`,
  );
  const report = await show('broker restart 2');
  expect(report.match(/^Meanwhile.*/gm)!.map((row) => row.replace(/\S+ s:/, 'N s:'))).toEqual([
    'Meanwhile offline for N s: solo-0.',
    'Meanwhile refusing acks=all for N s: 2 partitions, such as strict-0.',
  ]);
  expect(await show('broker stop 2')).not.toContain('Meanwhile');
  expect(await show('broker start 2')).not.toContain('Meanwhile');
});

test('a restart that has not brought the broker back says so', async () => {
  const { piped, type } = await cluster();
  await piped('controller stop 101 102');
  expect((await type('broker restart 1 2 3')).err).toContain('Broker 1 has restarted, but has not joined the cluster.');
});

test('a partition is offline also while a broker that is down stays its leader', async () => {
  const alone = await cluster({ init: '--profile 2.8-zk --brokers 3', topic: '--replica-assignment 1' });
  await alone.piped('broker stop 2 3');
  expect(await alone.show('broker restart 1')).toContain('Meanwhile offline for 1.5 s: orders-0.');
  const { piped, show } = await cluster();
  await piped('fault pause 1 --after 1s', 'fault resume 1 --after 6s');
  expect(await show('clock advance 1m')).toContain(
    'Broker 1 was paused for a while.\nMeanwhile offline for 5.0 s: orders-0.',
  );
  await piped('broker kill 1 --after 1s');
  expect(await show('clock advance 1m')).toContain('Meanwhile offline for 9.0 s: orders-0.');
  await piped('broker kill 2');
  expect(await show('clock advance 1m')).not.toContain('Meanwhile');
});

test('docker gets the report once, also if it runs another command', async () => {
  const { succeed, write } = terminalFolder();
  const report = async (line) => (await succeed(line, { variables: { KAFKA_LAB_REPORT: 'always' } })).err;
  write('compose.yml', "services: {kafka: {image: 'apache/kafka:4.3.1', container_name: kafka, ports: ['9092:9092']}}");
  await succeed('kafka-lab init --seed 7 --compose compose.yml');
  expect(await report('docker stop kafka')).toMatch(/^kafka-lab: Broker 1 has stopped/);
  expect((await report('docker compose up -d')).match(/is running again/g)).toHaveLength(1);
  expect(await report('docker ps')).toBe('');
});

describe("one of Kafka's tools", () => {
  const alter = (setting) => `kafka-configs ${server} --alter --topic orders --add-config ${setting}`;

  test('gets no report if its text says all', async () => {
    const { piped, type } = await cluster();
    await piped('produce orders paid', 'broker stop 2');
    for (const line of [
      `kafka-topics ${server} --create --topic new --replica-assignment 1 --config max.message.bytes=1`,
      `kafka-topics ${server} --alter --topic new --partitions 2`,
      `kafka-topics ${server} --describe`,
      `kafka-console-producer ${server} --topic orders`,
      alter('retention.ms=86400000'),
      alter('min.insync.replicas=2'),
    ])
      expect(await type(line, { input: 'shipped\n' }), line).toMatchObject({ exitCode: 0, hints: [] });
  });

  test('is followed by the writes that a setting stops or allows', async () => {
    const { piped, type } = await cluster();
    await piped('broker stop 2');
    expect((await type(alter('min.insync.replicas=3'))).err).toBe(
      lines(
        'kafka-lab: orders-0: 2 of 3 replicas are in sync.',
        '  Writes with acks=all fail: they need 3. Consumers get nothing new.',
        '    broker 1  leader',
        '    broker 2  stopped',
        '    broker 3  in sync',
      ),
    );
    expect((await type(alter('min.insync.replicas=2'))).err).toContain('Writes with acks=all work again.');
    expect((await type(alter('max.message.bytes=10'))).err).toContain('kafka-lab: Refusing all writes');
  });

  test('is followed by the time at which a shorter retention deletes records', async () => {
    const { piped, type, show } = await cluster();
    await piped('produce orders paid', 'clock advance 1m');
    const [, seconds] = /In (\S+) s, retention begins .* of orders-0/.exec(
      (await type(alter('retention.ms=1000'))).err,
    )!;
    expect(await show(`clock advance ${Number(seconds) - 1}s`)).toContain('Nothing else has changed');
    expect(await show('clock advance 1s')).toMatch(/^orders-0: .*delete/m);
  });

  test('reports at its end what has happened while it ran', async () => {
    const { piped, type } = await cluster();
    await piped('broker kill 1 --after 2s');
    const { err } = await type(`kafka-console-consumer ${server} --topic orders --partition 0 --timeout-ms 20000`);
    expect(err).toMatch(/0 messages\n.*kafka-lab: Broker 1 has crashed.*kafka-lab: orders-0: broker 2 leads now/s);
  });
});

describe('KAFKA_LAB_REPORT', () => {
  const set = (value, more = {}) => ({ variables: { KAFKA_LAB_REPORT: value }, ...more });
  const noTerminal = { isTerminal: false, shownColumns: undefined };

  test('always gives a pipe and a narrow terminal the report of a terminal with 80 columns', async () => {
    const { piped, type } = await cluster();
    const reports = [];
    for (const options of [{}, set('always', noTerminal), set('always', { shownColumns: 40 })]) {
      const { out, err } = await type('broker stop 1', options);
      reports.push({ out, err });
      await piped('undo');
    }
    expect(reports[0]).toEqual({ out: '', err: expect.stringContaining('broker 2 leads now') });
    expect(reports).toEqual([reports[0], reports[0], reports[0]]);
  });

  test('never leaves the hints', async () => {
    const { piped, type } = await cluster();
    expect((await type(beforeLoss[0], set('never'))).err).toBe('');
    await piped(...beforeLoss.slice(1));
    expect((await type(election, set('never', { shownColumns: undefined }))).err).toBe(
      'kafka-lab: 2 acknowledged records of orders-0 are lost. Take it back: kafka-lab undo\n',
    );
  });

  test('names a wrong value', async () => {
    const { type } = await cluster();
    expect(await type('broker stop 1', set('1', noTerminal))).toMatchObject({
      exitCode: 0,
      err: "KAFKA_LAB_REPORT must be always or never, not '1'. It is ignored.\n",
    });
  });

  test('always reaches neither a lab nor its samples', async () => {
    const { piped, type, write } = await cluster();
    write('own.md', '# Own', '', '```console', '$ kafka-lab init --seed 7 --quiet', '$ kafka-lab broker stop 1', '```');
    expect(await type('lab run own.md --yes', set('always', noTerminal))).toMatchObject({ exitCode: 0, err: '' });
    await piped('lab start 2');
    expect((await type('broker stop 1', set('always'))).err).toBe('');
  });
});

test('a window of ten rows keeps the command and the first line of its report', async () => {
  const { piped, show } = await cluster({ init: '--brokers 5', topic: '--partitions 60 --replication-factor 3' });
  useWindow(10);
  await piped('produce orders paid');
  for (const line of ['broker stop 1', 'broker stop 2 3', 'broker start --all'])
    expect((await show(line)).trimEnd().split('\n').length).toBeLessThanOrEqual(8);
});

describe('a loss', () => {
  test("follows Kafka's text, with the new leader, and only once", async () => {
    const { piped, type, show } = await cluster();
    await piped(...beforeLoss);
    const { out, hints, exitCode } = await type(election, { shownColumns: undefined });
    expect([exitCode, out]).toEqual([0, 'Successfully completed leader election (UNCLEAN) for partitions orders-0\n']);
    expect(hints.slice(0, 2)).toEqual([
      'kafka-lab: 2 acknowledged records of orders-0 are lost.',
      'kafka-lab: orders-0: broker 3 leads now. 1 of 3 replicas is in sync.',
    ]);
    expect(await show('broker start 1')).not.toContain('lost');
    expect(await show('undo 2')).toContain('No longer lost: 2 records of orders-0.');
  });

  test('is the first line of a report, and the drawing has the records', async () => {
    const { piped, show } = await cluster({
      init: '--profile 2.8-zk',
      topic: '--replica-assignment 1:2:3 --config unclean.leader.election.enable=true',
    });
    await piped(...beforeLoss.slice(0, -1));
    const report = await show('broker start 3');
    expect(report).toMatch(/^2 acknowledged records of orders-0 are lost. Take it back: kafka-lab undo\n/);
    expect(report).toMatch(/^ {4}lost +~~\[paid\]~~ ~~\[shipped\]~~$/m);
  });

  test('is told although the same election brings back more records', async () => {
    const { piped, show } = await cluster({
      init: '--profile 2.8-zk',
      topic: '--replica-assignment 1:2 --config unclean.leader.election.enable=true',
    });
    await piped('broker stop 2', 'produce orders a b c', 'broker stop 1', 'broker start 2', 'produce orders d');
    await piped('broker stop 2');
    expect(await show('broker start 1')).toMatch(/^1 acknowledged record of orders-0 is lost/);
  });

  test('is told by a command whose output goes into a file', async () => {
    const { piped, type } = await cluster({ topic: '--replica-assignment 1' });
    await piped('produce orders paid', 'broker stop 1');
    const { out, err, exitCode } = await type('fault lose-disk 1', { showsOutput: false, shownColumns: undefined });
    expect([exitCode, out]).toEqual([0, '']);
    expect(err).toMatch(/^1 acknowledged record of orders-0 is lost. Take it back: kafka-lab undo\n/);
  });
});

describe('the offered wait', () => {
  const behind = ['fault slow-follower 3', 'produce orders a b --acks 1'];

  test.each([
    ['1:2:3', false],
    ['1:3:2', true],
  ])('gets a warning only if it loses records: replicas %s', async (replicas, loses) => {
    const { piped, show } = await cluster({ topic: `--replica-assignment ${replicas}` });
    await piped(...behind);
    const report = await show('broker kill 1');
    expect(report.match(/^Careful.*?\./gm) ?? []).toEqual(
      loses ? ['Careful, waiting loses 2 acknowledged records of orders-0.'] : [],
    );
    const later = await show('clock advance 1m');
    expect(later.includes('2 acknowledged records of orders-0 are lost')).toBe(loses);
  });

  test('is not checked in a cluster that is too large for a trial', async () => {
    const { piped, show } = await cluster();
    await piped(`kafka-topics ${server} --create --topic big --partitions 5000 --replication-factor 1`, ...behind);
    expect(await show('broker kill 1')).toContain('Not checked: whether that command loses acknowledged records.');
  });
});

test('a pipe, KAFKA_LAB_NO_HINTS, a refused command and a lab get no report', async () => {
  const { show, type, piped } = await cluster();
  expect(await type('broker stop 1', { isTerminal: false })).toMatchObject({ out: '', err: '', exitCode: 0 });
  expect(await show('broker start 1', { variables: { KAFKA_LAB_NO_HINTS: '1' } })).toBe('');
  expect(await type('broker stop 9')).toMatchObject({ out: '', err: expect.stringMatching(/^.*\n$/), exitCode: 1 });
  await piped('lab start 2');
  expect(await show('broker stop 1')).toBe('');
});

describe('replication show on a terminal', () => {
  test('marks the high watermark, and adds offsets and epochs', async () => {
    const { piped, show } = await cluster();
    await piped('produce orders paid', 'broker stop 1', 'fault slow-follower 3', 'produce orders late --acks 1');
    expect(await show('replication show orders')).toBe(
      lines(
        'orders-0: leader 2, leader epoch 1, ISR 2,3',
        '    offset                   0        1',
        '    broker 1  stopped        [paid] |',
        '    broker 2  leader         [paid] | [late]',
        '    broker 3  in sync, slow  [paid] |',
        '    | is the high watermark. Consumers read only up to it.',
        '',
        '              LEO  HW  leader knows  leader epochs',
        '    broker 1  1    1   -             0 from offset 0',
        '    broker 2  2    1   -             0 from offset 0, 1 from offset 1',
        '    broker 3  1    1   LEO 1         0 from offset 0',
        'LEO is the log end offset, and HW the high watermark.',
      ),
    );
  });

  test('keeps its rows with a long log, and with long, binary and Korean values', async () => {
    const { piped, show, succeed } = await cluster();
    await piped(`produce orders ${Array.from({ length: 40 }, (_, at) => at).join(' ')}`);
    await succeed(['kafka-lab', 'produce', 'orders', '아주긴한글값입니다아주긴', 'a\u001b[2J\n', '\ufffd\ufffd']);
    const text = await show('replication show orders-0');
    expect(text).toMatch(/broker 2 {2}in sync {2}\(offsets 0-\d+\) .*\[아주긴한글값…\] \[a\\x1b\[2J\\n\] \[6 B\]\n/);
    expect(text.split('\n').filter((row) => displayWidth(row) > 80)).toEqual([]);
  });

  test('draws the partitions of a topic that have records first, and JSON has all', async () => {
    const { piped, show, data } = await cluster({ topic: '--partitions 5 --replication-factor 2' });
    await piped('produce orders paid --partition 4');
    useWindow(24);
    expect(await show('replication show orders')).toMatch(
      /^orders-4: .*Not shown: 2 partitions. See one: .* orders-2\n$/s,
    );
    const { partitions } = await data('kafka-lab replication show orders');
    expect(partitions.at(-1)).toEqual(await data('kafka-lab replication show orders-4'));
  });
});

test('a Korean sentence keeps the case of the name at its start', async () => {
  const { piped, show } = await cluster();
  await piped(...beforeLoss, election);
  expect(await show('undo', { language: 'ko' })).toMatch(/^orders-0에서 유실됐던/m);
});

test('a shutdown is reported as waiting only while it waits', async () => {
  const { piped, show } = await cluster();
  await piped('controller stop 101 102');
  expect(await show('broker stop 1 --no-wait')).toContain('Still shutting down: broker 1.');
  const zooKeeper = await cluster({ init: '--profile 2.8-zk' });
  await zooKeeper.piped('fault pause 1');
  const report = await zooKeeper.show('broker stop 2');
  expect(report).toContain('Broker 2 has stopped.');
  expect(report).not.toContain('waits for the controller');
});

test('a second command with --after is counted among the pending ones', async () => {
  const { show } = await cluster();
  await show('broker kill 1 --after 1s');
  expect(await show('broker start 1 --after 1m')).toContain('kafka-lab broker kill 1 --after 1s, and 1 more\n');
});

describe('a report never compares two clusters, although they have the same seed', () => {
  test('after import', async () => {
    const { piped, type } = await cluster();
    await piped('broker restart 2', 'broker stop 3', 'export other.klab', 'reset --yes', 'broker stop 1');
    expect((await type('import other.klab --force')).err).toBe('');
  });

  test('if a link was opened while a tool ran', async () => {
    const { piped, type, succeed } = await cluster();
    await piped('broker restart 2', 'broker stop 1');
    const link = (await succeed('kafka-lab share', { isTerminal: false })).out.trim();
    await piped('undo 2');
    const openAndInterrupt = async (ms) => (ms > 0 ? piped(`open --yes ${link}`).then(() => 130) : undefined);
    const { err } = await type(`kafka-console-consumer ${server} --topic orders`, { sleep: openAndInterrupt });
    expect(err).toMatch(/Processed a total of 0 messages\n$/);
  });
});

describe('the reason of a change', () => {
  const reasonsIn = (report) => report.match(/^ {2}[A-Z].*/gm) ?? [];

  test('is not given for a stopped follower, and not after an undo', async () => {
    const { show } = await cluster();
    expect(reasonsIn(await show('broker stop 2'))).toEqual([]);
    await show('broker stop 1');
    expect(reasonsIn(await show('undo'))).toEqual([]);
  });

  test('names the timeout below the session, and a replica that was passed over below the election', async () => {
    const { piped, show } = await cluster({ topic: '--replica-assignment 1:3:2' });
    await piped('fault slow-follower 3', 'produce orders a --acks 1', 'clock advance 1m', 'broker kill 1');
    expect(await show('clock advance 10s')).toContain(
      lines(
        'The session of broker 1 has ended.',
        '  No heartbeat had come from broker 1 for 9 s (broker.session.timeout.ms).',
        'orders-0: broker 2 leads now. 1 of 3 replicas is in sync.',
        '  Broker 2 was the first of the replicas 1,3,2 that was online and in the ISR.',
        '  Broker 3 came before it, but was not in the ISR.',
      ),
    );
  });

  test('is shared by equal partitions, and many have one example', async () => {
    for (const topic of ['--replica-assignment 1:2:3,1:2:3', '--partitions 300 --replication-factor 3']) {
      const { show } = await cluster({ topic });
      expect(reasonsIn(await show('broker stop 1'))).toEqual([
        expect.stringContaining('was the first of the replicas'),
      ]);
    }
  });

  test('is in events and explain, also for a partition whose record shares it, and after a redo', async () => {
    const { piped, show, data } = await cluster({ topic: '--replica-assignment 1:3:2,1:3:2' });
    await piped('broker stop 1', 'undo', 'redo');
    const sentence = 'Broker 3 was the first of the replicas 1,3,2 that was online and in the ISR.';
    expect(await show('explain orders-1')).toContain(`Why broker 3 is the leader\n    ${sentence}`);
    expect((await show('events')).split(sentence)).toHaveLength(2);
    expect((await data('kafka-lab events orders-1')).at(-1)).toMatchObject({
      reason: `${sentence} Broker 1 had shut down.`,
      reasons: [{ kind: 'first-in-isr', leader: 3, replicas: [1, 3, 2], passedOver: [] }, { kind: 'stopped' }],
    });
  });

  test.each([
    ['4.3-kraft', 'clock advance 1m', 'It waits only for the ISR, and broker 3 had left the ISR.'],
    ['4.3-kraft', 'fault clear', 'It had waited until a fetch showed that broker 3 had the records.'],
    ['2.8-zk', 'produce orders b', 'Broker 3 had left the ISR, but this release moves it only with a write.'],
  ])('of the high watermark on %s after %s', async (profile, line, sentence) => {
    const { piped, show } = await cluster({ init: `--profile ${profile}` });
    await piped('fault slow-follower 3', 'produce orders a --acks 1');
    if (profile === '2.8-zk') expect(await show('clock advance 1m')).not.toContain('has moved to');
    expect(await show(line)).toMatch(new RegExp(`the high watermark has moved to offset \\d.\n  ${sentence}`));
  });
});
