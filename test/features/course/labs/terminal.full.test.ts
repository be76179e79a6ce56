import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';

const sandbox = new Sandbox();
beforeEach(() => void mkdirSync(sandbox.folder, { recursive: true }));
afterEach(() => sandbox.remove());

const wrongPort = 'kafka-topics --bootstrap-server localhost:9099 --list';

test.runIf(hasScript).each([
  ['a drill', 'drill start 2 --seed 1', wrongPort, []],
  [
    'the shell',
    'init --seed 1',
    'kafka-lab shell',
    [
      ['Ctrl-D', `${wrongPort}\r`],
      ['TopicCommand', 'exit\r'],
    ],
  ],
])('%s folds repeated warnings on a terminal', async (_, start, line, keys) => {
  sandbox.run(`kafka-lab ${start}`);
  const shown = await sandbox.onTerminal(line, keys);
  expect(shown.match(/ WARN .*could not be established/g)).toHaveLength(1);
  expect(shown).toMatch(/left out: \d\d\n/);
});

test.runIf(hasScript)("without a cluster, a terminal names one folder, in the user's language", async () => {
  const user = 'export KAFKA_LAB_HOME= XDG_DATA_HOME="$PWD/data"';
  sandbox.shell(`${user}; for each in old new; do mkdir $each; (cd $each; kafka-lab init); done`);
  const shown = await sandbox.onTerminal(`${user}; env LC_ALL=ko_KR.UTF-8 ${wrongPort}`, []);
  expect(shown).toContain(`kafka-lab init. 마지막으로 작업한 폴더: cd '${join(sandbox.folder, 'new')}'\n`);
});

test("an author's text survives --update, lint names a bash block, and quit knows that the lab is finished", () => {
  const textWith = (output) =>
    '---\nid: own\ntitle: Own\nminutes: 1\nprofiles: [4.3-kraft]\n---\n\n## 1. Say\n\n```bash\nls\n```\n\n' +
    `\`\`\`console\n# a remark\n$ echo one \\\n    two\n${output}\`\`\`\n`;
  writeFileSync(join(sandbox.folder, 'own.md'), textWith(''));
  sandbox.run('kafka-lab lab run own.md --update --shell --yes');
  expect(readFileSync(join(sandbox.folder, 'own.md'), 'utf8')).toBe(textWith('one two\n'));
  expect(sandbox.run('kafka-lab lab lint own.md --yes').stdout).toMatch(/:10: warning: the bash block does not run/);
  sandbox.run('kafka-lab lab start own.md --yes');
  sandbox.run('kafka-lab lab next');
  expect(sandbox.run('kafka-lab lab quit').stdout).toContain('You left the finished lab');
});

const smallScreen = 'stty rows 12 cols 80';

test.runIf(hasScript)(
  'a command that is typed at the pager runs at our prompt, in the language of the shell',
  async () => {
    const shown = await sandbox.onTerminal(`${smallScreen}; kafka-lab shell --lang ko`, [
      ['Ctrl-D', 'kafka-lab lab start 1\r'],
      ['Enter', 'echo $((6 * 7))x\r'],
      ['42x', 'exit\r'],
    ]);
    expect(shown).toMatch(/파티션.*--replica-assignment 1:2:3.*42x/s);
  },
);

test.runIf(hasScript)("in the user's shell, the pager says that such a command has not run", async () => {
  const shown = await sandbox.onTerminal(`${smallScreen}; kafka-lab lab start 1`, [['Enter', 'ls -l\r']]);
  expect(shown).toMatch(/--replica-assignment 1:2:3.*has not run: ls -l/s);
});

test.runIf(hasScript)('status has its summary on a screen of any height', async () => {
  sandbox.run('kafka-lab lab start 22');
  expect(await sandbox.onTerminal(`${smallScreen}; kafka-lab status`, [])).toMatch(
    /^\S*All 6 partitions are healthy\..*running.*\nThis is the cluster of lab 22\.\n$/s,
  );
  expect(await sandbox.onTerminal('stty rows 70 cols 80; kafka-lab status', [])).toMatch(/are healthy.*Leads/s);
});

test.runIf(hasScript)('the notice about a course in another folder follows the --lang of lab start', async () => {
  const user = 'export KAFKA_LAB_HOME= XDG_DATA_HOME="$PWD/data"';
  sandbox.shell(`${user}; mkdir course; cd course; kafka-lab lab start 1`);
  const shown = await sandbox.onTerminal(`${user}; kafka-lab lab start 36 --lang ko --format json`, []);
  expect(shown).toContain('진행 중인 학습 과정은');
});
