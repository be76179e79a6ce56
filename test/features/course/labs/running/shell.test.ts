import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ShellEndedError, type ToolCall, type ToolResult } from '../../../../../src/host/interfaces/shell';
import { LabBash } from '../../../../../src/host/node/shell/labBash';

let folder: string;
let shell: LabBash;
let calls: ToolCall[];
/** Runs before a tool answers. */
let beforeAnswer: () => unknown;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'kafka-lab-shell-'));
  calls = [];
  beforeAnswer = () => undefined;
  const tools = new Map([
    ['reader', { readsInput: true }],
    ['kafka-tool', { readsInput: false }],
  ]);
  /** A fake tool. It prints its call, a text with shell syntax, and its input. Its exit code counts its arguments. */
  const answer = async (call: ToolCall): Promise<ToolResult> => {
    calls.push(call);
    await beforeAnswer();
    return {
      texts: [
        { stream: 1, text: `${call.name} ${call.argv.join('|')}\n` },
        { stream: 2, text: `it's $HOME \\n\n` },
        { stream: 1, text: Buffer.from(call.input).toString().toUpperCase() },
      ],
      exitCode: call.argv.length,
    };
  };
  shell = new LabBash(folder, tools, answer, /* linksFolder */ folder);
});
afterEach(() => {
  shell.close();
  rmSync(folder, { recursive: true, force: true });
});

test('a tool gets its arguments, and its output on both streams keeps its order', async () => {
  expect(await shell.run(`kafka-tool 'a b' "" $'x\\ny'`)).toEqual({
    output: "kafka-tool a b||x\ny\nit's $HOME \\n\n",
    exitCode: 3,
  });
  expect((await shell.run('kafka-tool.sh 2>/dev/null')).output).toBe('kafka-tool \n');
  expect((await shell.run('kafka-tool >/dev/null')).output).toBe("it's $HOME \\n\n");
});

test('tools work in pipelines, loops and here-documents', async () => {
  expect((await shell.run("printf 'a\\nb' | reader 2>/dev/null | reader 2>/dev/null")).output).toBe(
    'reader \nREADER \nA\nB',
  );
  expect((await shell.run('reader 2>/dev/null <<EOF\none\nEOF')).output).toBe('reader \nONE\n');
  const loop = 'printf \'1\\n2\\n\' | while read -r n; do kafka-tool "$n" 2>/dev/null; done';
  expect((await shell.run(loop)).output).toBe('kafka-tool 1\nkafka-tool 2\n');
  expect((await shell.run('x=$(kafka-tool 2>/dev/null) && echo "got $x"')).output).toBe('got kafka-tool \n');
  expect((await shell.run('reader')).exitCode).toBe(0);
});

test('variables, functions and the working directory stay from one command to the next', async () => {
  await shell.run('export KAFKA_LAB_HOME=here; mkdir sub; cd sub; say() { echo "said $1"; }');
  expect((await shell.run('say it; basename "$PWD"; kafka-tool >/dev/null 2>&1')).output).toBe('said it\nsub\n');
  expect(calls[0]).toMatchObject({ home: 'here', folder: join(folder, 'work', 'sub') });
});

test('a syntax error is reported, and the next command runs', async () => {
  expect(await shell.run("echo 'open")).toMatchObject({ exitCode: expect.any(Number) });
  expect((await shell.run('nothing-like-it')).output).toContain('command not found');
  expect((await shell.run('echo on')).output).toBe('on\n');
});

test('a shell that has exited is reported', async () => {
  await expect(shell.run('exit 3')).rejects.toThrow(ShellEndedError);
  await expect(shell.run('echo on')).rejects.toThrow(ShellEndedError);
});

test('a shell that exits while a tool runs leaves no pending file operation', async () => {
  const pending = () => process.getActiveResourcesInfo().filter((name) => name === 'FSReqPromise').length;
  const bash = (shell as unknown as { bash: { pid: number } }).bash.pid;
  // Kill the process group of bash just after the fake tool has returned its result, before `shell.run` has finished.
  beforeAnswer = () => setImmediate(() => process.kill(-bash, 'SIGKILL'));
  await expect(shell.run('kafka-tool')).rejects.toThrow(ShellEndedError);
  await expect.poll(pending).toBe(0);
});

test.each([
  ['answers', () => undefined],
  ['fails', () => readdirSync(folder)],
])('a tool that %s after the shell and its folder are gone causes no unhandled error', async (_, finish) => {
  let continueTool = (_value: unknown) => undefined;
  beforeAnswer = () => {
    shell.close();
    return new Promise((resolve) => (continueTool = resolve)).then(finish);
  };
  await expect(shell.run('kafka-tool')).rejects.toThrow(ShellEndedError);
  rmSync(folder, { recursive: true });
  continueTool(undefined);
  await expect((shell as unknown as { callQueue: Promise<void> }).callQueue).resolves.toBeUndefined();
});
