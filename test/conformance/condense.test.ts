import { expect, test } from 'vitest';
import { condense } from '../../src/features/course/labs/masks/condense';
import { commandsOf, readTranscript, recordings } from './transcript';

test('condensing removes stack frames, the descriptions in usage texts, and repeated warnings', () => {
  const warning = (time: string, attempt: number) =>
    `[${time}] WARN [Producer] no ack, correlation id ${attempt} (a.B)`;
  expect(
    condense([
      'Missing required argument "[topic]"',
      'Option                Description',
      '------                -----------',
      '--topic <String: t>   REQUIRED: the topic',
      '                        that is meant.',
      '--help                Print this.',
      'java.lang.IllegalStateException: no',
      '\tat a.B.c(B.java:1)',
      'Caused by: d.E',
      '\t... 7 more',
      warning('1', 1),
      warning('2', 2),
      warning('3', 3),
      'the end',
    ]),
  ).toEqual([
    'Missing required argument "[topic]"',
    '<usage> --topic --help',
    'java.lang.IllegalStateException: no',
    'Caused by: d.E',
    warning('1', 1),
    warning('2', 2),
    'the end',
  ]);
});

test.each(recordings())('$profile/$name is already condensed', ({ path }) => {
  for (const { out, err } of commandsOf(readTranscript(path)))
    expect([condense(out), condense(err)]).toEqual([out, err]);
});
