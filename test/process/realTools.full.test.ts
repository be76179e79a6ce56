import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { spawnSync } from '../childProcess.mjs';
import { hasScript } from '../machine';
import { projectFolder, Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const at = (path) => join(sandbox.folder, path);
const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
const init = 'kafka-lab init --force --seed 1 --quiet';
const simulated = `kafka-lab: this kafka-topics is simulated. Its cluster is in ${sandbox.home}\n`;
const onTerminal = (line, environment = {}) =>
  sandbox.onTerminal(line, [], { LC_ALL: 'C', KAFKA_HOME: '', ...environment });

function writeProgram(path, text, mode = 0o755) {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), `#!/bin/sh\n${text}\n`, { mode });
}

beforeAll(() => {
  writeProgram('apache/bin/kafka-topics.sh', 'echo REAL');
  writeProgram('confluent/bin/kafka-configs', 'echo REAL # of /home/ann/kafka-lab/bin');
  writeProgram('cellar/kafka-topics', 'echo REAL');
  mkdirSync(at('brew'));
  symlinkSync('../cellar/kafka-topics', at('brew/kafka-topics'));
  sandbox.run(init);
});

describe.skipIf(!hasScript)('beside a real Kafka', () => {
  test.each([
    ['apache/bin/kafka-topics.sh', init],
    ['brew/kafka-topics', 'kafka-lab lab check'],
    ['confluent/bin/kafka-configs', 'kafka-lab drill start no-such-drill'],
  ])('%s first on the PATH is named by %s', async (tool, command) => {
    const shown = await onTerminal(`PATH=${dirname(at(tool))}:$PATH; ${command}`);
    expect(shown).toContain(`kafka-lab: ${at(tool)} is a real Kafka tool`);
  });

  const shells = ['bash', 'zsh', 'fish'].filter((shell) => spawnSync(shell, ['--version']).status === 0);
  test.each(shells)('the line of the warning makes %s safe, also after it has run the real tool', async (shell) => {
    const realFirst = `PATH=${at('apache/bin')}:$PATH`;
    const safeLine = (await onTerminal(`${realFirst}; ${init}`)).trim().split('\n').at(-1);
    const listWithSh = list.replace(' ', '.sh ');
    writeFileSync(at('typed'), [listWithSh, safeLine, init, listWithSh, ''].join('\n'));
    expect(await onTerminal(`${realFirst} ${shell} typed`, { HOME: sandbox.folder })).toBe(`REAL\n${simulated}\n`);
  });

  test('KAFKA_HOME alone is enough for both hints', async () => {
    const shown = await onTerminal(`${init}; ${list}`, { KAFKA_HOME: at('apache') });
    expect(shown).toContain(`KAFKA_HOME leads to the real Kafka tool ${at('apache/bin/kafka-topics.sh')}`);
    expect(shown).toContain(simulated);
  });

  test('a pipe and a redirected standard error get no hint', async () => {
    const line = `PATH=$PATH:${at('apache/bin')}; ${init} | cat; ${list} | cat; ${list} 2>errors; cat errors`;
    expect(await onTerminal(line)).toBe('\n\n');
  });

  test('other installations of kafka-lab, and files that cannot run, are no real tools', async () => {
    writeProgram('pnpm/kafka-topics.sh', 'exec node "$basedir/../other/dist/bin/kafka-topics.cjs" "$@"');
    writeProgram('asdf/kafka-acls', '# asdf-plugin: nodejs 22.14.0\nexec asdf exec "kafka-acls" "$@"');
    writeProgram('odd/kafka-cluster', '', 0o644);
    mkdirSync(at('odd/kafka-storage'));
    symlinkSync('gone', at('odd/kafka-features'));
    symlinkSync(join(projectFolder, 'dist/bin/kafka-jmx.cjs'), at('odd/kafka-jmx'));
    const folders = ['pnpm', 'asdf', 'odd', 'odd/kafka-cluster', 'missing'].map(at).join(':');
    expect(await onTerminal(`PATH=${folders}:$PATH; ${init}; ${list}`)).toBe('\n');
  });

  test('kafka-lab shell needs no warning, and its tools say that they are simulated', async () => {
    const shown = await sandbox.onTerminal(
      `PATH=${at('apache/bin')}:$PATH kafka-lab shell`,
      [
        ['Take the course', 'kafka-lab init --force --seed 1\n'],
        ['Look at it', `${list} </dev/null; trogdor.sh\n`],
        ['trogdor is not simulated', 'exit\n'],
      ],
      { LC_ALL: 'C' },
    );
    expect(shown).toContain(simulated);
    expect(shown).not.toContain('real Kafka tool');
  });
});

test('kafka-lab env moves its folder in front of a real tool', () => {
  const env = 'eval "$(kafka-lab env)"';
  const line = `${env}; PATH=${at('brew')}:$PATH; kafka-topics; ${env}; ${list}`;
  expect(sandbox.shell(line)).toEqual({ stdout: 'REAL\n\n', stderr: '', exitCode: 0 });
});

describe("a script that finds only a parent folder's cluster", () => {
  const inSubfolder = (line, realFolder = at('apache/bin')) =>
    `mkdir -p project/jobs; cd project; unset KAFKA_LAB_HOME; ${init}; PATH=$PATH:${realFolder}; cd jobs; ${line}`;

  test('is refused if a real Kafka is on the PATH', () => {
    expect(sandbox.shell(inSubfolder(list))).toEqual({
      stdout: '',
      stderr: expect.stringContaining(`the PATH also has a real Kafka in ${at('apache/bin')}. `),
      exitCode: 1,
    });
  });

  test.each([
    ['without a real Kafka', inSubfolder(list, at('nowhere'))],
    ["in the cluster's own folder", inSubfolder(`cd ..; ${list}`)],
    ['with KAFKA_LAB_HOME', inSubfolder(`KAFKA_LAB_HOME=../.kafka-lab ${list}`)],
    ['after kafka-lab env', inSubfolder(`eval "$(kafka-lab env)"; ${list}`)],
    ['after kafka-lab env --bin', inSubfolder(`kafka-lab env --bin ../bin > /dev/null; ../bin/${list}`)],
  ])('gets an answer %s', (_, line) => {
    expect(sandbox.shell(line)).toEqual({ stdout: '\n', stderr: '', exitCode: 0 });
  });

  test.runIf(hasScript)('gets an answer if only its input is a terminal', async () => {
    expect(await onTerminal(inSubfolder(`${list} > out 2>&1; echo "exit $?"`))).toMatch(/exit 0\n$/);
  });
});
