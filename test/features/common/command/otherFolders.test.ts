import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { hasScript } from '../../../machine';
import { Sandbox } from '../../../process/sandbox';

const sandbox = new Sandbox();
afterAll(() => sandbox.remove());

const pathOf = (folder) => join(sandbox.folder, folder);
const environment = { KAFKA_LAB_HOME: '', XDG_DATA_HOME: pathOf('data') };
/** Runs a line in a folder below the sandbox. Only real processes remember their folder. */
function runIn(folder, line, more = {}) {
  mkdirSync(pathOf(folder), { recursive: true });
  return sandbox.shell(`cd ${folder} && ${line}`, { ...environment, ...more });
}

describe('in a folder without a cluster', () => {
  const folders =
    `Your last cluster is in ${pathOf('new')}. Open it with: cd '${pathOf('new')}'. Others are in: ${pathOf('old')}. ` +
    `Your last lab is in ${pathOf('active')}. Open it with: cd '${pathOf('active')}' && kafka-lab lab. ` +
    `Other labs are in: ${pathOf('left')}\n`;
  beforeAll(() => {
    runIn('old', 'kafka-lab init');
    runIn('left', 'kafka-lab lab start 1 && kafka-lab lab quit');
    runIn('new', 'kafka-lab init');
    runIn('active', 'kafka-lab lab start 1');
    runIn('deleted', 'kafka-lab init');
    rmSync(pathOf('deleted'), { recursive: true });
  });

  test.each([
    ['kafka-topics --bootstrap-server localhost:9092 --list', 1],
    ['kafka-configs --help', 1],
    ['kafka-lab status', 1],
    ['kafka-lab reset', 1],
    ['kafka-lab snapshot restore healthy', 1],
    ['kafka-lab lab check', 1],
    ['kafka-lab lab quit', 1],
    ['kafka-lab lab hand-in --name kim', 1],
    ['kafka-lab lab', 0],
    ['kafka-lab snapshot list', 0],
  ])("%s names the folders of the user's clusters and labs", (command, exitCode) => {
    expect(sandbox.run(command, environment)).toMatchObject({ stderr: expect.stringContaining(folders), exitCode });
  });

  test('no folder is named if KAFKA_LAB_HOME selects the cluster', () => {
    const { stderr } = sandbox.run('kafka-lab status', { ...environment, KAFKA_LAB_HOME: sandbox.home });
    expect(stderr).toBe(`There is no cluster here (no ${sandbox.file}). Create one with: kafka-lab init\n`);
  });
});

describe('while a lab is active', () => {
  const elsewhere = { XDG_DATA_HOME: pathOf('other-data') };
  const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
  beforeAll(() => {
    const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic of-the-lab';
    runIn('class', `kafka-lab init && kafka-lab export own.klab && kafka-lab lab start 1 && ${create}`, elsewhere);
  });

  test("init in a subfolder creates a cluster there, and keeps the lab's cluster", () => {
    const answer = runIn('class/own', `kafka-lab init --quiet && ${list} && cd .. && ${list}`, elsewhere);
    expect(answer).toEqual({ stdout: '\nof-the-lab\n', stderr: '', exitCode: 0 });
  });

  test.each(['init', 'import own.klab'])("%s in the lab's folder does not advise replacing its cluster", (command) => {
    expect(runIn('class', `kafka-lab ${command}`, elsewhere)).toMatchObject({
      stderr: expect.stringMatching(/It belongs to the active lab.*kafka-lab lab quit\n$/),
      exitCode: 1,
    });
  });
});

test.runIf(hasScript).each([
  ['left-lab', 'kafka-lab lab start 1 && kafka-lab lab quit', 'Back to your labs: kafka-lab lab list'],
  [
    'left-round',
    'kafka-lab practice delete-topic && kafka-lab practice quit',
    'Back to your practice: kafka-lab practice',
  ],
])('in the folder %s, a terminal gets no cd to that folder', (folder, work, wayBack) => {
  const own = { XDG_DATA_HOME: pathOf(`${folder}-data`) };
  const onTerminal = (where, line) =>
    runIn(where, `script -qec '${line}' /dev/null < /dev/null`, own).stdout.replace(/\s+/g, ' ');
  runIn(folder, work, own);
  expect(onTerminal('empty', 'kafka-lab status')).toContain('Back to your last work: cd ');
  for (const line of ['kafka-topics --bootstrap-server localhost:9092 --list', 'kafka-lab lab check'])
    expect(onTerminal(folder, line)).toContain(wayBack);
});
