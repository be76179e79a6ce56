import { describe, expect, test } from 'vitest';
import { profiles } from '../../../../src/base/profiles/profiles';
import { english } from '../../../../src/base/text/phrase';
import {
  entryForProfile,
  findName,
  findTerms,
  readTable,
  similarTerms,
} from '../../../../src/features/advice/explain/glossary/entries';
import { ExampleCluster } from '../../../../src/features/advice/explain/glossary/exampleCluster';
import { findMeaning } from '../../../../src/features/advice/explain/glossary/meanings';
import { NoEffectTable } from '../../../../src/features/advice/explain/glossary/noEffect';
import { nearestProfiles } from '../../../../src/features/advice/explain/hints/hintFacts';
import { entryFor, errorIn, fieldsIn, isKnownLine } from '../../../../src/features/advice/explain/logLines/lines';
import { projectFolder } from '../../../process/sandbox';
import { terminalFolder } from './terminalFolder';

const term = (word: string, title: string, more = {}) => ({
  word,
  title,
  text: '',
  see: [],
  shows: [],
  more: [],
  ...more,
});

describe('a name', () => {
  test.each([
    ['Min_InSync--Replicas', 'min.insync.replica', true],
    ['retries', 'retry', true],
    ['ties', 'ty', false],
    ['seriesx', 'seryx', false],
    ['ids', 'id', true],
    ['ms', 'm', false],
    ['base', 'bae', false],
    ['log4', 'log', false],
    ['리더'.normalize('NFD'), '리더', true],
  ])('%s means %s: %s', (spelling, name, isFound) => {
    expect(findName(['other', name], spelling)).toBe(isFound ? name : undefined);
  });

  test('finds all entries of a term, and a main name comes before the other names', () => {
    const terms = [
      term('epoch', 'First', { also: ['leader'], ko: { title: '에포크', also: ['세대'] } }),
      term('leader', 'Second'),
      term('leader', 'Third'),
    ];
    const titles = (spelling: string) => findTerms(terms, spelling).map(({ title }) => title);
    expect(['leader', 'third', '세대', 'x'].map(titles)).toEqual([
      ['Second', 'Third'],
      ['Second', 'Third'],
      ['First'],
      [],
    ]);
  });

  test.each([
    // A name that contains the search comes earlier if it is shorter.
    ['abc', ['abcdefghijklmnop', 'xyz', 'abcdefgh'], ['abcdefgh', 'abcdefghijklmnop']],
    ['ab', ['abcdefgh'], []],
    // 4 and 6 of 20 characters differ.
    ['abcdefghij', ['abcdefgxyz', 'abcdefghxy', 'abcdefghi'], ['abcdefghi', 'abcdefghxy']],
    ['abc', [...'1234567'].map((digit) => `abc${digit}`), [...'123456'].map((digit) => `abc${digit}`)],
  ])('%s is similar to some of %j', (spelling, names, expected) => {
    expect(similarTerms([], names, spelling)).toEqual(expected);
  });

  test('is similar to a term if one of its names is', () => {
    expect(similarTerms([term('isr', 'In sync', { also: ['zzz'] })], [], 'insnyc')).toEqual(['isr']);
  });

  test('may stand in a question or before a value', async () => {
    const { run } = terminalFolder();
    const subjectOf = async (text: string) =>
      /(?<=^error: ).*(?= is not a partition)/.exec((await run(`kafka-lab explain "${text}"`)).err)?.[0];
    const questions = [
      "what's qq",
      'What is a qq?',
      'what is an qq',
      'what are the qq?',
      'qq란',
      'qq이란?',
      'qq가 뭐예요?',
    ];
    for (const text of [...questions, 'qq은 뭐', 'qq=', 'qq=12']) expect(await subjectOf(text), text).toBe('qq');
    for (const text of [
      'so what is qq',
      'qq란 x',
      'qq=1 2',
      'Q qq=1',
      'a broker 1',
      'broker 1x',
      'qq-1x',
      'qq-1234567890',
    ])
      expect(await subjectOf(text), text).toBe(text);
  });
});

describe('a line', () => {
  const fields = readTable(projectFolder, 'fields');
  const row = 'GROUP=grp TOPIC=top PARTITION=10';

  test.each([
    [
      '  grp  top  10  20  30  10  me  /host  app',
      `${row} CURRENT-OFFSET=20 LOG-END-OFFSET=30 LAG=10 CONSUMER-ID=me HOST=/host CLIENT-ID=app`,
    ],
    ['grp top 10 - - -', `${row} CURRENT-OFFSET=- LOG-END-OFFSET=- LAG=- CONSUMER-ID HOST CLIENT-ID`],
    ['a grp top 10 - - -', ''],
    ['grp top 10 - - -x', ''],
    [
      ' GROUP  TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG ',
      'GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG',
    ],
    ['GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET', ''],
    ['GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET other', ''],
    [
      '\tTopic: t\tReplicas: 1,2 Adding Replicas: 2 LastKnownElr: ',
      'Topic=t Replicas=1,2 Adding Replicas=2 LastKnownElr=',
    ],
    ['my-Topic: t', ''],
    ['a b Topic: t', 'Topic=t'],
    ['a bc Topic: t', 'Topic=t'],
    ['ab c Topic: t', 'Topic=t'],
    ['we  saw Topic: t', ''],
    ['[1] WARN Topic: t', ''],
  ])('%s has its fields', (line, expected) => {
    const found = fieldsIn(fields, line).map(({ name, value }) => (value === undefined ? name : `${name}=${value}`));
    expect(found.join(' ')).toBe(expected);
  });

  test('is searched only at its two ends', () => {
    const blanks = (count: number) => ' '.repeat(count);
    const isFound = (line: string) => errorIn([{}, { says: ['oops'] }], line)?.says !== undefined;
    const lines = [
      `OOPS${blanks(5000)}`,
      `${blanks(5000)}oops${blanks(100)}`,
      `${blanks(2500)}oops${blanks(2500)}`,
      'psoo',
    ];
    expect(lines.map(isFound)).toEqual([true, true, false, false]);
  });

  test.each([
    ['[4] Invalid Fetch Size', true],
    ['[5] Invalid Fetch Size', false],
    ['failed: InvalidFetchSizeException.', true],
    ['The requested fetch size is invalid, sorry', true],
    ['TimeoutException in my code', false],
    ['Leader: 1', true],
  ])('%s is known: %s', (line, isKnown) => {
    expect(isKnownLine(projectFolder, line)).toBe(isKnown);
  });

  test("with only the message of a protocol error gets the entry of the error's name", () => {
    const message = 'Messages are rejected since there are fewer in-sync replicas than required';
    expect(entryFor(projectFolder, message)?.title).toBe('Too few replicas are in sync');
  });
});

test('an entry applies to its profiles, and the first one stands in for the others', () => {
  const entries = [{ profiles: ['2.8-zk'] }, { profiles: ['3.9-zk'] }, {}] as const;
  expect(entryForProfile(entries, '3.9-zk')).toBe(entries[1]);
  expect(entryForProfile(entries, '4.3-kraft')).toBe(entries[2]);
  expect(entryForProfile(entries.slice(0, 2), '4.3-kraft')).toBe(entries[0]);
});

test('a meaning fits the owner, the profile and the whole name', () => {
  const meanings = [
    { names: ['a.*'], text: 'client', ofClients: true },
    { names: ['x', 'a.b'], text: 'old', profiles: ['2.8-zk'] },
    { names: ['a.*'], text: 'node' },
  ] as const;
  const textOf = (name: string, profile, owner) => findMeaning(meanings, ['other', name], profile, owner)?.text;
  expect(textOf('a.b', '2.8-zk', 'client')).toBe('client');
  expect(textOf('a.b', '2.8-zk', 'node')).toBe('old');
  expect(textOf('a.b', '3.9-zk', 'node')).toBe('node');
  expect(textOf('aab', '2.8-zk', 'node')).toBeUndefined();
});

test('the nearest profiles have the same mode', () => {
  expect(nearestProfiles(profiles['3.9-kraft']).slice(-2)).toEqual(['3.9-zk', '2.8-zk']);
  expect(nearestProfiles(profiles['3.9-zk']).slice(0, 3)).toEqual(['2.8-zk', '3.9-kraft', '4.1-kraft']);
});

test('a text gets the values of its placeholders', () => {
  const cluster = new ExampleCluster(profiles['2.8-zk'], undefined);
  expect(cluster.fillValues('{replica.lag.time.max.ms} {segment.ms} {0}', english)).toBe(
    '30000 by default 604800000 by default {0}',
  );
  const table = new NoEffectTable(projectFolder, cluster.profile);
  const values = { subject: 'other-protocol', name: 'SSL', protocol: 'PLAINTEXT' };
  expect(table.text(values, 'en')).toBe(
    'Kafka would refuse this client: it uses PLAINTEXT, but the listener needs SSL.',
  );
  expect(table.text(values, 'ko')).toMatch(/[가-힣]/);
});

test('an example leaves out the tools that the release lacks', () => {
  const commands = ['zookeeper-shell localhost:2181', 'kafka-lab log 3', 'kafka-lab fault lose-disk 12'];
  expect(new ExampleCluster(profiles['4.3-kraft'], undefined).runnableCommands(commands)).toEqual([
    'kafka-lab init',
    'kafka-lab log 3',
    'kafka-lab fault lose-disk 1',
  ]);
});
