import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { projectFolder, Sandbox } from '../process/sandbox';
import { namesIn } from '../projectFiles';
import { tokensOf } from './pageExamples';

// A runbook has a simulated clock, but a reader who types an example gets a live one, and reads between its commands.

const guides = namesIn(join(projectFolder, 'docs/guide')).map((name) => `docs/guide/${name}`);
const isLiveInit = (command: string) => /kafka-lab init\b/.test(command) && !/--clock|--like/.test(command);

/** The commands of a page that a reader runs on a live clock, each with its output. */
function liveCommandsOf(page: string): string[] {
  const blocks = tokensOf(page).filter(({ lang }) => lang === 'console');
  let isLive = true;
  const commands = blocks
    .flatMap(({ text }) => `${text}\n`.split(/^(?=\$ )/m))
    .filter((command) => {
      if (/^\$ .*kafka-lab (?:init|drill start)\b/.test(command)) isLive = isLiveInit(command);
      return isLive;
    });
  return commands.some(isLiveInit) ? commands : [];
}

const pages = ['README.md', ...guides].filter((page) => /(?<!\.ko)\.md$/.test(page) && liveCommandsOf(page).length > 0);

/** For a live clock, this is the same as a minute of real time. Unlike `clock advance`, it is no step for `undo`. */
const passMinute = `const path = (process.env.KAFKA_LAB_HOME || '.kafka-lab') + '/cluster.db';
if (!require('node:fs').existsSync(path)) process.exit();
const { sqlitePackage } = require(${JSON.stringify(join(projectFolder, 'test/sqlitePackage.mjs'))});
const db = new (require(require.resolve(sqlitePackage, { paths: [${JSON.stringify(projectFolder)}] })))(path);
db.prepare("UPDATE meta SET value = CAST(CAST(value AS INTEGER) - 60000 AS TEXT) WHERE name = 'wallMs'").run();
db.close();`;

const withoutTimes = (text: string) =>
  text
    .replace(/(?:\d{4}-\d\d-\d\d[ T])?\d\d:\d\d:\d\d(?:[,.]\d{3})?(?: UTC)?|\b1[78]\d{11}\b/g, 'TIME')
    .replace(/^\d{4}-\d\d-\d\d UTC$/gm, 'DAY')
    // The README says that Kafka may have held this election by itself.
    .replace(/^(?:Valid replica already elected|Successfully completed leader election \(PREFERRED\)).*/gm, 'ELECTED')
    .replace(/\(it ran .*, cluster time\)/g, 'AGO');

function runSlowly(commands: readonly string[]): [actual: string, expected: string] {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const [script, runbook] = ['minute.cjs', 'runbook.md'].map((name) => join(sandbox.folder, name));
  writeFileSync(script, passMinute);
  const lines = commands.map((command) =>
    isLiveInit(command) ? command.replace(' init', ' init --clock live') : command,
  );
  const text = `\`\`\`console\n${lines.join(`$ node '${script}'\n`)}\`\`\`\n`;
  writeFileSync(runbook, text);
  const answer = sandbox.run(['kafka-lab', 'lab', 'run', runbook, '--yes', '--shell', '--update'], { TZ: 'UTC' });
  expect(answer, answer.stdout).toMatchObject({ stderr: '', exitCode: 0 });
  return [withoutTimes(readFileSync(runbook, 'utf8')), withoutTimes(text)];
}

test('the test notices an example whose result depends on seconds', () => {
  const [actual, expected] = runSlowly([
    '$ kafka-lab init --quiet\n',
    '$ kafka-lab broker kill 2\n',
    "$ kafka-lab assert 'broker 2 fenced' > /dev/null 2>&1 && echo fenced || echo not yet\nnot yet\n",
  ]);
  expect(actual).toBe(expected.replace('\nnot yet\n', '\nfenced\n'));
});

test.each(pages)('the examples of %s without --clock manual work with a minute between two commands', (page) => {
  const [actual, expected] = runSlowly(liveCommandsOf(page));
  expect(actual).toBe(expected);
});
