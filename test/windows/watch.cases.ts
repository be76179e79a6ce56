// `watch` needs a console. Wine makes one from a terminal of Linux, which `script` of util-linux provides.
import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type Computer, packageFolder } from './computer';
import { test } from './harness';
import { settings } from './settings';

test(
  'it follows changes and a restored snapshot, and q ends it',
  async (computer) => {
    await computer.output('kafka-lab init --seed 7 --clock script');
    await computer.output('kafka-lab snapshot save healthy');
    startOnConsole(computer);
    try {
      await waitForScreen(computer, /q\W+quit/);
      await computer.output('kafka-lab broker kill 1');
      await waitForScreen(computer, /process\W+killed/);
      await computer.output('kafka-lab snapshot restore healthy');
      await computer.output('kafka-topics --bootstrap-server localhost:9092 --create --topic payments');
      await waitForScreen(computer, /payments/);
    } finally {
      computer.write('quit', '');
    }
    while (!existsSync(computer.path('exit-code'))) await setTimeout(50);
    assert.equal(computer.read('exit-code'), '0\n');
  },
  { skipBecause: settings.isWine ? undefined : 'the harness has a console only under wine' },
);

/** Starts `kafka-lab watch`. It writes to the file `screen`, and gets the key q when the file `quit` appears. */
function startOnConsole(computer: Computer): void {
  const launcher = join(packageFolder, 'dist', 'bin', 'kafka-lab.cjs');
  computer.write('watch.sh', `stty cols 100 rows 40; wine '${process.execPath}' '${launcher}' watch`);
  computer.write('screen', '');
  const typeKey = 'while [ -e watch.sh ] && [ ! -e quit ]; do sleep 0.1; done; printf q';
  const watch = `(${typeKey}) | script -qfec 'sh watch.sh' screen; echo $? > code; mv code exit-code`;
  computer.runOnLinux(`(${watch}) < /dev/null > /dev/null 2>&1 &`);
}

async function waitForScreen(computer: Computer, pattern: RegExp): Promise<void> {
  const readScreen = () => computer.read('screen').replaceAll(/\u001b\[[\d;?]*[A-Za-z]/g, ' ');
  while (!pattern.test(readScreen())) {
    assert.ok(!existsSync(computer.path('exit-code')), `watch has ended:\n${readScreen()}`);
    await setTimeout(50);
  }
}
