import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import Database from 'better-sqlite3';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { hasScript } from '../../machine';
import { canMountDisks, Sandbox } from '../../process/sandbox';

let sandbox: Sandbox;
beforeEach(() => {
  sandbox = new Sandbox();
});
afterEach(() => sandbox.remove());

const ownData = '{"config":{"colour":"green"}}';
const snapshot = (name = 'before-conversion') => join(sandbox.home, 'snapshots', `${name}.db`);
const contentOf = (path: string) => readFileSync(path, 'latin1');
const getOwnZnode = () => sandbox.run('zookeeper-shell localhost:2181 get /myapp').stdout;

/** A file of layout 10 with the password "x" of a user. */
function writeOldCluster(): void {
  sandbox.run('kafka-lab init');
  writeFileSync(
    sandbox.file,
    gunzipSync(readFileSync(join(import.meta.dirname, 'facts', 'version10.zookeeper.db.gz'))),
  );
}

function changeFile(sql: string): void {
  new Database(sandbox.file).exec(sql).close();
}

test("a user's znode keeps its data, also in a conversion, which then needs no snapshot", () => {
  sandbox.run('kafka-lab init --seed 1 --profile 2.8-zk');
  sandbox.run(`zookeeper-shell localhost:2181 create /myapp ${ownData}`);
  expect(getOwnZnode()).toContain(ownData);
  changeFile('PRAGMA user_version = 10');
  expect(getOwnZnode()).toContain(ownData);
  expect(sandbox.run('kafka-lab verify').exitCode).toBe(0);
  expect(existsSync(snapshot())).toBe(false);
});

test('a conversion that hides a value keeps the old file, and replaces no snapshot', () => {
  sandbox.run('kafka-lab init --seed 1');
  sandbox.run('kafka-lab snapshot save before-conversion');
  const usersSnapshot = contentOf(snapshot());
  changeFile(`INSERT INTO config VALUES ('broker', '1', 'my.team', 'payments'); PRAGMA user_version = 10`);
  expect(sandbox.run('kafka-lab broker list')).toMatchObject({ stderr: '', exitCode: 0 });
  expect(contentOf(sandbox.file)).not.toContain('payments');
  expect(contentOf(snapshot()) === usersSnapshot).toBe(true);
  expect(sandbox.run('kafka-lab snapshot list').stdout).toContain('before-conversion-2');
  expect(contentOf(snapshot('before-conversion-2'))).toContain('my.teampayments');
});

test.runIf(hasScript)('a terminal names the old file once, and the snapshot can be restored', async () => {
  writeOldCluster();
  const list = 'kafka-topics --bootstrap-server localhost:9092 --list';
  expect(await sandbox.onTerminal(list, [])).toContain(`keeps the old file with them: ${snapshot()}`);
  expect(await sandbox.onTerminal(list, [])).not.toContain('old file');
  expect(sandbox.run('kafka-lab snapshot restore before-conversion')).toMatchObject({ stderr: '', exitCode: 0 });
  expect(contentOf(snapshot())).toContain('password=x');
});

test.runIf(canMountDisks())('on a nearly full disk, no command succeeds while the file has a password', () => {
  sandbox.mountHome('size=4m');
  const exitCodes = new Set();
  for (let freeKiB = 100; freeKiB <= 1300; freeKiB += 100) {
    sandbox.shell('rm -rf home/*');
    writeOldCluster();
    sandbox.shell(`cat /dev/zero > home/ballast; truncate -s -${freeKiB}K home/ballast`);
    const { exitCode, stderr } = sandbox.run('kafka-lab broker list');
    exitCodes.add(exitCode);
    if (exitCode !== 0) {
      expect(stderr).toContain('The disk is full');
      sandbox.shell('rm home/ballast');
      expect(sandbox.run('kafka-lab broker list').exitCode).toBe(0);
    }
    expect(sandbox.shell('cat home/cluster.db* | grep -ac password=x').stdout, `${freeKiB} KiB`).toBe('0\n');
    expect(contentOf(snapshot())).toContain('password=x');
  }
  expect(exitCodes).toEqual(new Set([0, 1]));
});
