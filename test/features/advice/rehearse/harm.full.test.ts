import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import Database from 'better-sqlite3';
import { afterEach, describe, expect, test } from 'vitest';
import { canMountDisks, Sandbox } from '../../../process/sandbox';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());
const server = '--bootstrap-server localhost:9092';

const lab = (words) => sandbox.run(`kafka-lab ${words}`);
const json = (words) => JSON.parse(lab(`${words} --format json`).stdout).data;
const exitCodeOf = (words) => lab(`rehearse ${words}`).exitCode;
const [harm, noHarm, noHarmOnImport] = [1, 0, 3];

function save(name, text) {
  mkdirSync(sandbox.folder, { recursive: true });
  writeFileSync(join(sandbox.folder, name), text);
}

function copyOf(...lines) {
  save('saved.txt', lines.join('\n'));
  return lab('init --force --seed 7 --quiet --like saved.txt');
}

const topic = (state, configs = '') => `Topic: a PartitionCount: 1 Configs: ${configs}\nTopic: a Partition: 0 ${state}`;
const healthy = topic('Leader: 4 Replicas: 4,5,6 Isr: 4,5,6 Elr: LastKnownElr:');
const savePlan = (move) =>
  save('plan.json', JSON.stringify({ version: 1, partitions: [{ topic: 'a', partition: 0, ...move }] }));

function simulate(options, ...commands) {
  lab(`init --seed 7 ${options}`);
  sandbox.run(`kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`);
  for (const command of commands) expect(lab(command).stderr).toBe('');
}

/** Replaces the cluster by a copy that has read all facts. */
function copyWithAllFacts(editQuorum = (text) => text, quorumOption = '--replication') {
  const commands = ['kafka-topics', 'kafka-configs --all --entity-type brokers', 'kafka-log-dirs'];
  const texts = commands.map((command) => sandbox.run(`${command} ${server} --describe`).stdout);
  const isKraft = texts[1].includes('process.roles=broker');
  copyOf(
    ...texts,
    editQuorum(isKraft ? sandbox.run(`kafka-metadata-quorum ${server} describe ${quorumOption}`).stdout : ''),
  );
}

const alter = (entity, configs) =>
  expect(sandbox.run(`kafka-configs ${server} --alter ${entity} --add-config ${configs}`).exitCode).toBe(0);

describe('a setting of one broker', () => {
  test('counts when that broker becomes the leader', () => {
    simulate('--profile 3.9-zk', 'broker stop 2', 'broker start 2 --broker-config min.insync.replicas=3');
    expect(json('rehearse lose 1')).toMatchObject({ partitions: [{ isrSize: 2, minIsr: 3 }] });
    expect(exitCodeOf('lose 3')).toBe(noHarm);
    expect(exitCodeOf('restart')).toBe(harm);
    savePlan({ replicas: [2, 3] });
    expect(json('rehearse reassign plan.json').partitions[0].isBelowMinIsr).toBe(true);
    lab('broker stop 1');
    expect(lab('status').stdout).toContain('under min ISR: 2 < 3');
  });

  test('is found by a test write', () => {
    simulate('--profile 3.9-kraft');
    alter('--broker 2', 'message.max.bytes=10');
    expect(json('rehearse lose 1').risks).toEqual([
      'a-0 refused a write with acks=all when broker 2 was its leader: MESSAGE_TOO_LARGE',
    ]);
  });

  test('counts if a preferred election can make that broker the leader', () => {
    simulate('--profile 3.9-kraft', 'broker stop 1', 'broker start 1');
    alter('--broker 1', 'min.insync.replicas=3');
    expect(exitCodeOf('restart 3')).toBe(harm);
  });

  test("leaves it open whether a topic's line has the topic's own value", () => {
    simulate('--profile 3.9-zk --broker-config min.insync.replicas=2');
    alter('--broker 3', 'min.insync.replicas=1');
    copyWithAllFacts();
    expect(lab('rehearse lose 1').stdout).toContain('Assumed: min.insync.replicas');
  });
});

describe('a forgotten throttle', () => {
  test.each([
    ['--broker 2', 'follower', '0:2'],
    ['--broker 1', 'leader', '*'],
    ['--broker-defaults', 'follower', '*'],
  ])('of %s as a %s is a problem for a restart', (brokers, side, replicas) => {
    simulate('--profile 3.9-kraft');
    alter(brokers, `${side}.replication.throttled.rate=50`);
    expect(exitCodeOf('restart')).toBe(noHarm);
    alter('--topic a', `${side}.replication.throttled.replicas=${replicas}`);
    copyWithAllFacts();
    expect(json('rehearse restart').risks).toEqual([expect.stringContaining('throttle of 50 bytes per second')]);
    expect(exitCodeOf('lose 1')).toBe(noHarmOnImport);
  });

  test('slows a plan that sets no throttle', () => {
    simulate('--brokers 4');
    alter('--broker 4', 'follower.replication.throttled.rate=50');
    alter('--topic a', 'follower.replication.throttled.replicas=*');
    savePlan({ replicas: [1, 2, 4] });
    expect(exitCodeOf('reassign plan.json')).toBe(harm);
    expect(exitCodeOf('reassign plan.json --throttle 1000000')).toBe(noHarm);
  });

  test("is missing without the brokers' settings", () => {
    copyOf(topic('Leader: 4 Replicas: 4,5 Isr: 4,5', 'leader.replication.throttled.replicas=*'));
    expect(json('status').copy.facts.throttles).toBe('missing');
  });
});

describe('the quorum of a copy', () => {
  test.each([
    ['0', 'read'],
    ['3600000', 'assumed'],
    ['-1', 'assumed'],
  ])('from --status with MaxFollowerLagTimeMs %s is %s', (ms, state) => {
    simulate('--combined');
    copyWithAllFacts((text) => text.replace(/(?<=LagTimeMs: +)\d+/, ms), '--status');
    expect(json('status').copy.facts.quorum).toBe(state);
  });

  test.each(['--combined', '--controllers 3'])('is an assumption without its text, with %s', (options) => {
    simulate(options);
    copyWithAllFacts(() => '');
    expect(lab('rehearse lose 1').stdout).toContain('Assumed: which controllers run');
  });
});

describe('a simulated cluster', () => {
  test.each([
    ['--combined', 'broker kill 3', 'loses the KRaft quorum when it restarts: 1, 2. Start broker 3 first'],
    ['--profile 3.9-zk', 'fault slow-follower 2', 'the fault slow-follower keeps broker 2 from fetching'],
    ['--profile 4.1-kraft', 'fault cut 2 clients', 'cannot reach broker 2: the link is cut'],
    ['--profile 2.8-zk', 'broker kill 2', 'Writes with acks=all already fail or wait in 1 partition: a-0'],
  ])('with %s, a restart does harm after %s', (options, fault, reason) => {
    simulate(options, fault);
    const { stdout, exitCode } = lab('rehearse restart');
    expect(stdout).toMatch(/^In the simulation, /);
    expect(stdout).toContain(reason);
    expect(exitCode).toBe(harm);
  });
});

describe('a copy with all facts', () => {
  test.each(['--profile 3.9-kraft', '--combined'])('never gives the exit code 0, with %s', (options) => {
    simulate(options);
    savePlan({ replicas: [3, 2, 1] });
    const rehearsals = ['restart --safe-order', 'lose 2', 'reassign plan.json', 'lose 2 --format json'];
    for (const words of rehearsals) expect(exitCodeOf(words), words).toBe(noHarm);
    copyWithAllFacts();
    for (const words of rehearsals) expect(exitCodeOf(words), words).toBe(noHarmOnImport);
    expect(json('status').copy.facts.release).toBe('read');
  });

  test('says when it was imported, and whether commands have changed it', () => {
    simulate('--profile 3.9-kraft');
    copyWithAllFacts();
    expect(lab('rehearse lose 2').stdout).toMatch(/imported less than an hour ago, and no command has changed it/);
    const db = new Database(sandbox.file);
    db.exec("UPDATE meta SET value = CAST(value - 3 * 86400000 AS INTEGER) WHERE name = 'importedAt'");
    db.close();
    lab('produce a one');
    expect(lab('rehearse lose 2').stdout).toMatch(/imported 3 days ago, and commands have changed it/);
  });

  test('has a table of its tolerance, but meets no requirement', () => {
    simulate('--profile 3.9-kraft');
    copyWithAllFacts();
    expect(json('tolerance a').verdict).toMatch(/^In the simulation: /);
    expect(lab('tolerance a --require 0')).toEqual({
      stdout: '',
      stderr: expect.stringContaining('--require does not work on an imported cluster'),
      exitCode: 1,
    });
  });

  test('knows that a dead voter must start first', () => {
    simulate('--combined', 'broker stop 3');
    copyWithAllFacts();
    expect(json('rehearse restart')).toMatchObject({ startFirst: [3] });
  });

  test("keeps the min.insync.replicas of a topic's line if the brokers' lines were deleted", () => {
    simulate('--profile 3.9-zk --broker-config min.insync.replicas=3');
    const commands = [
      'kafka-topics',
      'kafka-configs --all --entity-type brokers',
      'kafka-configs --entity-type topics',
    ];
    const text = commands.map((command) => sandbox.run(`${command} ${server} --describe`).stdout).join('');
    copyOf(text.replaceAll(/^ {2}min\.insync.*\n/gm, ''));
    expect(json('rehearse lose 2')).toMatchObject({ belowMinIsr: 1 });
  });

  test('gives a topic without its first line a new id, also with the seed of the original', () => {
    simulate('--profile 3.9-zk');
    const text = sandbox.run(`kafka-topics ${server} --describe`).stdout;
    expect(copyOf(text, 'Topic: b Partition: 0 Leader: 1 Replicas: 1 Isr: 1').exitCode).toBe(0);
    expect(json('status').copy.facts.topics).toBe('missing');
  });

  test('is still an imported cluster if its file has no facts, as with 0.1.0', () => {
    simulate('--profile 3.9-kraft');
    copyWithAllFacts();
    const db = new Database(sandbox.file);
    db.exec("DELETE FROM meta WHERE name IN ('knowledge', 'importedAt')");
    db.close();
    expect(lab('rehearse restart')).toMatchObject({
      stdout: expect.stringMatching(/imported by an earlier release.*\nAssumed: min.insync.replicas/),
      exitCode: noHarmOnImport,
    });
  });
});

test('a rehearsal names the cluster of a parent folder', () => {
  const { stdout } = sandbox.shell(
    'kafka-lab init --quiet; kafka-lab rehearse lose 1; mkdir b; cd b; kafka-lab rehearse lose 1',
    { KAFKA_LAB_HOME: '' },
  );
  expect(stdout.match(/ran on .*/g)).toEqual([`ran on the cluster in ${join(sandbox.folder, '.kafka-lab')}`]);
});

describe('a lab in the folder of a copy', () => {
  test('lets no old guard go on', () => {
    copyOf(healthy);
    lab('lab start 1');
    sandbox.run(`kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`);
    savePlan({ replicas: [3, 2, 1] });
    const stdout = expect.stringContaining('kafka-lab lab quit');
    for (const words of ['lose 1', 'restart', 'reassign plan.json'])
      expect(lab(`rehearse ${words}`), words).toMatchObject({ stdout, exitCode: noHarmOnImport });
    expect(lab('tolerance a --require 0')).toMatchObject({ stdout, exitCode: 1 });
  });

  test('is named, and gives 0 if the hidden cluster is no copy', () => {
    simulate('--profile 4.3-kraft');
    lab('lab start 1');
    expect(lab('rehearse restart')).toMatchObject({
      stdout: expect.stringContaining('ran on the cluster of lab'),
      exitCode: noHarm,
    });
  });
});

test.each([
  ['', 'manual'],
  [' --seed 7', 'manual'],
  [' --clock live', 'live'],
])('a copy with the options "%s" has the %s clock', (options, mode) => {
  save('saved.txt', healthy);
  lab(`init --like saved.txt${options}`);
  expect(json('clock show').mode).toBe(mode);
});

describe('a copy of kafka-topics --describe alone', () => {
  test('names its gaps also with --quiet, and keeps them', () => {
    expect(copyOf(healthy)).toMatchObject({ stdout: '', stderr: expect.stringContaining('min.insync.replicas') });
    const steps = ['snapshot save s', 'broker stop 4', 'undo', 'snapshot restore s', 'reset --yes', 'export e.db'];
    for (const step of [...steps, 'import e.db --force', 'reset --yes']) {
      expect(lab(step).exitCode, step).toBe(0);
      expect(json('status').copy.facts, step).toMatchObject({
        minIsr: 'assumed',
        reassignments: 'read',
        racks: 'missing',
      });
    }
    expect(lab('rehearse lose 4').stdout).toMatch(/no command has changed it.*\nAssumed: min.insync.replicas, .* more/);
  });

  test('lists the release among the assumptions, unless the user has chosen it', () => {
    expect(copyOf(healthy).stderr).toContain('Assumed, not read: the Kafka release');
    expect(lab('init --force --quiet --like saved.txt --profile 4.1-kraft').stderr).not.toContain('release');
  });

  test('does not call the target of a reassignment dead', () => {
    copyOf(topic('Leader: 4 Replicas: 4,5 Isr: 4 Adding Replicas: 5 Removing Replicas:'));
    for (const command of ['status', 'explain a-0 --all']) {
      expect(lab(command).stdout).toContain('Broker 5 is the target of a reassignment');
      expect(lab(command).stdout).not.toContain('killed');
    }
  });

  test('accepts broker ids with ten digits', () => {
    copyOf(topic('Leader: 1700000021 Replicas: 1700000021 Isr: 1700000021'));
    expect(json('rehearse lose 1700000021').offline).toBe(1);
  });

  test('says that the text is filtered', () => {
    expect(copyOf('Topic: a Partition: 0 Leader: 4 Replicas: 4,5,6 Isr: 4,5').stderr).toContain(
      'The source is filtered',
    );
  });

  test('names an unfinished reassignment', () => {
    copyOf(
      topic('Leader: 6 Replicas: 4,6 Isr: 6 Adding Replicas: 4 Removing Replicas: 6'),
      healthy.replaceAll(' a ', ' b '),
    );
    expect(json('rehearse restart').risks[0]).toBe(
      'The reassignment of a-0 is unfinished. It must finish before broker 6 restarts.',
    );
  });

  test('does not know what an unclean election loses, and has no history', () => {
    copyOf(topic('Leader: none Replicas: 7,5 Isr: 7'), healthy.replaceAll(' a ', ' b '));
    const { waysOut, explanations } = json('explain a-0');
    expect(waysOut.map(({ leader, mayLoseRealRecords }) => [leader, mayLoseRealRecords])).toEqual([
      [7, undefined],
      [5, true],
    ]);
    expect(explanations.flatMap(({ chain }) => chain)).toEqual([]);
    expect(lab('explain a-0').stdout).not.toContain('No record is lost');
    expect(json('status').events).toEqual([]);
  });

  test('takes the last member of an empty ISR from LastKnownElr', () => {
    copyOf(topic('Leader: none Replicas: 4,5 Isr: Elr: 4 LastKnownElr: 4'));
    expect(lab('explain a-0 --all').stdout).toContain('Last in the ISR: broker 4.');
  });

  test('reports the harm of plans', () => {
    copyOf(healthy);
    savePlan({ replicas: [5] });
    expect(lab('rehearse reassign plan.json').stdout).toMatch(
      /^In the simulation, the plan left a-0 less protected.*fewer replicas than before: 3 -> 1/s,
    );
    savePlan({ replicas: [7, 5, 6] });
    expect(lab('rehearse reassign plan.json').stderr).toMatch(/without replicas.*kafka-lab broker add/);
    lab('broker stop 6');
    savePlan({ replicas: [6, 5, 4] });
    expect(lab('rehearse reassign plan.json').stderr).toMatch(/Unknown broker id 6\n$/);
    lab('broker start 6');
    savePlan({ replicas: [5, 6, 4], log_dirs: ['any', '/data/typo', 'any'] });
    expect(lab('rehearse reassign plan.json')).toMatchObject({
      stdout: expect.stringContaining(
        'there is a problem.\n- The reassignment starts. Only the log directory is wrong',
      ),
      exitCode: 1,
    });
  });
});

describe('the temporary copy of a rehearsal', () => {
  const trials = () => readdirSync(sandbox.folder).filter((name) => name.startsWith('kafka-lab-trial'));

  /** The copy has its name only for a moment, which a busy machine can miss. Then another rehearsal starts. */
  async function rehearsalWithCopy(triesLeft = 10) {
    const started = sandbox.start('kafka-lab rehearse restart', '', { TMPDIR: sandbox.folder });
    while (started.child.exitCode === null) {
      if (trials().length > 0) return started;
      await sleep(1);
    }
    return triesLeft > 1 ? rehearsalWithCopy(triesLeft - 1) : expect.unreachable('no rehearsal has made a copy');
  }

  test.each(['SIGINT', 'SIGTERM', 'SIGKILL'])('is gone after %s', async (signal) => {
    lab('init --seed 7 --brokers 20');
    sandbox.run(`kafka-topics ${server} --create --topic a --partitions 3000 --replication-factor 3`);
    const { child, answer } = await rehearsalWithCopy();
    child.kill(signal);
    expect(await answer).toMatchObject({ stdout: '', exitCode: null });
    // A process cannot react to SIGKILL, so the next rehearsal deletes what is left.
    if (signal === 'SIGKILL') await sandbox.start('kafka-lab rehearse lose 1', '', { TMPDIR: sandbox.folder }).answer;
    expect(trials()).toEqual([]);
  });

  test.runIf(canMountDisks())('names a full temporary folder', () => {
    sandbox.mountHome('size=16k');
    const environment = { KAFKA_LAB_HOME: join(sandbox.folder, 'other'), TMPDIR: sandbox.home };
    expect(sandbox.shell('kafka-lab init --quiet; kafka-lab rehearse lose 1', environment)).toMatchObject({
      stderr: `The temporary folder ${sandbox.home} is full. Free some space, or set TMPDIR to another folder\n`,
      exitCode: 1,
    });
  });
});
