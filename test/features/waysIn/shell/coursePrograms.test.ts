import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TypedShell } from '../../course/labs/verdict/prompt';

test('a missing program of a course gets a replacement', async () => {
  const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '' });
  expect(await shell.type('bin/jps | wc -l')).toContain('kafka-lab broker kill ID');
  expect(await shell.type('true && A=1 bin/zkServer.sh stop')).toContain('zookeeper-server-stop');
  expect(await shell.type('bin/podman ps')).toContain('init --compose');
  expect(await shell.type('echo jps # podman')).toBe('jps\n');
  writeFileSync(join(shell.folder, 'work', 'jps'), 'echo mine', { mode: 0o755 });
  expect(await shell.type('./jps')).not.toContain('not simulated');
});

test('only the first start with -daemon says how to kill the node', async () => {
  const shell = await TypedShell.open({ KAFKA_LAB_NO_HINTS: '' });
  await shell.typeAll(
    'kafka-lab init --kafka-home --profile 3.9-zk',
    'zookeeper-server-start -daemon config/zookeeper.properties',
  );
  const start = 'kafka-server-start -daemon config/server.properties';
  expect(await shell.type(start)).toContain('kafka-lab broker kill 0');
  await shell.type('kafka-lab broker stop 0');
  expect(await shell.type(start)).toMatch(/^kafka-lab: Broker 0 is running again\.(?!.*kill)/s);
});

test('help says that other programs are real', async () => {
  expect(await (await TypedShell.open({})).type('help')).toContain('systemctl and rm, are real');
});
