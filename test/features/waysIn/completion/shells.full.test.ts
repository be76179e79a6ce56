import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { shellQuote } from '../../../../src/base/text/shell';
import { spawnSync } from '../../../childProcess.mjs';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';
import { expectWithinTimeLimit } from '../../../soon';

// A companion is a background process of kafka-lab. It answers the Tab presses of one shell, so that Node need not
// start for each of them. It keeps its files in a folder below TMPDIR. In the sandbox, path/kafka-lab is the command.

const canTest = (shell: string) => hasScript && spawnSync(shell, ['-c', 'true']).status === 0;

let sandbox: Sandbox;
let temporary: string;
beforeEach(() => {
  sandbox = new Sandbox();
  temporary = join(sandbox.folder, 'with a blank');
  mkdirSync(temporary);
  sandbox.run('kafka-lab init --seed 1');
  for (const topic of ['orders', 'payments'])
    sandbox.run(`kafka-topics --bootstrap-server localhost:9092 --create --topic ${topic}`);
});
afterEach(() => {
  sandbox.remove();
});

/** Waits until all companions have deleted their folders. If a folder stays, the test times out. */
async function waitForCompanionsToEnd(): Promise<void> {
  while (readdirSync(temporary).some((name) => name.startsWith('kafka-lab'))) await sleep(50);
}

const showArguments = `kafka-topics() { printf '[%s]' "$@"; }`;
/**
 * The command that starts each shell, its startup file, and the lines for that file. The lines make the prompt show
 * the current folder, and make kafka-topics print its arguments.
 */
const shells = {
  bash: { command: 'bash --rcfile user/start', file: 'start', lines: `PS1='\\W>'; ${showArguments}` },
  zsh: { command: 'zsh -i', file: '.zshrc', lines: `PS1='%1d>'; ${showArguments}` },
  fish: {
    command: 'fish -i',
    file: 'fish/config.fish',
    lines: `function fish_prompt; echo (basename $PWD)'>'; end; function kafka-topics; printf '[%s]' $argv; end`,
  },
} as const;

describe.each(Object.entries(shells))('Tab in %s', (name, { command, file, lines }) => {
  test.runIf(canTest(name))('is answered by a companion, which ends with the shell (if installed)', async () => {
    const { folder } = sandbox;
    const user = join(folder, 'user');
    // If this folder is missing, fish starts a background process that generates completions into it.
    mkdirSync(join(user, 'fish', 'generated_completions'), { recursive: true });
    writeFileSync(join(user, file), `${lines}\n${sandbox.shell(`kafka-lab completion ${name}`).stdout}`);
    const other = { KAFKA_LAB_HOME: join(folder, 'other', '.kafka-lab') };
    sandbox.run('kafka-lab init --seed 1', other);
    sandbox.run('kafka-topics --bootstrap-server localhost:9092 --create --topic shipments', other);
    // This script waits for the companion, and then deletes kafka-lab. After that only the companion can answer.
    writeFileSync(join(folder, 'warm'), 'until [ -e "$TMPDIR"/*/answer ]; do sleep 0.05; done; rm path/kafka-lab');
    const answer = '[--topic][shipments][--config][unclean.leader.election.enable=true]';
    const fileAnswer = '[--topic][zz][--command-config][../warm]';
    const shown = await sandbox.onTerminal(
      command,
      // Each pair has the text to wait for, and the keys to type then.
      [
        [`${basename(folder)}>`, 'kafka-topics --topic ord\t\r'],
        ['[--topic][orders]', 'sh warm; export KAFKA_LAB_HOME=; cd other\r'],
        ['other>', 'kafka-topics --topic s\t--config uncl\tt\t\r'],
        [answer, 'kafka-topics --topic zz\t --command-config ../war\t\r'],
        [fileAnswer, 'exit\r'],
      ],
      { HOME: user, ZDOTDIR: user, XDG_CONFIG_HOME: user, XDG_DATA_HOME: user, TMPDIR: temporary, TERM: 'xterm' },
    );
    expect(shown).toContain(answer);
    expect(shown).toContain(fileAnswer);
    await waitForCompanionsToEnd();
  });
});

/**
 * Runs lines in a bash without a terminal, with options that users may have set. The lines can call the functions of
 * tab.bash: `tab LINE` prints the completions, `warm` waits until a companion answers, and `timed LINE N` prints the
 * durations of N completions in ms.
 */
function bash(lines: string, environment: Readonly<Record<string, string>> = {}) {
  sandbox.shell('kafka-lab --version');
  const start = `set -euo pipefail -o noclobber; . ${shellQuote(join(import.meta.dirname, 'tab.bash'))}`;
  // With `set -m`, the shell gets its own process group. So a test can send it a signal, as Ctrl-C does.
  const command = `set -m; bash -c ${shellQuote(`${start}\n${lines}`)} & set +m; wait $!`;
  return sandbox.shell(command, { TMPDIR: temporary, ...environment });
}

describe('Tab completion in bash', () => {
  test('does not hang when Tab is repeated', () => {
    const { stdout } = bash('tab "kafka-topics --topic o"; warm; timed "kafka-topics --topic p" 7');
    const [first, ...times] = stdout.trim().split('\n');
    expect([first, times.length]).toEqual(['orders', 7]);
    expectWithinTimeLimit(Math.min(...times.map(Number)), 50, 'Tab', 'wall');
  });

  test('starts a new companion without a message if the old one was killed', () => {
    const { stdout, stderr } = bash(`warm; pkill -KILL -f "accompany $$ "; touch -t 200001010000 "$TMPDIR"/*
      tab "kafka-topics --topic o"; warm; tab "kafka-topics --topic p"; ls "$TMPDIR" | grep -c .`);
    expect([stdout, stderr]).toEqual(['orders\npayments\n1\n', '']);
  });

  test('uses the same companion in subshells', () => {
    const { stdout } = bash(`(tab "kafka-topics --topic o"); (tab "kafka-topics --topic p"); ls "$TMPDIR" | grep -c .`);
    expect(stdout).toBe('orders\npayments\n1\n');
  });

  test('keeps its companion after Ctrl-C at the prompt', () => {
    const { stdout } = bash(`tab "kafka-topics --topic o"; warm; rm path/kafka-lab
      trap : INT; kill -INT -- -$$; tab "kafka-topics --topic p"`);
    expect(stdout).toBe('orders\npayments\n');
  });

  test('works without a companion: then each Tab runs kafka-lab', () => {
    const { stdout, stderr } = bash(`tab "kafka-topics --topic o"; tab "kafka-topics --topic p"`, {
      TMPDIR: '/no/such',
    });
    expect([stdout, stderr]).toEqual(['orders\npayments\n', '']);
  });

  test('ends its companion if another kafka-lab is installed', () => {
    const installed = sandbox.copyPackage();
    sandbox.shell(`ln -sf ${shellQuote(join(installed, 'bin', 'kafka-lab.cjs'))} path/kafka-lab`);
    const { stdout } = bash(`tab "kafka-topics --topic o"; warm; touch package/dist/modules.js
      while [ -e "$TMPDIR/kafka-lab-tab-$$" ]; do sleep 0.05; done; tab "kafka-topics --topic p"`);
    expect(stdout).toBe('orders\npayments\n');
  });
});
