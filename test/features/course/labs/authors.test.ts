import { existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { nearestCommand } from '../../../../src/features/course/labs/attempt/nearestCommand';
import { Sandbox } from '../../../process/sandbox';
import { failed } from '../../../uncheckedFailures';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const at = (name: string) => join(sandbox.folder, name);
const lab = (words: string) => sandbox.run(`kafka-lab lab ${words} --yes`);
const topic = '--bootstrap-server localhost:9093 --topic a';

/** The commands begin in line 14. */
function writeLab(commands: string, clock = 'manual'): string {
  const front = `id: mine\ntitle: Mine\nminutes: 1\nprofiles: [4.3-kraft]\nclock: ${clock}`;
  const setup = `setup:\n  - kafka-topics ${topic} --create --replica-assignment 1:2`;
  const blocks = `\`\`\`console\n${commands}\n$ kafka-lab broker stop 3\n\`\`\`\n\`\`\`check\nbroker 3 stopped\n\`\`\``;
  const text = `---\n${front}\n${setup}\n---\n## 1. Step\nDo it.\n\n${blocks}\n`;
  writeFileSync(at('mine.md'), text);
  return text;
}

test.each([
  ['$ for t in a b; do\n  echo $t\ndone', 'begin each further line with "> "'],
  ['$ echo a |\n  grep a', 'begin each further line with "> "'],
  ['$ [[ -n a\n]]', 'begin each further line'],
  ['$ echo "a\nb', 'Close each quote'],
  ['$ cat > c <<EOF\nacks=all\nEOF ', 'End the here-document'],
])('--update refuses %j, and leaves the file alone', (commands, advice) => {
  const text = writeLab(commands);
  const { stderr, exitCode } = lab('run mine.md --update');
  expect(stderr).toMatch(/^mine\.md:14: this command does not end: /);
  expect(stderr).toContain(advice);
  expect([exitCode, readFileSync(at('mine.md'), 'utf8')]).toEqual([1, text]);
  expect(failed(lab('lint mine.md')).stdout).toContain(advice);
});

test("a learner's lab names the line of a command that ends the shell", () => {
  writeLab('$ exit 3');
  lab('start mine.md');
  const { stderr, exitCode } = sandbox.run('kafka-lab lab skip');
  expect(stderr).toMatch(/lab\.md:14: This command ended the shell: exit 3\n$/);
  expect(exitCode).toBe(1);
});

test('sleep moves the clock of a lab, whichever word selects it', () => {
  const hasFailedOver = `kafka-topics ${topic} --describe | grep -q 'Leader: 2'`;
  const loop = `$ kafka-lab broker kill 1\n$ until ${hasFailedOver}; do sleep 9; done`;
  writeLab(loop);
  expect(lab('run mine.md').exitCode).toBe(0);
  writeLab(loop, 'script');
  expect(lab('run mine.md').exitCode).toBe(0);
});

test('a lab with a temporary file and a job that still runs passes lint', () => {
  writeLab(
    `$ f=$(mktemp); echo retention.ms=$RANDOM > $f
$ kafka-configs ${topic} --alter --add-config-file $f >/dev/null
$ kafka-console-consumer ${topic} > read 2>/dev/null &
$ sleep 5; echo tea | kafka-console-producer ${topic}; sleep 1; cat read
tea`,
    'script',
  );
  expect(lab('lint mine.md')).toMatchObject({ stdout: expect.stringMatching(/^ok mine/m), exitCode: 0 });
});

test('lint shows how two runs differ', () => {
  writeLab(`$ kafka-configs ${topic} --alter --add-config retention.ms=$$ >/dev/null`);
  expect(failed(lab('lint mine.md --shell')).stdout).toMatch(
    /two runs give different.*\n *- .*retention\.ms.*\n *\+ .*retention\.ms/,
  );
});

test('a misspelt command gets the nearest name, and no advice to trust the lab', () => {
  writeLab('$ kafka-topic --list');
  expect(lab('run mine.md').stderr).toMatch(/^mine\.md:14: .*--list\. Did you mean kafka-topics\?\n$/);
  const typed = ['kafak-lab', 'bin/kafka-consumer-group.sh', 'gerp', 'slep', 'doker'];
  expect(typed.map(nearestCommand)).toEqual(['kafka-lab', 'kafka-consumer-groups', 'grep', 'sleep', 'docker']);
  const programs =
    'curl python3 kcat kafkacat ssh nc ps id java node git uname pgrep pkill tar zsh yq make perl wget ping';
  expect(programs.split(' ').filter(nearestCommand)).toEqual([]);
});

test.each([
  ['private.txt', false],
  ['mine.md', true],
])('a translation that is a link to %s is copied: %s', (target, isCopied) => {
  writeLab('$ true');
  writeFileSync(at('private.txt'), 'private');
  symlinkSync(target, at('mine.ko.md'));
  expect(lab('start mine.md').exitCode).toBe(0);
  expect(existsSync(join(sandbox.home, 'labs/mine/lab.ko.md'))).toBe(isCopied);
});

test("outside our prompt, a step shows clock advance in place of the learner's own sleep", () => {
  writeLab('$ kafka-lab broker kill 1; sleep 12\n$ sleep 1m\n$ echo sleep 5 > note');
  expect(lab('start mine.md').stdout).toMatch(
    /kill 1; kafka-lab clock advance 12s\n.*\$ kafka-lab clock advance 1m\n.*\$ echo sleep 5 > note/,
  );
  expect(sandbox.run('kafka-lab lab status', { KAFKA_LAB_PROMPT: '1' }).stdout).toContain('kill 1; sleep 12');
});
