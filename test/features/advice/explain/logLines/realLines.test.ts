import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { readIndex, readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { entryFor, errorIn, isKnownLine } from '../../../../../src/features/advice/explain/logLines/lines';
import { exceptionFacts } from '../../../../../src/kafka/clients/exceptionFacts';
import { projectFolder } from '../../../../process/sandbox';
import { pathsBelow } from '../../../../projectFiles';

/** Each row is a subject of logs.yaml, or "unknown", and a line. The rows are model-labelled. */
const labelled = readFileSync(join(import.meta.dirname, 'realLines.txt'), 'utf8')
  .trim()
  .split('\n')
  .map((row) => row.split(/ (.*)/).slice(0, 2) as [string, string]);

test.each(labelled)('%s: %s', (subject, line) => {
  if (subject === 'unknown') expect(isKnownLine(projectFolder, line)).toBe(false);
  else expect(entryFor(projectFolder, line)).toMatchObject({ subject });
});

test.each(['logs', 'errors'] as const)('the index of %s.yaml has what the YAML parser reads', (name) => {
  expect(readIndex(projectFolder, name).map(({ read, ...keys }) => keys)).toEqual(
    readTable(projectFolder, name).map((entry) => ({
      subject: 'subject' in entry ? entry.subject : entry.title,
      finds: entry.finds,
      says: entry.says ?? [],
      isGeneral: entry.isGeneral ?? false,
      hasHints: entry.hints !== undefined,
      isOftenSilent: entry.isOftenSilent ?? false,
    })),
  );
});

test('each error of the protocol about our subjects has an entry', () => {
  const otherSubjects =
    /DELEGATION|PRINCIPAL|SHARE_|STREAMS_|TELEMETRY|SUBSCRIPTION_ID|TIERED|RECORD_STATE|STATE_EPOCH/;
  // Kafka's own message says all that is known about these.
  const plain = [
    'INVALID_FETCH_SIZE',
    'OPERATION_NOT_ATTEMPTED',
    'FEATURE_UPDATE_FAILED',
    'RESOURCE_NOT_FOUND',
    'NEW_LEADER_ELECTED',
    'GROUP_DELETION_FAILED',
    'CONTROLLER_ID_NOT_REGISTERED',
  ];
  const codes = Object.keys(exceptionFacts).filter((code) => !otherSubjects.test(code) && !plain.includes(code));
  const entries = [...readIndex(projectFolder, 'logs'), ...readIndex(projectFolder, 'errors')];
  expect(codes.filter((code) => !errorIn(entries, `${code} ${exceptionFacts[code][0]}`))).toEqual([]);
});

describe('the recorded errors of the tools', () => {
  const errors = readTable(projectFolder, 'errors');
  const folder = join(projectFolder, 'fixtures', 'transcripts');
  const commands = pathsBelow(folder)
    .filter((name) => name.endsWith('.trn'))
    .flatMap((name) => readFileSync(join(folder, name), 'utf8').split(/^\$ /m));
  const oneOfEachKind = (lines) => [...new Map(lines.map((line) => [line.replaceAll(/\d+/g, ''), line])).values()];
  const linesOf = (pattern) => oneOfEachKind(commands.flatMap((command) => command.match(pattern) ?? []));

  test('each has an explanation', () => {
    const entries = [...errors, ...readIndex(projectFolder, 'logs')];
    const firstOnStderr = linesOf(/(?<=^! )\S.*/m);
    const marked = linesOf(/(?<=^[!>] )(?:Error|ERROR|Exception|Caused by|\[.*\] (?:WARN|ERROR)|[\w.]+Exception).*/gm);
    // These lines report a success, are cut off, or are one word of an exception or a part of a help text.
    const noMessage =
      /^(?:Created \/|absolute path is|The consumer rebalance protocol|.*jline\.utils|<usage>|.*\({20}$|[\w.]+:?$)/;
    expect(
      [...firstOnStderr, ...marked].filter(
        (line) => !noMessage.test(line) && !errorIn(entries, line) && !entryFor(projectFolder, line),
      ),
    ).toEqual([]);
  });

  test('each entry without commands that cause its error explains one', () => {
    const found = new Set(
      linesOf(/(?<=^! |^> (?=Error|Found|Ignoring|org\.))\S.{0,300}/gm).map((line) => errorIn(errors, line)),
    );
    expect(errors.filter((each) => !each.provoke && !found.has(each)).map(({ title }) => title)).toEqual([]);
  });
});
