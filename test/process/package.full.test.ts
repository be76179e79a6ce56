import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { execFileSync, spawnSync } from '../childProcess.mjs';
import { projectFolder, Sandbox } from './sandbox';

const sandbox = new Sandbox();
afterAll(() => {
  sandbox.remove();
});

interface LockedPackage {
  readonly dev?: boolean;
  readonly hasInstallScript?: boolean;
}

const readJson = (name: string) => JSON.parse(readFileSync(join(projectFolder, name), 'utf8'));
const lockedPackages: Record<string, LockedPackage> = readJson('package-lock.json').packages;

test('neither the package nor one of its dependencies has an install script', () => {
  expect(Object.keys(readJson('package.json').scripts).filter((name) => /^(?:pre|post)?install$/.test(name))).toEqual(
    [],
  );
  const withScript = Object.entries(lockedPackages).filter(([, { dev, hasInstallScript }]) => !dev && hasInstallScript);
  expect(withScript).toEqual([]);
});

// npm 10 ignores "allowScripts", and skips a build only with these marks. npm drops them when it writes the lockfile.
test.each(['better-sqlite3', 'better-sqlite3-13', '@mongodb-js/zstd', 'node-liblzma'])(
  'the lockfile has "gypfile": false and no "hasInstallScript" for %s',
  (name) => {
    const { gypfile, hasInstallScript } = lockedPackages[`node_modules/${name}`];
    expect({ gypfile, hasInstallScript }).toEqual({ gypfile: false });
  },
);

test('the licences of the bundled libraries are in the package', () => {
  const licenses = readFileSync(join(projectFolder, 'dist', 'LICENSES.txt'), 'utf8');
  for (const name of ['better-sqlite3 12', 'better-sqlite3 13', '@platformatic/kafka', 'ajv', 'commander', 'preact'])
    expect(licenses).toMatch(new RegExp(`===== ${name}.* =====\n\n[^=\n]`));
});

test("the packed package has no scripts, so npm installs it without a warning, and the checkout's stay", () => {
  // A checkout without a build and without dependencies is packed at once, and needs no network.
  const checkout = join(sandbox.folder, 'checkout');
  cpSync(join(projectFolder, 'scripts/package.mjs'), join(checkout, 'scripts/package.mjs'));
  writeFileSync(join(checkout, 'scripts', 'build.mjs'), '');
  const manifest = JSON.stringify({ ...readJson('package.json'), dependencies: {}, bin: {}, files: [] });
  writeFileSync(join(checkout, 'package.json'), manifest);
  const npm = (...argv: string[]) =>
    spawnSync('npm', [...argv, '--offline', '--loglevel=warn'], { cwd: checkout, encoding: 'utf8' });

  const file = npm('run', 'package').stdout.trim().split('/').at(-1)!;
  expect(readFileSync(join(checkout, 'package.json'), 'utf8')).toBe(manifest);
  expect(readdirSync(checkout).sort()).toEqual([file, 'package.json', 'scripts']);

  const prefix = join(sandbox.folder, 'prefix');
  const { status, stderr } = npm('install', '--global', '--prefix', prefix, `./${file}`);
  // An unknown setting in this computer's .npmrc is no fault of the package.
  expect([status, stderr.replaceAll(/^npm warn Unknown \w+ config.*\n/gm, '')]).toEqual([0, '']);
  const installed = JSON.parse(readFileSync(join(prefix, 'lib/node_modules/kafka-lab/package.json'), 'utf8'));
  expect(installed).not.toHaveProperty('scripts');
});

test('the result of npm pack works after installation into an empty folder', () => {
  const npm = (folder: string, ...argv: string[]) =>
    execFileSync('npm', argv, { cwd: folder, encoding: 'utf8', env: { ...process.env, npm_config_loglevel: 'error' } });
  const [packed] = JSON.parse(
    npm(projectFolder, 'pack', '--json', '--ignore-scripts', '--pack-destination', sandbox.folder),
  ) as { filename: string; files: { path: string }[] }[];
  const paths = packed!.files.map(({ path }) => path);
  for (const path of ['bin/kafka-lab.cjs', 'dist/modules.js', 'README.md', 'LICENSE', 'package.json'])
    expect(paths).toContain(path);
  for (const system of ['linux', 'linuxmusl', 'darwin', 'win32'])
    expect(paths).toEqual(expect.arrayContaining(['x64', 'arm64'].map((arch) => `dist/sqlite/${system}-${arch}.node`)));
  expect(paths.filter((path) => /^(src|site|test|node_modules)\//.test(path) || path.startsWith('dist/path'))).toEqual(
    [],
  );
  expect(readFileSync(join(projectFolder, 'dist/modules.js'), 'utf8')).not.toMatch(/kafkaLab(?:Part|Engine)/);

  // Copy the dependencies from the project's node_modules, so that the test needs no network.
  const folder = join(sandbox.folder, 'empty');
  mkdirSync(join(folder, 'node_modules'), { recursive: true });
  writeFileSync(join(folder, 'package.json'), '{"private":true}');
  for (const [path, { dev }] of Object.entries(lockedPackages)) {
    if (
      path.startsWith('node_modules/') &&
      !dev &&
      path.lastIndexOf('node_modules/') === 0 &&
      existsSync(join(projectFolder, path))
    )
      cpSync(join(projectFolder, path), join(folder, path), { recursive: true });
  }
  cpSync(join(projectFolder, 'node_modules/.bin'), join(folder, 'node_modules/.bin'), {
    recursive: true,
    verbatimSymlinks: true,
  });
  npm(
    folder,
    'install',
    join(sandbox.folder, packed!.filename),
    '--ignore-scripts',
    '--offline',
    '--no-audit',
    '--no-fund',
  );

  const installed = join(folder, 'node_modules', 'kafka-lab');
  const checksums = () =>
    sandbox
      .shell(`cd '${installed}' && find . -type f ! -path './dist/cache/*' -exec cksum {} + | sort`)
      .stdout.split('\n');
  const asPacked = checksums();
  expect(asPacked.length).toBeGreaterThan(paths.length);

  // The spaces and quotes in this name test the quoting of paths.
  const home = join(sandbox.folder, 'home of "it\'s" own');
  const answer = sandbox.shell(
    `cd '${folder}' && eval "$(node_modules/.bin/kafka-lab env)" && cd / && ` +
      'kafka-lab init --seed 1 --clock script && kafka-topics.sh ' +
      '--bootstrap-server localhost:9092 --create --topic orders --replication-factor 3 && kafka-topics ' +
      '--bootstrap-server localhost:9092 --list && type -p kafka-topics',
    { KAFKA_LAB_HOME: home },
  );
  expect(answer.stderr.split('\n').filter((line) => line !== '' && !line.startsWith('npm '))).toEqual([]);
  expect(answer.stdout).toContain('Created topic orders.\norders\n');
  expect(answer.stdout).toContain('empty/node_modules/kafka-lab/dist/path/kafka-topics');
  expect(answer.exitCode).toBe(0);
  expect(checksums(), 'the commands change no file outside the cache').toEqual(asPacked);
});
