import { once } from 'node:events';
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { spawn, spawnSync } from '../childProcess.mjs';
import { freePortOffset } from '../features/common/wire/served';
import { Sandbox } from './sandbox';

const servers = '--bootstrap-server localhost:9092';
const topics = `kafka-topics ${servers}`;
const producer = `kafka-console-producer ${servers} --topic`;
const consumer = `kafka-console-consumer ${servers} --from-beginning --topic`;
const waitFor = 'waitFor() { until grep -qs "$1" "$2"; do sleep 0.02; done; }';

let sandbox: Sandbox;
let work: string;
let environment: Record<string, string>;
beforeAll(() => {
  sandbox = new Sandbox();
  work = join(sandbox.folder, 'work');
  sandbox.run('kafka-lab init --seed 7');
  for (const topic of ['a', 'b']) sandbox.run(`${topics} --create --topic ${topic} --partitions 1`);
  sandbox.run('kafka-lab env --bin bin');
  environment = {
    PATH: `${join(sandbox.folder, 'bin')}:${process.env.PATH}`,
    KAFKA_LAB_HOME: join(work, 'home'),
    TMPDIR: join(work, 'tmp'),
    XDG_DATA_HOME: join(work, 'data'),
    LANG: 'C',
  };
});
afterAll(() => sandbox.remove());

/** Runs a command beside script.sh, with a new copy of the cluster. `onReady` is called when it prints "ready". */
async function run(command: string, script: string | Buffer, onReady?: (pid: number) => void) {
  rmSync(work, { recursive: true, force: true });
  mkdirSync(join(work, 'tmp'), { recursive: true });
  cpSync(sandbox.home, join(work, 'home'), { recursive: true });
  writeFileSync(join(work, 'script.sh'), script);
  const child = spawn('sh', ['-c', command], { cwd: work, env: environment, stdio: 'pipe', detached: true });
  child.stdin.end();
  const printed = { stdout: '', stderr: '' };
  child.stdout.setEncoding('latin1').on('data', (text: string) => {
    printed.stdout += text;
    if (text.includes('ready')) onReady?.(child.pid!);
  });
  child.stderr.setEncoding('latin1').on('data', (text: string) => (printed.stderr += text));
  const [exitCode, signal] = await once(child, 'close');
  return { ...printed, ending: exitCode ?? signal, leftFiles: readdirSync(join(work, 'tmp')) };
}

const inShell = 'exec kafka-lab shell < script.sh';

async function expectLikeBash(
  script: string,
  stdout: RegExp,
  ending: number | string,
  onReady?: (pid: number) => void,
) {
  const expected = await run('exec bash script.sh', script, onReady);
  // Without this check, a mistake in the script would make both results equal.
  expect(expected).toMatchObject({ stdout: expect.stringMatching(stdout), ending });
  expect(await run(inShell, script, onReady)).toEqual(expected);
}

describe('kafka-lab shell script.sh', () => {
  const script = `read -r line; echo "$0 $1 $2 $line"\n${topics} --list\nexit 3\n`;

  test('gives the script its name, its arguments and standard input, as bash does', async () => {
    const expected = await run('echo typed | bash script.sh --help two', script);
    expect(expected).toMatchObject({ stdout: 'script.sh --help two typed\na\nb\n', ending: 3 });
    expect(await run('echo typed | kafka-lab shell script.sh --help two', script)).toEqual(expected);
  });

  test('converts Windows line ends', async () => {
    const answer = await run('echo typed | kafka-lab shell script.sh one two', script.replaceAll('\n', '\r\n'));
    expect(answer).toMatchObject({ stdout: 'script.sh one two typed\na\nb\n', ending: 3 });
  });

  test.each(['in/a.sh', '../work/in/a.sh', '"$PWD/in/a.sh"'])('lets a converted %s find its folder', async (path) => {
    const text = '\ufeffcat "$(dirname "$0")/plan" "$(dirname "$BASH_SOURCE")/plan"\r\n';
    const answer = await run(`mkdir -p in; cp script.sh in/a.sh; echo found > in/plan; kafka-lab shell ${path}`, text);
    expect(answer).toMatchObject({ stdout: 'found\nfound\n', stderr: '', ending: 0 });
  });

  test('names a missing file', async () => {
    expect(await run('kafka-lab shell no.sh', '')).toMatchObject({ stderr: 'There is no file no.sh\n', ending: 1 });
  });
});

describe('kafka-lab shell < script.sh gives the output and exit code of bash script.sh', () => {
  test.each<[name: string, script: string, stdout: RegExp, exitCode: number]>([
    [
      'set -e and traps',
      `set -eE; trap 'echo ERR $?' ERR; trap 'echo EXIT' EXIT\nkafka-lab broker kill 9\necho no`,
      /^ERR 1\nEXIT\n$/,
      1,
    ],
    ['set -u', 'set -u\necho one\necho $missing\necho no\n', /^one\n$/, 1],
    ['set -x and pipefail', `set -xo pipefail\n${topics} --list\nset +x\nkafka-lab nothing | cat\n`, /^a\nb\n$/, 2],
    ['a syntax error after a command', 'echo one\nnothing\nif then\necho no\n', /^one\n$/, 2],
    ['an empty script', '', /^$/, 0],
    [
      'variables, functions, subshells and exit',
      `list() { ${topics} --list "$@"; }\nall=$(list)\n(all=none; exit 3)\necho $? $all $0 $LINENO\nexit 7\necho no`,
      /^3 a b script.sh 4\n$/,
      7,
    ],
    [
      'cd, umask and files',
      `mkdir sub; cd sub; unset KAFKA_LAB_HOME; umask 077; kafka-lab init --seed 1 --quiet
echo retention.ms=5 > 설정
kafka-configs ${servers} --alter --entity-type topics --entity-name a --add-config-file 설정
kafka-lab export copy.json; ls -l copy.json | cut -c1-10; cd ..; kafka-lab status`,
      /-rw-------/,
      1,
    ],
    [
      'exported variables and prefixes',
      `LANG=ko_KR.UTF-8 kafka-lab clock show; KAFKA_LAB_FROM=nowhere; kafka-lab clock show; ${topics} --list
export KAFKA_LAB_FROM NO_COLOR=1 ODD=$'it\\'s "a"\\nLANG=ko #'; ${topics} --list
KAFKA_LAB_HOME="$PWD/it's\\$" kafka-lab status`,
      /^[^\n]*\xec[^\n]*\n.*\(simulated: .*\na\nb\n$/,
      1,
    ],
    [
      'a long here-document, a pipe between tools, and head',
      `${producer} a <<EOF\n${Array.from({ length: 1000 }, (_, line) => `${line} it's $((1 + 1))\n`).join('')}EOF
${consumer} a --max-messages 1000 | ${producer} b\n${consumer} b --timeout-ms 1000 2>/dev/null | tail -1
kafka-lab events | head -1 | wc -l`,
      /^999 it's 2\n *1\n$/,
      0,
    ],
    [
      'a consumer stops when its reader has gone',
      `printf '%0100d\\n' {1..5000} | ${producer} a; ${consumer} a --timeout-ms 1000 2>err | head -1; grep Unable err`,
      /^0+1\nUnable to write/,
      0,
    ],
    [
      'tools that leave the input of a loop alone',
      `printf 'a\\nb\\n' | while read -r name; do kafka-get-offsets ${servers} --topic $name; done
echo kept | { kafka-console-producer --version >/dev/null; kafka-acls ${servers} --list >/dev/null 2>&1; cat; }; cat`,
      /^a:0:0\nb:0:0\nkept\n$/,
      0,
    ],
    [
      'binary and Korean data',
      `printf -- '-한글 %%s \\\\n \\0 \\xff\\n' | ${producer} a; ${producer} a <<< 'one\r'
${consumer} a --max-messages 2`,
      /^-\xed.* %s \\n \0 .*\none\n$/,
      0,
    ],
    [
      'the order of both streams',
      `exec 2>&1; echo x | ${producer} a; ${consumer} a --timeout-ms 500; echo end >&2`,
      /\nx\n.*Processed.*end\n$/s,
      0,
    ],
    [
      'a producer whose input arrives slowly',
      `{ echo one; until kafka-get-offsets ${servers} --topic a | grep -q :1; do sleep 0.1; done
echo two; } | ${producer} a
${consumer} a --max-messages 2`,
      /^one\ntwo\n$/,
      0,
    ],
    [
      'a consumer in the background',
      `${waitFor}\n${consumer} a --max-messages 5 > out & job=$!\necho one | ${producer} a; waitFor one out
kill $job; wait $job; echo $?`,
      /^143\n$/,
      0,
    ],
    [
      'serve in the background',
      `${waitFor}\nkafka-lab serve --port-offset ${freePortOffset()} > out 2>&1 &
waitFor : out; ${topics} --list; kill %1; wait`,
      /^a\nb\n$/,
      0,
    ],
    [
      'other programs and other descriptors',
      `echo a | xargs kafka-get-offsets ${servers} --topic; ${topics} --list --command-config <(echo client.id=x)
exec 7>seven; kafka-lab clock show >&7; wc -l < seven; kafka-lab clock show >&-`,
      /^a:0:0\na\nb\n *1\n$/,
      1,
    ],
    ['a job that outlives the script', '(sleep 0.5; kafka-lab --version) &\nkafka-lab nothing', /^kafka-lab \d/, 2],
  ])('%s', (_, script, stdout, exitCode) => expectLikeBash(script, stdout, exitCode));

  test('a job that outlives the script prints no note while kafka-lab shell is still ending', async () => {
    // $PPID is kafka-lab shell, which cannot end until the job has slept.
    const script = '(sleep 0.5; kill -CONT $PPID; echo slept) &\nkill -STOP $PPID';
    expect(await run(inShell, script)).toEqual({ stdout: 'slept\n', stderr: '', ending: 0, leftFiles: [] });
  });

  test.runIf(spawnSync('timeout', ['--version']).status === 0)('timeout passes a signal to a waiting producer', () =>
    expectLikeBash(
      `mkfifo open; exec 3<>open; echo one >&3; timeout 60 ${producer} a <open &
until kafka-get-offsets ${servers} --topic a | grep -q :1; do sleep 0.1; done; kill $!; wait $!; echo $?`,
      /^143\n$/,
      0,
    ),
  );

  const waiting = `trap 'echo EXIT' EXIT; echo ready | ${producer} a\n`;
  test('Ctrl-C ends a waiting consumer', () =>
    expectLikeBash(`${waiting}${consumer} a --max-messages 2; echo $?`, /^ready\n130\nEXIT\n$/, 0, (pid) =>
      process.kill(-pid, 'SIGINT'),
    ));

  test('Ctrl-C ends the script', () =>
    expectLikeBash(
      "trap 'echo EXIT' EXIT; sh -c 'echo ready; exec sleep 20'; echo no",
      /^ready\nEXIT\n$/,
      'SIGINT',
      (pid) => process.kill(-pid, 'SIGINT'),
    ));

  test('a signal for the script alone runs its trap', () =>
    expectLikeBash("trap 'echo TERM; exit 5' TERM; echo ready; while :; do sleep 0.05; done", /TERM\n$/, 5, (pid) =>
      process.kill(pid, 'SIGTERM'),
    ));
});

test('a signal for the group reaches the script once, also if the shell notices it last', async () => {
  const script = `trap 'echo INT' INT; trap 'echo TERM; exit 5' TERM
witness() { pgrep -P $PPID -x cat; }
first=$(witness); kill -INT $first $$; while kill -0 $first 2>/dev/null; do sleep 0.02; done
kill -INT $PPID; until [ "$(witness)" ]; do sleep 0.02; done
kill -TERM $PPID; while :; do sleep 0.02; done`;
  expect(await run(inShell, script)).toMatchObject({ stdout: 'INT\nTERM\n', ending: 5 });
});

test('the tools of a script start no further Node process', async () => {
  const script = `mkdir fake; printf '#!/bin/sh\\nexit 99\\n' > fake/node; chmod +x fake/node
PATH=$PWD/fake:$PATH; set -e
for name in a b; do echo $name | ${producer} a; done; echo "$(${consumer} a --max-messages 2 | tr a-z A-Z)"
echo a | xargs kafka-get-offsets.sh ${servers} --topic; eval "$(kafka-lab env)"; kafka-lab settle`;
  expect(await run(inShell, script)).toMatchObject({ stdout: 'A\nB\na:0:2\n', ending: 0 });
});

test('a script from a pipe runs in the working directory, under the name "script"', async () => {
  const result = await run('cat script.sh | kafka-lab shell', '#!/bin/bash\npwd > where\nnothing');
  expect(result).toMatchObject({ stderr: 'script: line 3: nothing: command not found\n', ending: 127 });
  expect(readFileSync(join(work, 'where'), 'utf8')).toMatch(/\/work\n$/);
});

test.each([
  ['CR LF', Buffer.from(`./kafka-topics.sh ${servers} \\\r\n --list\r\nquit 3\r\n`)],
  ['UTF-16', Buffer.from(`\ufeff./kafka-topics.sh ${servers} --list\r\nquit 3`, 'utf16le')],
])('a script with %s, ./kafka-topics.sh and quit runs, although bash refuses them', async (_, script) => {
  expect(await run(inShell, script)).toMatchObject({ stdout: 'a\nb\n', stderr: '', ending: 3 });
});
