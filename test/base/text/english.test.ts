import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../../process/sandbox';
import { pathsBelow } from '../../projectFiles';

// Rewording a sentence must not change what the program does. So only code that prints turns a phrase into English.

const below = (folder: string, names: string): string[] => names.split(' ').map((name) => `${folder}/${name}.ts`);

const mayUseEnglish: Readonly<Record<string, readonly string[]>> = {
  'it prints a text, also for a pipe, a file or the message of an Error': [
    ...below('base/text', 'translatedCommandError'),
    ...below('host', 'files/fileErrors node/shell/refusingStandIns repair/repair'),
    ...below('sim', 'model/containers story/causeText'),
    ...['kafka/tools/registry.ts', 'entry/runTool.ts', 'entry/runToolInTest.ts'],
    ...below('features/common/command', 'context language'),
    ...below('features', 'advice/explain/printer views/changes/reportCanvas views/picture/page/translation'),
    ...below('features/course', 'labs/report/report practice/commands/lint drills/lint/lintDrill'),
  ],
  'it prints JSON': [
    ...below('features/common', 'checks/check command/printing/claimData'),
    ...below('features/views', 'events ledger/ledger replication/show status/status'),
    ...below('features/advice/explain', 'names cluster/brokerPage cluster/clusterPage cluster/group logLines/lines'),
    ...below('features/advice', 'rehearse/findings tolerance/report/report'),
    ...below('features/course/labs/commands', 'labJson lint runReal'),
    ...below('features/course', 'drills/commands/finish exams/grading practice/commands/printer'),
    ...below('features/waysIn', 'scripts/testData'),
  ],
  'its caller passes the translator, and JSON passes none': [
    ...below('storage/store', 'eventRows lastCommand topicHistory'),
    ...below('features/views', 'picture/scene status/events status/overview watch/screenData'),
    ...below('features/course/drills/scoring', 'replay score'),
  ],
  'it joins the equal events of one cause': ['sim/story/basicEvents.ts'],
};

const importsEnglish = /^import \{[^}]*\benglish\b[^}]*\} from '[./\w]*\/phrase';/m;

test('only printers and JSON use `english`. Other code compares kinds, or `phraseKey`', () => {
  const folder = join(projectFolder, 'src');
  const users = pathsBelow(folder)
    .filter((path) => /\.tsx?$/.test(path) && importsEnglish.test(readFileSync(join(folder, path), 'utf8')))
    .map((path) => path.replaceAll('\\', '/'));
  expect(users).toContain('features/common/command/printing/claimData.ts');
  const allowed = Object.values(mayUseEnglish).flat();
  expect(users.filter((path) => !allowed.includes(path))).toEqual([]);
});
