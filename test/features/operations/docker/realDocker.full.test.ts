import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { serviceContext } from '../../../../src/entry/commands';
import { shellTools } from '../../../../src/features/waysIn/shell/toolCall';
import { portableShell } from '../../../../src/host/portableShell';
import { innerInvocation, runWithInvocation } from '../../../../src/host/process/commandState';
import { capturingStreams } from '../../../../src/host/terminal/streams';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';
import { composeFile } from './composeFile';

// Fakes stand for the computer's docker and sudo. They are first on the PATH, so no test can reach the real ones.

const init = 'kafka-lab init --compose compose.yaml --seed 1 --clock script --quiet --force';
const withFakes = 'PATH="$PWD/fakes:$PATH"';
let sandbox: Sandbox;

beforeEach(() => {
  sandbox = new Sandbox();
  mkdirSync(join(sandbox.folder, 'fakes'));
  for (const name of ['docker', 'docker-compose', 'sudo']) {
    const script = `#!/bin/sh\necho "${name} $*" >>'${sandbox.folder}/calls'\nexit 7\n`;
    writeFileSync(join(sandbox.folder, 'fakes', name), script, { mode: 0o755 });
  }
  writeFileSync(join(sandbox.folder, 'compose.yaml'), composeFile());
});
afterEach(() => rmSync(sandbox.folder, { recursive: true }));

function runScript(...lines: string[]) {
  writeFileSync(join(sandbox.folder, 'script.sh'), `${lines.join('\n')}\n`);
  return sandbox.shell(`${withFakes} KAFKA_LAB_ALLOW=sudo kafka-lab shell < script.sh`);
}

function realCalls(): string[] {
  const path = join(sandbox.folder, 'calls');
  return existsSync(path) ? readFileSync(path, 'utf8').trimEnd().split('\n') : [];
}

test('the allowed names are real until the shell has simulated them, and never afterwards', () => {
  const { stdout } = runScript(
    'docker refused 2> /dev/null; echo $?; export KAFKA_LAB_ALLOW="$KAFKA_LAB_ALLOW docker"',
    'docker without-cluster; echo $?',
    'kafka-lab init --quiet; sudo -E docker "other cluster"',
    init,
    'docker stop kafka-2',
    'kafka-lab init --force --quiet',
    'docker compose down -v; echo $?',
    'sudo docker ps & wait $!; echo $?',
    'echo "env docker-compose down" | KAFKA_LAB_ALLOW=docker-compose kafka-lab shell; echo $?',
  );
  expect(stdout).toBe('1\n7\nkafka-2\n127\n127\n127\n');
  expect(realCalls()).toEqual(['docker without-cluster', 'sudo -E docker other cluster']);
});

test('the shell without bash, which Windows has, does not look for the real docker after a simulation', async () => {
  const searched: string[] = [];
  const programs = { find: (name) => void searched.push(name), start: () => expect.unreachable() };
  const lines = ['docker ps', init, 'docker ps', 'kafka-lab init --force', 'docker-compose down', 'sudo docker ps'];
  const script = { bytes: Buffer.from(lines.join('\n')), isConverted: false };
  const streams = capturingStreams(new Uint8Array(), () => undefined);
  const state = innerInvocation({
    folder: sandbox.folder,
    environment: { HOME: sandbox.folder },
    ownsProcess: false,
  });
  await runWithInvocation(state, async () =>
    portableShell({ programs }).runScript(script, shellTools(await serviceContext(streams, []))),
  );
  expect(searched).toEqual(['docker']);
});

test('no way of calling reaches the real programs', () => {
  sandbox.run(init);
  const ps = 'ps --filter name=kafka-1 --format {{.Names}}';
  const calls = [
    `sudo docker ${ps}`,
    `sudo -Eu root --preserve-env=A -- B=1 /usr/bin/docker ${ps}`,
    `sudo docker-compose ${ps}`,
    `env docker ${ps}`,
    `sh -c 'docker ${ps}'`,
    `docker ${ps} & wait`,
    `${withFakes}; docker ${ps}`,
    `bash -c '${withFakes}; docker ${ps}'`,
  ];
  const refused = ['docker run postgres', 'sudo sh -c "docker ps"', 'sudo -i', 'KAFKA_LAB_HOME=$PWD/none docker ps'];
  const { stdout, stderr } = runScript(...calls, ...refused.map((line) => `${line} || echo failed`));
  expect(stdout).toBe('kafka-1\n'.repeat(calls.length) + 'failed\n'.repeat(refused.length));
  expect(stderr.trimEnd().split('\n')).toHaveLength(refused.length);
  expect(realCalls()).toEqual([]);
});

test('after a failed init --compose, docker fails too', () => {
  expect(runScript('kafka-lab init --compose missing.yaml', 'docker compose down -v').exitCode).toBe(1);
  expect(realCalls()).toEqual([]);
});

test('kafka-lab env does not offer docker', () => {
  sandbox.run(init);
  expect(sandbox.shell(`${withFakes}; eval "$(kafka-lab env)"; docker outside`)).toMatchObject({ exitCode: 7 });
  expect(realCalls()).toEqual(['docker outside']);
});

test('a lab reaches the real docker only with --shell, and only before it has simulated docker', () => {
  const write = (...lines: string[]) =>
    writeFileSync(join(sandbox.folder, 'page.md'), `\`\`\`console\n${lines.join('\n')}\n\`\`\`\n`);
  const run = (option = '') => sandbox.shell(`${withFakes} kafka-lab lab run page.md --yes ${option}`);
  write('$ kafka-lab init --quiet', '$ docker first', '[exit code 7]', '$ sudo docker second', '[exit code 7]');
  expect(run()).toMatchObject({ exitCode: 1 });
  expect(realCalls()).toEqual([]);
  run('--shell');
  expect(realCalls()).toEqual(['docker first', 'sudo docker second']);
  write(
    `$ cp ${sandbox.folder}/compose.yaml .`,
    `$ ${init}`,
    ...['$ sudo docker stop kafka-1', 'kafka-1', '$ env docker start kafka-1', 'kafka-1'],
    '$ kafka-lab init --force --quiet',
    ...['$ docker ps 2>/dev/null; env docker ps 2>/dev/null; echo $?', '127'],
  );
  expect(run('--shell').exitCode).toBe(0);
  expect(realCalls()).toHaveLength(2);
});

test.runIf(hasScript)('at the prompt, Ctrl-C in a container ends only the running tool', async () => {
  sandbox.run(init);
  const server = '--bootstrap-server localhost:9092';
  const output = await sandbox.onTerminal(`env ${withFakes} kafka-lab shell`, [
    ['$ ', 'sudo docker exec -it kafka-1 bash\r'],
    ['~]$ ', `echo tea | tr a-z A-Z | kafka-console-producer ${server} --topic drinks\r`],
    ['~]$ ', `kafka-console-consumer ${server} --topic drinks --from-beginning\r`],
    ['TEA', '\u0003'],
    ['~]$ ', 'sleep 0.01 && exit\r'],
    ['brokers', 'exit\r'],
  ]);
  expect(output).toContain('Processed a total of 1 messages');
  expect(realCalls()).toEqual([]);
});
