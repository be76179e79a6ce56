import { describe, expect, test } from 'vitest';
import { displayWidth } from '../../../../src/base/text/columns';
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
      variables: { NO_COLOR: '1', ...variables },
      ...more,
    });
  const show = async (line, options = {}) => {
    const { out, err, exitCode } = await type(line, options);
    expect(exitCode, err).toBe(0);
    return out;
  };
  return { ...folder, piped, type, show };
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

test('a command that changes nothing says what it has left in place', async () => {
  const { piped, show } = await cluster();
  await piped('fault pause 2', 'clock advance 1m');
  expect(await show('fault clear')).toBe(
    lines('Nothing has changed.', 'Still frozen: broker 2. To resume: kafka-lab fault resume 2'),
  );
});

test('many partitions are counted, the worst first', async () => {
  const { piped, show } = await cluster({
    topic: '--partitions 300 --replication-factor 2 --config min.insync.replicas=2',
  });
  await piped('broker stop 1');
  const rows = (await show('broker stop 2')).trimEnd().split('\n');
  expect(rows.map((row) => row.replace(/\d+/g, 'N').replace(/, such as.*/, ''))).toEqual([
    'Broker N has stopped. Connect to localhost:N.',
    'Without a leader: N partitions',
    'Refusing writes with acks=all: N partitions',
    'With a new leader: N partitions',
    'Under-replicated: N of N partitions.',
    'List the partitions: kafka-lab status --all',
  ]);
});

describe('a loss', () => {
  test("follows Kafka's text as a hint, and only once", async () => {
    const { piped, type, show } = await cluster();
    await piped(...beforeLoss);
    const { out, hints, exitCode } = await type(election, { shownColumns: undefined });
    expect([exitCode, out]).toEqual([0, 'Successfully completed leader election (UNCLEAN) for partitions orders-0\n']);
    expect(hints).toEqual(['kafka-lab: 2 acknowledged records of orders-0 are lost. Take it back: kafka-lab undo']);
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
    const { out, hints, exitCode } = await type('fault lose-disk 1', { showsOutput: false, shownColumns: undefined });
    expect([exitCode, out]).toEqual([0, '']);
    expect(hints).toEqual(['kafka-lab: 1 acknowledged record of orders-0 is lost. Take it back: kafka-lab undo']);
  });
});

test('a pipe, KAFKA_LAB_NO_HINTS, a refused command and a lab get no report', async () => {
  const { show, type, piped } = await cluster();
  expect(await type('broker stop 1', { isTerminal: false })).toMatchObject({ out: '', err: '', exitCode: 0 });
  expect(await show('broker start 1', { variables: { KAFKA_LAB_NO_HINTS: '1' } })).toBe('');
  expect(await type('broker stop 9')).toMatchObject({ out: '', exitCode: 1 });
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
