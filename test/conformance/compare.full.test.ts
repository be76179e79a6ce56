import { describe, expect, test } from 'vitest';
import { everyNth } from '../long';
import { Comparison, differencesBetween } from './compare';
import { type Command, commandsOf, parseTranscript, readTranscript, recordings, type Transcript } from './transcript';

const groups = parseTranscript(
  [
    '# Apache Kafka 4.3.1 (kraft), 3 brokers',
    '$ kafka-consumer-groups.sh --bootstrap-server localhost:9092 --describe --group readers',
    '> ',
    '> GROUP           TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG             CONSUMER-ID',
    '> readers         words           0          1               1               0               -',
    '> readers         words           1          2               3               1               -',
    "! Consumer group 'readers' has no active members.",
    '= 0',
    '',
  ].join('\n'),
);

/** Compares a recording with a copy in which `command` has the fields of `other`. */
function differencesAfter(transcript: Transcript, command: Command, other: Partial<Command>) {
  const steps = transcript.steps.map((step) => (step === command ? { ...command, ...other } : step));
  return differencesBetween(transcript, { ...transcript, steps });
}

describe('compare', () => {
  const [command] = commandsOf(groups) as [Command];
  const row = command.out[3]!;

  test('accepts an equal answer', () => expect(differencesAfter(groups, command, {})).toEqual([]));

  test('finds one different number in LAG', () => {
    const out = command.out.with(3, row.replace(/1( +-)$/, '2$1'));
    expect(differencesAfter(groups, command, { out })).toMatchObject([{ stream: 'stdout' }]);
  });

  test('compares the causes of an exception only if the recording has kept them', () => {
    const err = [...command.err, 'Caused by: a.B'];
    expect(differencesAfter(groups, command, { err })).toEqual([]);
    expect(differencesAfter({ ...groups, hasCauses: true }, command, { err })).toMatchObject([{ stream: 'stderr' }]);
    expect(parseTranscript('# Apache Kafka 4.3.1 (kraft), 1 brokers\n# causes\n').hasCauses).toBe(true);
  });

  test('finds a different order of rows', () => {
    const out = command.out.with(2, row).with(3, command.out[2]!);
    expect(differencesAfter(groups, command, { out })).toMatchObject([{ stream: 'stdout' }]);
  });

  test('finds a different exit code, last line end or standard error', () => {
    expect(differencesAfter(groups, command, { exitCode: 1 })).toMatchObject([
      { stream: 'exit code', real: '0', simulator: '1' },
    ]);
    expect(differencesAfter(groups, command, { endsLine: false })).toMatchObject([{ stream: 'line end' }]);
    expect(differencesAfter(groups, command, { err: [] })).toMatchObject([{ stream: 'stderr' }]);
  });

  test('finds a warning too many or too few in the recording that repeats each command', () => {
    const { path } = recordings().find(({ profile, name }) => `${profile}/${name}` === '4.3-kraft/one-server-down')!;
    const transcript = readTranscript(path);
    const producer = commandsOf(transcript).find(({ err }) => /Producer .*Bootstrap broker/.test(err[1] ?? ''))!;
    const streamsFor = (err: readonly string[]) =>
      new Comparison(transcript, '4.3-kraft/one-server-down')
        .compare(producer, { ...producer, err })
        .map(({ stream }) => stream);
    expect([[], producer.err].map(streamsFor)).toEqual([[], []]);
    expect(streamsFor([...producer.err, ...producer.err])).toEqual(['warnings']);
    expect(streamsFor(producer.err.slice(0, 1))).toEqual(['warnings']);
  });

  test('finds one real id for which the simulator prints two different ids', () => {
    const describe = (id: string) => ({ ...command, out: [`Topic: t\tTopicId: ${id}\tPartitionCount: 1`] });
    const comparison = new Comparison(groups);
    const [one, two] = ['urTgJdSBTFSaKWKUIYKQVQ', 'WhyUZQmIRdGyaMBiAvLBiA'];
    expect(comparison.compare(describe(one), describe(two))).toEqual([]);
    expect(comparison.compare(describe(one), describe(one))).toMatchObject([{ stream: 'stdout' }]);
  });
});

/**
 * The numbers that differ between runs of a real cluster, by tool. The comparison may ignore only these numbers and
 * those in `timing`. In each pattern, «» encloses the number that the test has changed.
 */
const randomNumbers: Readonly<Record<string, RegExp>> = {
  // __consumer_offsets is placed at random, and so are the coordinators of its groups; a member's id is random.
  'kafka-consumer-groups':
    /localhost:«\d+»|localhost:\d+ +\(«\d»\)|^(?:team|new) +[\w«»-]{24} +(?:\/127|desk)|window-[\da-f«»-]{38} /,
  // chance.ts explains why the sizes of partition w-0 and of topic jobs are random.
  'kafka-log-dirs': /"words-2","size":«1(?:59|60)»|"w-0","size":«0»|"jobs-[^}]*«[01]»/,
  // An array is shown with its identity hash; a directory's id is random.
  'kafka-dump-log': /(?:CreateTime|time): ?«\d{13}»|\[B@[\da-f]*«\d+»|DirectoryId":"[\w-]*«\d+»/i,
  // Chance decides which partition gets the records without a key.
  'kafka-get-offsets': /^m:(?:«[01]»:[03]|[01]:«[03]»)$|^jobs:(?:«\d»:[05]|\d:«[05]»)$/,
  // A coordinator's id, a transaction's start time and duration, and a producer's last timestamp.
  'kafka-transactions': /^«\d+»|^[\w-]+ *\t«\d»|«\d{13}»|\t\d{13} *\t«\d+»/,
};

/** The time of a log line, and the times and attempts of a call that timed out. */
const timing = /^\[[\d :,-]*«|(?:deadlineMs=|nextAllowedTryMs=|timed out at |tries=)«|after «\d+» attempt/;

describe('every number of the recordings', () => {
  const allRecordings = recordings().map((recording) => ({ ...recording, transcript: readTranscript(recording.path) }));

  test.each(Object.entries(randomNumbers))('is compared for %s, except random ones', (tool, allowed) => {
    const missed = new Set<string>();
    let changed = 0;
    for (const { profile, name, transcript } of allRecordings)
      for (const [index, step] of transcript.steps.entries()) {
        if (step.kind !== 'command' || !step.text.includes(`${tool}.sh`) || step.flags.has('skip')) continue;
        const comparison = () => {
          const comparison = new Comparison(transcript, `${profile}/${name}`);
          for (const before of transcript.steps.slice(0, index))
            if (before.kind === 'fault') comparison.fault(before.verb, before.words);
          return comparison;
        };
        for (const [at, line] of everyNth(5, [...step.out.entries()], index))
          for (const number of line.matchAll(/\d+/g)) {
            const [before, after] = [line.slice(0, number.index), line.slice(number.index + number[0].length)];
            const out = step.out.with(at, `${before}${BigInt(number[0]) + 1n}${after}`);
            changed++;
            if (comparison().compare(step, { ...step, out }).length > 0) continue;
            const marked = `${before}«${number[0]}»${after}`;
            if (!allowed.test(marked) && !timing.test(marked)) missed.add(marked);
          }
      }
    expect(changed).toBeGreaterThan(20);
    expect([...missed]).toEqual([]);
  });
});
