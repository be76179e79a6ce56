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
const unknownFacts = (words) => json(`rehearse ${words}`).unknowns.map(({ fact }) => fact);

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

/** Replaces the cluster by a copy that has the facts for a verdict. */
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
    expect(json('rehearse lose 1')).toMatchObject({ verdict: 'not safe', partitions: [{ isrSize: 2, minIsr: 3 }] });
    expect(json('rehearse lose 3').verdict).toBe('safe');
    expect(json('rehearse restart').verdict).toBe('not safe');
    savePlan({ replicas: [2, 3] });
    expect(json('rehearse reassign plan.json').partitions[0].isBelowMinIsr).toBe(true);
    lab('broker stop 1');
    expect(lab('status').stdout).toContain('under min ISR: 2 < 3');
  });

  test('is found by a test write', () => {
    simulate('--profile 3.9-kraft');
    alter('--broker 2', 'message.max.bytes=10');
    expect(json('rehearse lose 1').risks).toEqual([
      'As the leader of a-0, broker 2 refuses a write with acks=all: MESSAGE_TOO_LARGE',
    ]);
  });

  test('counts if a preferred election can make that broker the leader', () => {
    simulate('--profile 3.9-kraft', 'broker stop 1', 'broker start 1');
    alter('--broker 1', 'min.insync.replicas=3');
    expect(json('rehearse restart 3').verdict).toBe('not safe');
  });

  test("leaves it open whether a topic's line has the topic's own value", () => {
    simulate('--profile 3.9-zk --broker-config min.insync.replicas=2');
    alter('--broker 3', 'min.insync.replicas=1');
    copyWithAllFacts();
    expect(lab('rehearse lose 1').stdout).toMatch(/^Verdict: unknown.*--entity-type topics/s);
  });
});

describe('a forgotten throttle', () => {
  test.each([
    ['--broker 2', 'follower', '0:2'],
    ['--broker 1', 'leader', '*'],
    ['--broker-defaults', 'follower', '*'],
  ])('of %s as a %s makes a restart unsafe', (brokers, side, replicas) => {
    simulate('--profile 3.9-kraft');
    alter(brokers, `${side}.replication.throttled.rate=50`);
    expect(json('rehearse restart').verdict).toBe('safe');
    alter('--topic a', `${side}.replication.throttled.replicas=${replicas}`);
    copyWithAllFacts();
    expect(json('rehearse restart').risks).toEqual([expect.stringContaining('throttle of 50 bytes per second')]);
    expect(json('rehearse lose 1').verdict).toBe('safe');
  });

  test('slows a plan that sets no throttle', () => {
    simulate('--brokers 4');
    alter('--broker 4', 'follower.replication.throttled.rate=50');
    alter('--topic a', 'follower.replication.throttled.replicas=*');
    savePlan({ replicas: [1, 2, 4] });
    expect(json('rehearse reassign plan.json').verdict).toBe('not safe');
    expect(json('rehearse reassign plan.json --throttle 1000000').verdict).toBe('safe');
  });

  test("is unknown without the brokers' settings", () => {
    copyOf(topic('Leader: 4 Replicas: 4,5 Isr: 4,5', 'leader.replication.throttled.replicas=*'));
    expect(unknownFacts('restart')).toContain('throttles');
  });
});

describe('a lagging voter', () => {
  const withVoter3 = (fetchedAgoMs, caughtUpAgoMs) => () =>
    [
      'NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status',
      '1 900 0 0 ms ago 0 ms ago Leader',
      '2 900 0 400 ms ago 900 ms ago Follower',
      `3 894 6 ${fetchedAgoMs} ms ago ${caughtUpAgoMs} ms ago Follower`,
    ].join('\n');

  test.each([
    [10, 3_600_000],
    [3000, 3000],
    [60_000, 60_000],
  ])('that fetched %i ms ago and was caught up %i ms ago does not count as healthy', (...times) => {
    simulate('--combined');
    copyWithAllFacts(withVoter3(...times));
    expect([unknownFacts('lose 1'), unknownFacts('restart')]).toEqual([['quorumLag'], ['quorumLag']]);
    // Broker 3 may be cut off from the controller, and writes with acks=all may already wait for it.
    expect(unknownFacts('lose 3')).toEqual(['quorumLag']);
  });

  test('does not matter if the other controllers are a majority', () => {
    simulate('--profile 4.3-kraft', 'clock advance 1s', 'controller kill 103', 'clock advance 3s');
    copyWithAllFacts();
    expect(json('status').copy.quorumLag).toEqual([103]);
    expect(json('rehearse lose 1').verdict).toBe('safe');
  });

  test.each([
    ['0', []],
    ['3600000', ['quorum']],
    ['-1', ['quorum']],
  ])('shows in --status, with MaxFollowerLagTimeMs %s', (ms, unknowns) => {
    simulate('--combined');
    copyWithAllFacts((text) => text.replace(/(?<=LagTimeMs: +)\d+/, ms), '--status');
    expect(unknownFacts('lose 1')).toEqual(unknowns);
  });

  test.each(['--combined', '--controllers 3'])('cannot be ruled out without the quorum, with %s', (options) => {
    simulate(options);
    copyWithAllFacts(() => '');
    savePlan({ replicas: [3, 2, 1] });
    for (const words of ['lose 1', 'restart', 'reassign plan.json']) expect(unknownFacts(words)).toEqual(['quorum']);
  });
});

describe('a simulated cluster', () => {
  test.each([
    ['--combined', 'broker kill 3', 'loses the KRaft quorum when it restarts: 1, 2. Start broker 3 first'],
    ['--profile 3.9-zk', 'fault slow-follower 2', 'the fault slow-follower keeps broker 2 from fetching'],
    ['--profile 4.1-kraft', 'fault cut 2 clients', 'cannot reach broker 2: the link is cut'],
    ['--profile 2.8-zk', 'broker kill 2', 'Writes with acks=all already fail or wait in 1 partition: a-0'],
  ])('with %s, no restart is safe after %s', (options, fault, reason) => {
    simulate(options, fault);
    const { stdout, exitCode } = lab('rehearse restart');
    expect(stdout).toMatch(/^Verdict: not safe\n/);
    expect(stdout).toContain(reason);
    expect([exitCode, lab('rehearse restart --no-require-safe').exitCode]).toEqual([1, 0]);
  });
});

describe('a copy with all facts', () => {
  test.each(['--profile 3.9-kraft', '--combined'])('is safe with %s', (options) => {
    simulate(options);
    copyWithAllFacts();
    expect(lab('rehearse restart --safe-order')).toMatchObject({
      stdout: expect.stringMatching(/^A safe order: .*\nVerdict: safe\n/),
      exitCode: 0,
    });
    expect(json('rehearse lose 2').verdict).toBe('safe');
    expect(json('status').copy.facts.release).toBe('read');
  });

  test('knows that a dead voter must start first', () => {
    simulate('--combined', 'broker stop 3');
    copyWithAllFacts();
    expect(json('rehearse restart')).toMatchObject({ verdict: 'not safe', startFirst: [3] });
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
    expect(json('rehearse lose 2')).toMatchObject({ verdict: 'not safe', belowMinIsr: 1 });
  });

  test('gives a topic without its first line a new id, also with the seed of the original', () => {
    simulate('--profile 3.9-zk');
    const text = sandbox.run(`kafka-topics ${server} --describe`).stdout;
    expect(copyOf(text, 'Topic: b Partition: 0 Leader: 1 Replicas: 1 Isr: 1').exitCode).toBe(0);
    expect(json('status').copy.facts.topics).toBe('missing');
  });

  test.each([
    ['0.1.0', "DELETE FROM meta WHERE name = 'knowledge'"],
    ['2.0.0', "UPDATE meta SET value = json_remove(value, '$.format') WHERE name = 'knowledge'"],
  ])('is not safe if %s made it', (_, likeThatRelease) => {
    simulate('--profile 3.9-kraft');
    copyWithAllFacts();
    expect(json('rehearse restart').verdict).toBe('safe');
    const db = new Database(sandbox.file);
    db.exec(likeThatRelease);
    db.close();
    expect(json('rehearse restart')).toMatchObject({ verdict: 'unknown', unknowns: [{ fact: 'earlierRelease' }] });
  });
});

describe('a lab in the folder of a copy', () => {
  test('gets no "safe", and meets no requirement', () => {
    copyOf(healthy);
    lab('lab start 1');
    sandbox.run(`kafka-topics ${server} --create --topic a --replica-assignment 1:2:3`);
    savePlan({ replicas: [3, 2, 1] });
    const refusal = { stdout: expect.stringContaining('kafka-lab lab quit'), exitCode: 1 };
    for (const words of [
      'rehearse lose 1',
      'rehearse restart',
      'rehearse reassign plan.json',
      'tolerance a --require 0',
    ])
      expect(lab(words), words).toMatchObject(refusal);
  });

  test('gets "safe" if the hidden cluster is no copy, or if the lab has made a copy of its own', () => {
    simulate('--profile 4.3-kraft');
    lab('lab start 1');
    expect(json('rehearse restart').verdict).toBe('safe');
    lab('lab quit');
    copyOf(healthy);
    lab('lab start 32');
    copyWithAllFacts();
    expect(json('rehearse lose 1').verdict).toBe('safe');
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
    expect(unknownFacts('lose 4 5')).toEqual(['topics', 'brokers', 'settings', 'minIsr', 'quorum', 'controllerRoles']);
    expect(lab('rehearse lose 4 5')).toMatchObject({
      stdout: expect.stringContaining('  kafka-configs --describe --all --entity-type brokers\n'),
      exitCode: 1,
    });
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
    copyOf('Topic: a Partition: 0 Leader: 4 Replicas: 4,5,6 Isr: 4,5');
    expect(lab('rehearse restart --safe-order').stdout).toContain('Verdict: unknown\n- The source is filtered');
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

  test('judges plans', () => {
    copyOf(healthy);
    savePlan({ replicas: [5] });
    expect(lab('rehearse reassign plan.json').stdout).toMatch(
      /^Verdict: not safe.*fewer replicas than before: 3 -> 1/s,
    );
    savePlan({ replicas: [7, 5, 6] });
    expect(lab('rehearse reassign plan.json').stderr).toMatch(/without replicas.*kafka-lab broker add/);
    savePlan({ replicas: [5, 6, 4], log_dirs: ['any', '/data/typo', 'any'] });
    expect(lab('rehearse reassign plan.json')).toMatchObject({
      stdout: expect.stringContaining('not checked)\n- The reassignment starts. Only the log directory is wrong'),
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
