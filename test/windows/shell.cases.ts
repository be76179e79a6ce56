// kafka-lab shell, the commands that labs show, and the texts that Windows writes.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { portableCommand } from '../../src/base/text/portableCommand';
import { splitShellWords } from '../../src/base/text/typedWords';
import { parseConsoleEntries } from '../../src/features/course/labs/format/consoleText';
import { namesIn } from '../projectFiles';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import { settings } from './settings';

const server = '--bootstrap-server localhost:9092';
const note = /do not work in cmd or PowerShell/;

/** What the > of PowerShell 5 writes. */
const utf16 = (text: string) => Buffer.from(`\ufeff${text.replace(/\r?\n/g, '\r\n')}`, 'utf16le');

test('a script has pipes, files, paths of Windows and programs', async (computer) => {
  const script = `kafka-lab init > /dev/null
    mkdir '새 폴더' && cat > '새 폴더\\a.txt' <<'EOF'
하나
둘
EOF
    'bin\\windows\\kafka-console-producer.bat' ${server} --topic t < "$PWD/새 폴더/a.txt" 2> /dev/null
    kafka-console-consumer.sh ${server} --topic t --from-beginning --max-messages 2 2> /dev/null | grep 둘
    cd ~ && [ "$PWD" = "$HOME" ] && [ -n "$PATH" ] && echo 셋 | node -e 'process.stdin.pipe(process.stdout)'
    exit 7`;
  const answer = await computer.run('kafka-lab shell', { input: utf16(script) });
  assert.deepEqual(answer, { stdout: '둘\n셋\n', stderr: '', exitCode: 7 });
});

test('a lab asks for kafka-lab shell only outside of it', async (computer) => {
  assert.match(await computer.output('kafka-lab lab start 3'), note);
  const inShell = await computer.output('kafka-lab shell', { input: 'kafka-lab lab\r\n' });
  assert.match(inShell, /\$ printf /);
  assert.doesNotMatch(inShell, note);
});

test('lab run --real says what it needs', async (computer) => {
  const { stderr, exitCode } = await computer.run('kafka-lab lab run a.md --real localhost:9092 --kafka-home kafka');
  assert.deepEqual([exitCode, /needs bash.*WSL/.test(stderr)], [1, true]);
});

test('init --like reads UTF-16 from a file and from standard input', async (computer) => {
  await computer.output('kafka-lab init');
  await computer.output(`kafka-topics ${server} --create --topic t --replica-assignment 3:1,2:3`);
  computer.write('토픽 목록.txt', utf16(await computer.output(`kafka-topics ${server} --describe`)));
  for (const source of ['"토픽 목록.txt"', '- < "토픽 목록.txt"']) {
    await computer.type(`kafka-lab init --force --like ${source}`);
    assert.match(await computer.output(`kafka-topics ${server} --describe`), /Replicas: 3,1[\s\S]*Replicas: 2,3/);
  }
});

test('NUL is an empty input, and a closed pipe ends a command quietly', async (computer) => {
  await computer.type('kafka-lab init > NUL');
  await computer.type(`kafka-console-producer ${server} --topic t < NUL`);
  const status = computer.start('kafka-lab status');
  status.child.stdout.destroy();
  assert.deepEqual(await status.answer, { stdout: '', stderr: '', exitCode: 0 });
});

test(
  'hand-ins move between Windows and Linux',
  async (computer) => {
    for (const folder of ['설정', 'linux']) computer.write(`${folder}/a.properties`, 'client.id=a\r\n');
    const drill = (path: string, name: string) => [
      'kafka-lab drill start 1 --seed 3',
      `kafka-configs ${server} --alter --topic bookings --add-config segment.ms=999999 --command-config ${path}`,
      'kafka-lab drill repair disk 1',
      'kafka-lab drill diagnose slow-follower:1',
      'kafka-lab drill finish',
      `kafka-lab drill hand-in --name ${name} --out ${name}.json`,
      'kafka-lab drill quit',
    ];
    for (const line of drill('설정\\a.properties', 'windows')) await computer.output(line);
    const script = ['export KAFKA_LAB_HOME="$PWD/linux/home"', ...drill('linux/a.properties', 'linux')].join(' && ');
    const onLinux = computer.runOnLinux(script);
    assert.equal(onLinux.exitCode, 0, onLinux.stderr);
    computer.write('linux.json', utf16(computer.read('linux.json')));
    const report = 'kafka-lab lab report windows.json linux.json';
    const table = await computer.output(report);
    assert.equal(computer.runOnLinux(report).stdout, table);
    const [first, second] = ['windows', 'linux'].map((name) => new RegExp(`^${name} +(.*)`, 'm').exec(table)?.[1]);
    assert.ok(first && first === second, table);
  },
  { skipBecause: settings.isWine ? undefined : 'it needs Linux too' },
);

test("cmd passes every word of the labs' commands unchanged", async (computer) => {
  computer.write('kafka-words.cmd', '@node words.js %*\r\n');
  await checkWords(computer, (line) => computer.type(line));
});

test(
  "PowerShell passes every word of the labs' commands unchanged",
  async (computer) => {
    computer.write('kafka-words.ps1', '& node words.js $args\r\n');
    await checkWords(computer, (line) => {
      computer.write('line.ps1', utf16(`./${line}`));
      return computer.type('powershell -NoProfile -ExecutionPolicy RemoteSigned -File line.ps1');
    });
  },
  { skipBecause: settings.isWine ? 'PowerShell does not run under wine' : undefined },
);

/** Types the words behind the command kafka-words, which prints them. */
async function checkWords(computer: Computer, type: (line: string) => Promise<string>): Promise<void> {
  const wordsPerLine = 100;
  computer.write('words.js', 'console.log(encodeURIComponent(JSON.stringify(process.argv.slice(2))))');
  const words = [...new Set([...wordsOfLabs(), '"a (b) [c] {d} #e @g *h ?i; j\'k"', '"(a);b"', '"-a.b"', '한글'])];
  assert.ok(words.length > wordsPerLine);
  for (let at = 0; at < words.length; at += wordsPerLine) {
    const line = ['kafka-words', ...words.slice(at, at + wordsPerLine)].join(' ');
    assert.deepEqual(JSON.parse(decodeURIComponent(await type(line))), splitShellWords(line).words.slice(1));
  }
}

/** The words, with their quotes, of all commands that labs show for cmd and PowerShell. */
function wordsOfLabs(): string[] {
  const folder = join(packageFolder, 'fixtures', 'labs');
  return namesIn(folder)
    .filter((name) => name.endsWith('.md'))
    .flatMap((name) => parseConsoleEntries(readFileSync(join(folder, name), 'utf8')))
    .flatMap(({ command }) => portableCommand(command)?.match(/"[^"]*"|\S+/g) ?? []);
}
