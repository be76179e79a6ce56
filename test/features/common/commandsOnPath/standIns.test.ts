import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const names = ['ssh', 'sudo', 'systemctl', 'kubectl'];

/** Mocks stand for the computer's programs. They come first on its PATH, so no real one is reached. */
function computerWithMocks() {
  const sandbox = new Sandbox();
  onTestFinished(() => sandbox.remove());
  const write = (folder, name, line) => {
    mkdirSync(join(sandbox.folder, folder), { recursive: true });
    writeFileSync(join(sandbox.folder, folder, name), `#!/bin/sh\n${line}\n`, { mode: 0o755 });
  };
  for (const name of names) write('mocks', name, `touch reached; echo "real ${name} $*"`);
  write('own', 'ssh', 'echo "own ssh $*"');
  return { sandbox, wasReached: () => existsSync(join(sandbox.folder, 'reached')) };
}

describe.each([
  ['env --clock', (script) => `eval "$(kafka-lab env --clock)"; ${script}`],
  ['kafka-lab shell', (script) => `echo '${script}' | kafka-lab shell`],
])('under %s', (_, lineOf) => {
  const run = ({ sandbox }, script) =>
    sandbox.shell(`kafka-lab init --seed 7 --clock script --quiet; PATH="$PWD/mocks:$PATH"; ${lineOf(script)}`);

  test('a script reaches no program for real servers', () => {
    const computer = computerWithMocks();
    const { stdout, stderr } = run(computer, `for name in ${names.join(' ')}; do $name kafka1; echo $?; done`);
    expect(stdout).toBe('1\n1\n1\n1\n');
    expect(stderr.match(/(?<=KAFKA_LAB_ALLOW=)\w+$/gm)).toEqual(names);
    expect(computer.wasReached()).toBe(false);
  });

  test("the user's stand-in wins, and the variable allows only the named programs", () => {
    const script = 'export KAFKA_LAB_ALLOW=sudo,ssh; sudo a; ssh b; kubectl c; PATH="$PWD/own:$PATH"; ssh d';
    expect(run(computerWithMocks(), script).stdout).toBe('real sudo a\nreal ssh b\nown ssh d\n');
  });
});
