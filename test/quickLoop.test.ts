import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buildSync } from 'esbuild';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { beginBuild, isBuilt } from '../scripts/build/fingerprint.mjs';
import { outdatedBuildVariable } from './builtPackage.mjs';
import { execFile, spawnSync } from './childProcess.mjs';
import { compileChanges } from './compiledSources.mts';
import { requestedLongTests } from './requestedLongTests.mts';
import { sqlitePackage } from './sqlitePackage.mjs';

let project: string;
const at = (path: string) => join(project, path);

/** All files get one time, as from an archive. So only the content can show a change. */
function write(path: string, text: string): void {
  mkdirSync(dirname(at(path)), { recursive: true });
  writeFileSync(at(path), text);
  utimesSync(at(path), 1000, 1000);
}

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'kafka-lab-loop-'));
  write('src/a.ts', 'export const a: number = 1;');
  write('src/deep/b.ts', 'export const b: number = 2;');
  write('fixtures/logs/server.log', 'started');
});
afterEach(() => rmSync(project, { recursive: true }));

describe('the compiled copy of src', () => {
  const copyOf = (name: string) => at(`node_modules/.cache/kafka-lab/src-${sqlitePackage}/${name}.mjs`);
  const compile = () => compileChanges(project);
  beforeEach(async () => {
    expect(await compile()).toEqual(['a.ts', 'deep/b.ts']);
  });

  test('is left alone if nothing has changed', async () => {
    expect(await compile()).toEqual([]);
  });

  test('follows an edit, and compiles only that file', async () => {
    write('src/deep/b.ts', 'export const b: number = 3;');
    expect(await compile()).toEqual(['deep/b.ts']);
    expect(readFileSync(copyOf('deep/b'), 'utf8')).toContain('b = 3');
  });

  test('loses a renamed and a deleted file', async () => {
    renameSync(at('src/a.ts'), at('src/c.ts'));
    rmSync(at('src/deep'), { recursive: true });
    expect(await compile()).toEqual(['c.ts']);
    expect(['a', 'deep/b', 'c'].map(copyOf).map(existsSync)).toEqual([false, false, true]);
  });

  test('follows a change to another branch and back', async () => {
    for (const [value, other] of [
      [5, 'src/new.ts'],
      [1, 'src/deep/b.ts'],
    ] as const) {
      rmSync(at('src'), { recursive: true });
      write('src/a.ts', `export const a: number = ${value};`);
      write(other, 'export const b: number = 2;');
      expect(await compile()).toEqual(['a.ts', other.slice('src/'.length)]);
      expect(readFileSync(copyOf('a'), 'utf8')).toContain(`a = ${value}`);
    }
    expect(existsSync(copyOf('new'))).toBe(false);
  });

  test.each(['package-lock.json', 'tsconfig.json', 'src/deep/tsconfig.json'])('is made anew after %s', async (path) => {
    write(path, '{}');
    expect(await compile()).toEqual(['a.ts', 'deep/b.ts']);
  });

  test('replaces a file that was cut off', async () => {
    writeFileSync(copyOf('a'), 'const a');
    expect(await compile()).toEqual(['a.ts']);
  });
});

describe('dist is outdated after', () => {
  test.each(
    Object.entries({
      'an edit': () => write('src/a.ts', 'export const a: number = 2;'),
      'a rename': () => renameSync(at('src/a.ts'), at('src/b.ts')),
      'a deletion': () => rmSync(at('src/a.ts')),
      'a changed fixture': () => write('fixtures/logs/server.log', 'stopped'),
      'a changed launcher': () => write('bin/kafka-lab.cjs', ''),
      'its own deletion': () => rmSync(at('dist'), { recursive: true }),
      'a build that failed': () => beginBuild(project),
      'a build on a branch that writes no receipt': () => writeFileSync(at('dist/modules.js'), ''),
      'an edit during the build': () => {
        const finish = beginBuild(project);
        write('src/a.ts', '');
        finish();
      },
    }),
  )('%s', (_, change) => {
    write('dist/modules.js', '');
    beginBuild(project)();
    expect(isBuilt(project)).toBe(true);
    change();
    expect(isBuilt(project)).toBe(false);
  });
});

describe('a test process with an outdated dist', () => {
  beforeEach(() => {
    const entryPoints = {
      'test/helpers': 'test/childProcess.mjs',
      'test/built': 'test/builtPackage.mjs',
      fingerprint: 'scripts/build/fingerprint.mjs',
    };
    const outExtension = { '.js': '.mjs' };
    buildSync({ entryPoints, outdir: project, outExtension, bundle: true, format: 'esm', platform: 'node' });
    write('dist/modules.js', 'old');
    write(
      'scripts/build.mjs',
      `import fs from 'node:fs';
      import { beginBuild } from '../fingerprint.mjs';
      const finish = beginBuild('.');
      fs.appendFileSync('builds', 'x');
      fs.writeFileSync('dist/api.cjs', "module.exports = 'new';");
      setTimeout(() => { fs.writeFileSync('dist/modules.js', 'new'); finish(); }, 100);`,
    );
  });

  async function run(expression: string): Promise<string> {
    const code = `import { readFileSync } from 'node:fs';
      import { builtPackage, needBuild } from './test/built.mjs';
      import { execSync, spawn } from './test/helpers.mjs';
      process.stdout.write(${expression});`;
    const options = { cwd: project, env: { ...process.env, [outdatedBuildVariable]: '1' }, needsBuild: false };
    return (await execFile(process.execPath, ['--input-type=module', '-e', code], options)).stdout;
  }

  const readsDist = "(needBuild(), readFileSync('dist/modules.js'))";

  test('builds nothing unless a test asks for it', async () => {
    expect(await run("execSync('cat dist/modules.js', { needsBuild: false })")).toBe('old');
    expect(existsSync(at('builds'))).toBe(false);
  });

  test.each(["execSync('cat dist/modules.js')", "(await spawn('cat', ['dist/modules.js']).stdout.toArray())[0]"])(
    'builds before %s',
    async (expression) => {
      expect(await run(expression)).toBe('new');
    },
  );

  test('builds before it loads the package by its name', async () => {
    write('package.json', '{ "name": "kafka-lab", "exports": "./dist/api.cjs" }');
    write('dist/api.cjs', "module.exports = 'old';");
    expect(await run('builtPackage()')).toBe('new');
  });

  test('shares one build with other processes', async () => {
    expect(await Promise.all([run(readsDist), run(readsDist)])).toEqual(['new', 'new']);
    expect(readFileSync(at('builds'), 'utf8')).toBe('x');
  });

  test('does not wait for a build that was killed', async () => {
    mkdirSync(at('node_modules/.cache/kafka-lab'), { recursive: true });
    symlinkSync(
      String(spawnSync('true', [], { needsBuild: false }).pid),
      at('node_modules/.cache/kafka-lab/build.lock'),
    );
    expect(await run(readsDist)).toBe('new');
  });

  test('fails with the message of a build that fails', async () => {
    write('scripts/build.mjs', "throw new Error('a syntax error in a.ts');");
    await expect(run(readsDist)).rejects.toThrow('a syntax error in a.ts');
  });
});

test('a long suite runs only if an argument names it', () => {
  const learner = 'test/features/course/labs/verdict/learner.long.test.ts';
  expect(requestedLongTests(['run', 'test/features/course/labs', 'learner', '-t', 'long'])).toEqual([]);
  expect(requestedLongTests(['run', 'test/site', 'learner.long'])).toEqual([learner]);
  expect(requestedLongTests(['run', `./${learner}`])).toEqual([learner]);
  expect(requestedLongTests(['run', '--project', 'long'])).toContain(learner);
});
