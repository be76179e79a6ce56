import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import {
  english,
  type Message,
  offeredChange,
  offeredCommand,
  offering,
  offersIn,
} from '../../../src/base/text/phrase';
import { projectFolder } from '../../process/sandbox';
import { pathsBelow } from '../../projectFiles';

const nodeCommand = String.raw`kafka-lab (?:broker|controller|zookeeper|\$?\{[^}]*\})`;
const outage = new RegExp(String.raw`(?:${nodeCommand}|docker(?: compose)?) (?:stop|kill|up|restart)\b`);
const recovery = new RegExp(
  [
    String.raw`(?:${nodeCommand}|docker(?: compose)?) (?:start|unpause)\b`,
    'kafka-lab (?:fault (?:clear|resume)|clock advance|settle)',
    String.raw`-server-start (?:FILE|-daemon|\$?\{)|: \w+-server-start(?!\.sh)`,
  ].join('|'),
);

/** The texts that `lossWarning` does not get. An entry is the start of "PATH: LINE". */
const withoutWarnings = [
  // Translations, help, examples and buttons
  'base/text/korean/',
  'base/profiles/configFiles.ts',
  'cli/',
  'features/waysIn/shell/promptHelp.ts',
  'site/lesson/story.ts',
  'features/views/picture/',
  'features/course/labs/format/template.ts',
  // Drills and practice give nothing away, and labs try their commands on a copy.
  'features/course/drills/',
  'features/course/practice/',
  'features/course/labs/attempt/labAdvisor.ts: await runAll',
  'features/course/labs/attempt/stepTrial.ts',
  'features/course/labs/commands/shownSleeps.ts',
  'features/course/labs/verdict/callShape.ts',
  // A script that repeats the user's own commands
  'features/waysIn/scripts/shellLines.ts',
  // Names of actions, which nobody reads
  'features/common/command/arguments/restartCall.ts',
  'features/course/labs/verdict/matchRuns.ts',
  // The pages of status and explain
  'features/views/status/draw.ts',
  'features/views/status/summary.ts',
  'features/otherClusters/composeAdvice/adviceText.ts',
  'features/advice/explain/diagnosis/symptoms.ts',
  'features/advice/explain/cluster/brokerPage.ts: printer.printCommands',
  // They name the loss themselves.
  'features/advice/explain/hints/reasons/uncleanSetting.ts',
  'features/otherClusters/composeAdvice/editedContainers.ts',
  // What to type in place of a program that is not simulated
  'features/waysIn/shell/missingPrograms.ts',
  'features/waysIn/api/arguments.ts',
  'features/operations/clock/scriptDate.ts',
  'features/operations/docker/containerShell.ts',
  'features/operations/servers/startKafka.ts: printHintLine',
];

const read = (...path: string[]) => readFileSync(join(projectFolder, ...path), 'utf8');

/** The lines with a command that is not inside the right call of `offering`. */
function bareOffers(code: string): string[] {
  const call = /offering\(\s*'(\w+)',(?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)/g;
  return code
    .replaceAll(/^ *\/?\*.*|(?:^| )\/\/ .*/gm, '')
    .replaceAll(call, (text, change) => (change === 'recovery' && outage.test(text) ? text : ''))
    .split('\n')
    .filter((line) => outage.test(line) || recovery.test(line))
    .map((line) => line.trim());
}

test('an offer is found inside other phrases, whatever its words are', () => {
  const [start, stop] = [offering('recovery', 'one'), offering('outage', 'other')];
  expect(offeredChange([['{0}; {1}', 'text', ['{0}', start]]])).toBe('recovery');
  expect(offeredChange([start, ['{0}', stop]])).toBe('outage');
  expect(offeredChange(['Stopped by: kafka-lab broker stop 1'])).toBeUndefined();
});

test('an offered command keeps its arguments, whatever characters they have', () => {
  const text: Message = ['Let that time pass: {0}', offeredCommand('recovery', ['clock', 'advance', '4.5s'])];
  expect(english(text)).toBe('Let that time pass: kafka-lab clock advance 4.5s');
  expect(offersIn([text]).map(({ argv }) => argv)).toEqual([['clock', 'advance', '4.5s']]);
});

test('an offer does not change a stored message', () => {
  const message: Message = ['broker {0}', 1];
  expect(JSON.stringify(offering('outage', message))).toBe('["broker {0}",1]');
  expect(offeredChange([message])).toBeUndefined();
});

test('a text that offers a start, a stop or a wait is marked with `offeredCommand` or `offering`', () => {
  const madeUp = ["['Just run kafka-lab settle']", "offering('recovery', ['Try kafka-lab broker kill {0}', id])"];
  expect(bareOffers(madeUp.join('\n'))).toEqual(madeUp);
  const found = pathsBelow(join(projectFolder, 'src'))
    .filter((path) => /\.tsx?$/.test(path))
    .flatMap((path) => bareOffers(read('src', path)).map((line) => `${path}: ${line}`));
  expect(found.filter((line) => !withoutWarnings.some((start) => line.startsWith(start)))).toEqual([]);
  expect(withoutWarnings.filter((start) => !found.some((line) => line.startsWith(start)))).toEqual([]);
});

test.each(['errors.yaml', 'logs.yaml'])('the hints of %s get such commands only from their facts', (file) => {
  const hints = read('fixtures/explain', file).match(/^( +)hints:.*\n(?:\1 .*\n)*/gm) ?? [];
  expect(hints).not.toEqual([]);
  expect(hints.flatMap(bareOffers)).toEqual([]);
});
