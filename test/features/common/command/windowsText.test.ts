// What kafka-lab shows to a user of cmd or PowerShell, and how it reads the files of Windows.
import { writeFileSync } from 'node:fs';
import { join, win32 } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { english } from '../../../../src/base/text/phrase';
import { runCommand } from '../../../../src/entry/commands';
import { ShownCommands } from '../../../../src/features/common/command/hints/shownCommands';
import { withShownFolder } from '../../../../src/features/course/labs/running/sandbox';
import { currentHost, useHost } from '../../../../src/host/host';
import { portableShell } from '../../../../src/host/portableShell';
import { currentCommand, localeLanguage, runWithInvocation } from '../../../../src/host/process/commandState';
import { capturingStreams } from '../../../../src/host/terminal/streams';
import { newFolder } from '../../../host/shell/testSession';

const host = currentHost();
const note = 'Some of these commands do not work in cmd or PowerShell. Type them in: kafka-lab shell';
const utf16 = (text: string) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, 'utf16le');
const useShell = (userShell: 'bash' | 'windows') => useHost({ ...host, shell: { ...portableShell(), userShell } });
let folder: string;

beforeEach(() => {
  folder = newFolder();
  useShell('windows');
});
afterEach(() => useHost(host));

/** Returns both streams together. */
async function run(line: string, { input = Buffer.alloc(0), isTerminal = false } = {}): Promise<string> {
  let printed = '';
  const captured = capturingStreams(input, (_, text) => (printed += text));
  const streams = { ...captured, isTerminal: (stream: number) => isTerminal && stream !== 0 };
  const [name, ...argv] = line.split(' ');
  const state = { ...currentCommand(), folder, environment: { KAFKA_LAB_HOME: folder }, ownsProcess: false };
  await runWithInvocation(state, () => runCommand(name!, argv, streams));
  streams.output.flush();
  return printed;
}

describe('for cmd and PowerShell', () => {
  test('a lab shows one line with quoted commas', async () => {
    const page = await run('kafka-lab lab start 1');
    expect(page).toContain(' --create --topic orders --replica-assignment "1:2:3,2:3:1,3:1:2"\n');
    expect(page).not.toContain(note);
  });

  test('a lab names kafka-lab shell once, before a pipe, but not inside that shell', async () => {
    const [before, after, ...rest] = (await run('kafka-lab lab start 3')).split(note);
    expect([before!.includes('$ '), rest]).toEqual([false, []]);
    expect(after).toMatch(/^\n {4}\$ printf /);
    expect(await run('kafka-lab lab solution')).toContain(note);
    useShell('bash');
    expect(await run('kafka-lab lab')).not.toContain(note);
  });

  test('a lab takes a list that PowerShell has split at its commas', async () => {
    const question = '### Question\n\nWhich?\n\n```answer\nt-0 replicas\n```';
    const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic t --replica-assignment 1:2';
    const frontMatter = `---\nid: list\ntitle: A list\nminutes: 1\nprofiles: [4.3-kraft]\nsetup:\n  - ${create}\n---`;
    writeFileSync(join(folder, 'list.md'), utf16(`${frontMatter}\n\n## 1. Ask\n\n${question}\n`));
    expect(await run('kafka-lab lab start list.md --yes')).toContain('Which?');
    expect(await run('kafka-lab lab answer 1 2')).toContain('You said "1,2". That is right.');
  });

  test('help, status and the tour have no comment and no backslash behind a command', async () => {
    await run('kafka-lab init --clock manual');
    for (const line of ['kafka-lab help --all', 'kafka-lab status', 'kafka-lab tour']) {
      const text = await run(line);
      expect(text).toMatch(/kafka-topics --bootstrap-server \S+ --create/);
      expect(text).not.toMatch(/ \\$|\S +# |PowerShell\./m);
    }
    expect(await run('kafka-lab help explain')).toContain('--line "Leader: 2 Replicas: 1,2,3 Isr: 2,3"');
    expect(await run('kafka-lab help shell')).toContain(note);
    expect(await run('kafka-lab help env')).not.toContain(note);
  });

  test('commands in Markdown change, and other code does not', () => {
    const shown = new ShownCommands();
    const text = (quote: string) =>
      `\`kafka-lab explain --line ${quote}a b${quote}\`, \`1,2\`\n\n\`\`\`text\na \\\n\`kafka-lab 1,2\`\n\`\`\`\n`;
    expect(shown.inMarkdown(text("'"))).toBe(text('"'));
    expect(shown.inMarkdown('Add `--brokers 1,2`.')).toBe('Add `--brokers "1,2"`.');
    expect(shown.inMarkdown('```sh\nnode a \\\n  b\n```')).toBe('```sh\nnode a b\n```');
    expect(shown.takeNote()).toEqual([]);
    expect(shown.inMarkdown('Try `grep ISR server.log`.')).toBe('Try `grep ISR server.log`.');
    expect([shown.takeNote().map(english), shown.takeNote()]).toEqual([[note], []]);
  });
});

describe('a byte order mark', () => {
  const server = '--bootstrap-server localhost:9092';
  beforeEach(async () => void (await run('kafka-lab init --clock manual')));

  test.each([
    ['UTF-16', utf16('{}'), /^kafka-lab: a\.json is UTF-16.*\n/],
    ['UTF-8', Buffer.from('\ufeff{}'), /^kafka-lab: a\.json begins with a byte order mark.*\n/],
  ])('of %s in a file of a tool is explained only on a terminal', async (_, bytes, hint) => {
    writeFileSync(join(folder, 'a.json'), bytes);
    const command = `kafka-delete-records ${server} --offset-json-file a.json`;
    const [onTerminal, inScript] = [await run(command, { isTerminal: true }), await run(command)];
    expect(onTerminal).toMatch(hint);
    expect(inScript).toContain('The input string is not a valid JSON');
    expect(onTerminal.replace(hint, '')).toBe(inScript);
  });

  test('is data for the console producer, but CR LF is a line end', async () => {
    const input = Buffer.from('\ufeffa\r\nb\r\n');
    const printed = await run(`kafka-console-producer ${server} --topic t`, { input, isTerminal: true });
    expect(printed).toContain('kafka-lab: Standard input begins with a byte order mark');
    const records = await run(`kafka-console-consumer ${server} --topic t --from-beginning --max-messages 2`);
    expect(records).toContain('\ufeffa\nb\n');
  });

  test('is accepted before a link and in a script', async () => {
    await run('kafka-lab broker stop 2');
    const link = /\S*#kl1x\S+/.exec(await run('kafka-lab share'))![0];
    expect(await run('kafka-lab open - --yes', { input: utf16(`${link}\n`) })).not.toContain('not a link');
    expect(await run('kafka-lab broker list')).toContain('stopped');
    writeFileSync(join(folder, 'a.sh'), utf16('echo 가\necho 나\n'));
    expect(await run('kafka-lab shell', { input: utf16('./a.sh\nsource a.sh\n') })).toBe('가\n나\n가\n나\n');
  });
});

test("a lab's output names its folder as on Linux", () => {
  useHost({ ...host, paths: win32 });
  const output = 'in C:\\T 김\\work\\.kafka-lab\\cluster.db a\\b\nC:/T 김/work/x "C:\\\\T 김\\\\work\\\\y"';
  expect(withShownFolder(output, 'C:\\T 김')).toBe('in /lab/.kafka-lab/cluster.db a\\b\n/lab/x "/lab/y"');
});

test.each([
  [{}, 'ko'],
  [{ LANG: 'en_US.UTF-8' }, 'en'],
  [{ LC_ALL: 'C' }, undefined],
])("the system's language gives way to %j", (environment, language) => {
  expect(runWithInvocation({ ...currentCommand(), environment }, () => localeLanguage(() => 'ko'))).toBe(language);
});
