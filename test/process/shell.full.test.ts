import type { ChildProcess } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { spawn, spawnSync } from '../childProcess.mjs';
import { hasScript } from '../machine';
import { launcherText, Sandbox } from './sandbox';

const ctrlC = '\u0003';
/** Deletes the line that was typed so far. */
const ctrlU = '\u0015';

let sandbox: Sandbox;
let child: ChildProcess | undefined;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => {
  child?.kill('SIGKILL');
  sandbox.remove();
});

/** A kafka-lab shell on a terminal. */
class Terminal {
  private text = '';
  /** The length of the part of `text` that `prompt` has already returned. */
  private seen = 0;

  /** @param kind a dumb terminal has no Tab completion */
  constructor(kind: 'dumb' | 'xterm' = 'dumb', words = 'shell') {
    const command = `${launcherText} ${words}`;
    const environment = { ...process.env, KAFKA_LAB_HOME: sandbox.home, TERM: kind, NO_COLOR: '1', COLUMNS: '200' };
    child = spawn('script', ['-qec', command, '/dev/null'], { cwd: sandbox.folder, env: environment });
    child.stdout!.on('data', (bytes: Buffer) => (this.text += bytes.toString()));
  }

  /** Waits for the next prompt, and returns the new output including that prompt, without escape sequences. */
  async prompt(): Promise<string> {
    for (;;) {
      const shown = this.text.slice(this.seen);
      const end = /\S \$ (?:\u001b\[\d*[GJ])*$/.exec(shown);
      if (end) {
        this.seen = this.text.length;
        return shown.replace(/\u001b\[[\d;]*[A-Za-z]|\r/g, '');
      }
      await sleep(10);
    }
  }

  /** Waits until the terminal shows a text. */
  async shows(text: string): Promise<void> {
    while (!this.text.includes(text, this.seen)) await sleep(10);
  }

  async type(line: string): Promise<string> {
    child!.stdin!.write(`${line}\n`);
    return this.prompt();
  }
}

describe.runIf(hasScript)('kafka-lab shell (skipped where there is no script of util-linux)', () => {
  test('ends when its terminal is closed', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    const pid = /shell (\d+)/.exec(await terminal.type('echo shell $PPID'))![1]!;
    const isRunning = () => /^[^Z]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' }).stdout);
    expect(isRunning()).toBe(true);
    child!.kill('SIGKILL');
    await expect.poll(isRunning).toBe(false);
  });

  test('practice judges each line, keeps the cluster until Enter, and ends with its round', async () => {
    writeFileSync(
      join(sandbox.folder, 'a.yaml'),
      '{title: a, goal: Two?, answer: 2, solution: [c], other: [d], wrong: [e]}',
    );
    const terminal = new Terminal('dumb', 'practice keep-for-days a.yaml');
    const [, topic, days] = /1\/2 .*`(\w+)` for (\d+) days/.exec(await terminal.prompt())!;
    const alter = `kafka-configs --bootstrap-server localhost:9092 --alter --topic ${topic} --add-config retention.ms=`;
    expect(await terminal.type(`${alter}25920000`)).toContain('✗ That is 7.2 hours.');
    expect(await terminal.type('hint')).not.toContain('✗');
    expect(await terminal.type(`${alter}$((${days} * 86400000))`)).toMatch(/✓ Right\.[\s\S]*Enter goes on/);
    expect(await terminal.type('kafka-topics --bootstrap-server localhost:9092 --list')).toContain(topic);
    expect(await terminal.type('')).toMatch(/2\/2 .*Two\?/);
    expect(await terminal.type('')).not.toContain('skip');
    expect(await terminal.type('broker 2')).toContain('✓ Right.');
    child!.stdin!.write('\n');
    // The first exercise had a wrong try.
    await terminal.shows('You knew 1 of 2.');
    await expect.poll(() => child!.exitCode).toBe(0);
  });

  test('runs tools in all spellings, and the programs of bash', async () => {
    const terminal = new Terminal();
    expect(await terminal.prompt()).toContain('no cluster yet $ ');
    expect(await terminal.type('kafka-lab init --seed 7 --clock script')).toContain('00:00:00 3/3 brokers $ ');
    const create = './kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders';
    expect(await terminal.type(create)).toContain('Created topic orders.');
    expect(await terminal.type('kafka-lab broker kill 1')).toContain('2/3 brokers $ ');
    const list = 'kafka-topics --bootstrap-server localhost:9093 --list';
    expect(await terminal.type(`${list} | tr a-z A-Z`)).toContain('\nORDERS\n');
    expect(await terminal.type(`./${list.replace(' ', '.sh ')} | tr a-z A-Z`)).toContain('\nORDERS\n');
    await terminal.type('mkdir -p deeper && cd deeper && export WORD=there');
    expect(await terminal.type('echo "$(basename $PWD) $WORD"')).toContain('\ndeeper there\n');
    expect(await terminal.type("kafka-lab produce orders 'a b'")).toContain('Wrote 1 record to orders');
  });

  test('keeps variables, functions and the exit code from one line to the next', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    await terminal.type('word=kept; declare -a list=(a b); twice() { echo "$1$1"; }');
    await terminal.type('kafka-lab nothing');
    expect(await terminal.type('echo $? $word $(twice "$list")')).toContain('\n2 kept aa\n');
    await terminal.type('(exit 4) &');
    expect(await terminal.type('wait $!; echo $?')).toContain('\n4\n');
    await terminal.type('export WORD=exported; fi');
    expect(await terminal.type('echo $word')).toContain('\nkept\n');
    await terminal.type('export WORD=exported; set -e');
    await terminal.type('false');
    expect(await terminal.type('echo $WORD')).toContain('\nexported\n');
  });

  test('a script on a terminal has the colours and the width that it has in bash', async () => {
    sandbox.run('kafka-lab init --seed 7 --clock script');
    const script = 'kafka-lab status; NO_COLOR=1 kafka-lab status; kafka-lab status | cat';
    writeFileSync(join(sandbox.folder, 'script.sh'), script);
    const show = (command: string) => sandbox.onTerminal(`stty cols 50; ${command}`, [], { PAGER: '' });
    const shown = await show('kafka-lab shell < script.sh');
    expect(shown).toContain('\u001b[');
    expect(shown).toBe(await show('bash script.sh'));
  });

  test('continues reading while a loop or a here-document is open', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    expect(await terminal.type("cat > shop.txt <<'EOF'\nit's open\nEOF")).not.toContain('command not found');
    expect(await terminal.type('for word in $(cat shop.txt); do\necho "- $word"; done')).toContain(
      "\n- it's\n- open\n",
    );
  });

  test('accepts a line that was copied from a lab with its prompt', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    expect(await terminal.type('    $ echo from a lab')).toContain('\nfrom a lab\n');
  });

  test('runs several pasted lines one after the other', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    child!.stdin!.write('kafka-lab init --seed 7 --clock script\rkafka-lab broker kill 1\rkafka-lab broker st');
    await terminal.shows('2/3 brokers $ kafka-lab broker st');
    expect(await terminal.type('art 1')).toContain('3/3 brokers $ ');
  });

  test('reports when the step of a lab is done', async () => {
    sandbox.run('kafka-lab lab start 1');
    const terminal = new Terminal();
    expect(await terminal.prompt()).toMatch(/Create a topic.*00:00:00 lab 1\.1 \$ /s);
    const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment';
    expect(await terminal.type(`${create} 1:2:3,2:3:1,3:1:2`)).toContain('Step 1 is done.');
    expect(await terminal.type('kafka-lab status')).not.toContain('Step 1 is done.');
  });

  test('does not block another process that replaces the cluster', async () => {
    const terminal = new Terminal('xterm');
    await terminal.prompt();
    await terminal.type('kafka-lab init --seed 7 --clock script');
    await terminal.type('kafka-lab broker kill 1');
    child!.stdin!.write('kafka-lab broker start \t');
    await terminal.shows('kafka-lab broker start 1');
    expect(sandbox.run('kafka-lab reset --yes')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(await terminal.type(`${ctrlU}kafka-lab reset --yes`)).toContain('3/3 brokers $ ');
  });

  test('Ctrl-C in one producer does not end the next one', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    await terminal.type('kafka-lab init --seed 7 --clock script');
    for (const keys of [ctrlC, '\u0004']) {
      child!.stdin!.write('kafka-console-producer --bootstrap-server localhost:9092 --topic a\n');
      await terminal.shows('>');
      child!.stdin!.write(keys);
      await terminal.prompt();
    }
    expect(await terminal.type('echo $?')).toContain('\n0\n');
  });

  test('survives Ctrl-C, which stops only the running command', async () => {
    const terminal = new Terminal();
    await terminal.prompt();
    await terminal.type('kafka-lab init --seed 7 --clock script');
    // The terminal also shows the typed line. Because of the quotes, only the command's output contains "begun".
    // One process prints and sleeps, because Ctrl-C between two commands would reach neither.
    child!.stdin!.write('sh -c "echo be\'gun\'; exec sleep 100"\n');
    await terminal.shows('begun');
    child!.stdin!.write(ctrlC);
    expect(await terminal.prompt()).toContain('3/3 brokers $ ');
    await terminal.type('word=here; spin() { while :; do sh -c "echo be\'gun\'; exec sleep 100"; done; }');
    child!.stdin!.write('for each in 1 2; do spin; done; word=wrong\n');
    await terminal.shows('begun');
    child!.stdin!.write(ctrlC);
    await terminal.prompt();
    expect(await terminal.type('echo $? still $word')).toContain('\n130 still here\n');
    await terminal.type('pause() { sh -c "echo be\'gun\'; exec sleep 100"; }');
    for (const rest of ['; word=wrong', '|| word=wrong', '; (touch wrong)']) {
      child!.stdin!.write(`pause ${rest}\n`);
      await terminal.shows('begun');
      child!.stdin!.write(ctrlC);
      await terminal.prompt();
      expect(await terminal.type('echo $? $word wrong* $(shopt -p extdebug)')).toContain('\n130 here wrong* shopt -u');
    }
  });
});
