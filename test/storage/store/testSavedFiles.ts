import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bytesToExport } from '../../../src/storage/files/savedClusters';
import { canRunWithoutRights } from '../../process/sandbox';
import { useSavedFiles } from './savedFiles';

export function testSavedFiles(layout: string): void {
  const version = Number.parseInt(layout, 10);
  const { sandbox, releasedOutput, labIn } = useSavedFiles(layout);

  test('a cluster keeps its history, and its commands can be undone', () => {
    const lab = labIn('user');
    expect(lab('events --all --format json')).toBe(releasedOutput('export-events'));
    lab('undo 2');
    expect(lab('events --all --format json')).toBe(releasedOutput('snapshot-events'));
    lab('redo 2');
    expect(lab('ledger orders --format json')).toBe(releasedOutput('export-ledger'));
    lab('verify');
  });

  test.runIf(canRunWithoutRights())('a read-only cluster can be read, but not changed', () => {
    const home = join(sandbox.folder, 'user', '.kafka-lab');
    chmodSync(join(home, 'cluster.db'), 0o444);
    const lab = (words: string) => sandbox.runWithoutRights(`kafka-lab ${words}`, { KAFKA_LAB_HOME: home });
    const events = { stdout: releasedOutput('export-events'), stderr: '', exitCode: 0 };
    expect(lab('events --all --format json')).toEqual(events);
    expect(lab('broker stop 2')).toMatchObject({ stderr: expect.stringContaining('may not be written'), exitCode: 1 });
    expect(lab('snapshot save copy')).toMatchObject({ stderr: '', exitCode: 0 });
    expect(lab('events --all --format json')).toEqual(events);
  });

  test('a snapshot is listed and restored', () => {
    const lab = labIn('user');
    expect(lab('snapshot list')).toContain('stopped');
    lab('snapshot restore stopped');
    expect(lab('events --all --format json')).toBe(releasedOutput('snapshot-events'));
    lab('verify');
  });

  test('an export is imported, and does not change', () => {
    const lab = labIn('new');
    const exported = () => readFileSync(join(sandbox.folder, 'export.db')).toString('base64');
    const before = exported();
    lab('import export.db');
    expect(lab('events --all --format json')).toBe(releasedOutput('export-events'));
    expect(lab('ledger orders --format json')).toBe(releasedOutput('export-ledger'));
    expect(exported() === before).toBe(true);
    lab('verify');
  });

  test('a hand-in gives the same report, and what it did not record is unknown', () => {
    const report = JSON.parse(labIn('new')('lab report hand-in.json --format json'));
    expect(report).toMatchObject(JSON.parse(releasedOutput('lab-report')));
    if (version > 9) return;
    expect(report.data[0]).toMatchObject({ score: null, attempt: null });
    expect(labIn('new')('lab report hand-in.json')).toMatch(/the-last-one +unknown +1 +0 +unknown /);
  });

  test.each([
    ['in its folder', 'learner', []],
    ['from an export', 'new', ['import lab-export.db']],
  ])('an unfinished lab continues %s', (_, folder, preparation) => {
    const lab = labIn(folder);
    const status = () => JSON.parse(lab('lab status --format json'));
    const brokerProcesses = () => lab('broker list');
    for (const words of preparation) lab(words);
    expect(status()).toMatchObject(JSON.parse(releasedOutput('lab-status')));
    expect(brokerProcesses()).toContain('killed');
    lab('lab reset');
    expect(brokerProcesses()).not.toContain('killed');
    lab('lab back');
    // The lab has had five steps since layout 12.
    for (let step = 1; step <= (version < 12 ? 4 : 5); step++) lab('lab skip');
    expect(status().data.finished).toBe(true);
    lab('verify');
  });
}

export function testLinks(layout: string): void {
  const { releasedOutput, releasedJson, labIn } = useSavedFiles(layout);
  const openLink = (name: string) => {
    const lab = labIn('new');
    lab(`open --yes ${releasedOutput(`${name}-link`).trim()}`);
    return (words: string) => JSON.parse(lab(`${words} --format json`));
  };

  test('the link of a cluster gives the same history and records', () => {
    const json = openLink('cluster');
    expect(json('events --all')).toMatchObject(releasedJson('export-events'));
    expect(json('ledger orders')).toMatchObject(releasedJson('export-ledger'));
  });

  test('the link of a lab starts that lab with its scenario', () => {
    const json = openLink('lab');
    const lab = labIn('other');
    lab('lab start night-shift --seed 2');
    expect(json('lab status').data).toMatchObject({ lab: 'night-shift', profile: '4.3-kraft' });
    expect(json('events --all')).toEqual(JSON.parse(lab('events --all --format json')));
  });

  test('the link of a drill starts the same drill', () => {
    expect(openLink('drill')('drill')).toMatchObject(releasedJson('drill-status'));
  });
}

export function testDrillsExamsAndPasswords(layout: string): void {
  const { sandbox, releasedJson, labIn } = useSavedFiles(layout);

  test.each([
    ['drill', 'drill-hand-in.json'],
    ['exam', 'exam-hand-in.json --exam exam.yaml'],
  ])('the hand-in of the %s gives the same report', (kind, words) => {
    expect(JSON.parse(labIn('new')(`lab report ${words} --format json`))).toMatchObject(releasedJson(`${kind}-report`));
  });

  test('an unfinished drill continues, and keeps its earlier commands', () => {
    const lab = labIn('unfinished-drill');
    lab('drill diagnose slow-follower:1');
    expect(JSON.parse(lab('drill finish --format json'))).toMatchObject(releasedJson('drill-result'));
    lab('drill hand-in --name learner --out today.json');
    expect(JSON.parse(lab('lab report today.json --format json'))).toMatchObject(releasedJson('drill-report'));
  });

  test('a finished drill can be handed in', () => {
    const lab = labIn('driller');
    lab('drill hand-in --name learner --out today.json');
    expect(JSON.parse(lab('lab report today.json --format json'))).toMatchObject(releasedJson('drill-report'));
  });

  test('an unfinished exam continues, and keeps its earlier answers and commands', () => {
    const lab = labIn('unfinished-exam');
    expect(JSON.parse(lab('exam --format json'))).toMatchObject(releasedJson('exam-status'));
    lab('drill diagnose slow-follower:1');
    lab('exam next');
    lab('exam next --skip');
    lab('exam hand-in --name learner --out today.json');
    const report = lab('lab report today.json --exam exam.yaml --format json');
    expect(JSON.parse(report)).toMatchObject(releasedJson('exam-report'));
  });

  test.each([
    ['in its folder', 'passwords', 'redo'],
    ['from an export', 'new', 'import passwords-export.db'],
  ])('a cluster with passwords opens %s', (_, folder, words) => {
    const lab = labIn(folder);
    const home = join(sandbox.folder, folder, '.kafka-lab');
    lab(words);
    lab('verify');
    const describeBroker = 'kafka-configs --bootstrap-server localhost:9092 --describe --broker 1';
    expect(sandbox.run(describeBroker, { KAFKA_LAB_HOME: home }).stdout).toContain('ssl.keystore.password=null');
    lab('export new.klab');
    for (const path of [join(home, 'cluster.db'), join(sandbox.folder, 'new.klab')])
      expect(readFileSync(path, 'latin1')).not.toMatch(/fake-\w+-secret/);
    const link = sandbox.run('kafka-lab share', { KAFKA_LAB_HOME: home });
    expect(link).toMatchObject({ stderr: expect.not.stringMatching(/password|differ/), exitCode: 0 });
    lab('undo');
    lab('verify');
  });

  // Later layouts store no passwords.
  if (layout === '10')
    test('a saved cluster loses its passwords in the export of a lab', () => {
      const path = join(sandbox.folder, 'passwords-export.db');
      expect(readFileSync(path, 'latin1')).toMatch(/fake-\w+-secret/);
      expect(Buffer.from(bytesToExport(path)).toString('latin1')).not.toMatch(/fake-\w+-secret/);
    });
}
