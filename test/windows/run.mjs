// npm run test:windows [-- PATTERN]: packs kafka-lab, installs it on Windows, and runs the cases of the files
// NAME.cases.ts in this folder with a Node for Windows. Other systems need wine. The pattern is a regular expression
// that selects cases by their full name, "NAME: title".
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
// On Windows, some versions of Node 24 cannot remove a path with Korean letters with rmSync.
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { build } from 'esbuild';
import { execSync, spawn } from '../childProcess.mjs';
import { Wine } from './wine.mjs';

const projectFolder = resolve(import.meta.dirname, '..', '..');

/** Real Windows, with the same members as `Wine`. */
const nativeWindows = {
  // The short form of a path, such as RUNNER~1, would differ from the paths that commands print.
  tempFolder: realpathSync.native(tmpdir()),
  pathOf: (path) => path,
  prepareInstallation: () => [],
  updateInstallation: () => false,
  runScript(path, settings, timeout) {
    const child = spawn(process.execPath, [path, JSON.stringify(settings)], { stdio: 'inherit', timeout });
    return new Promise((done) => child.on('exit', done));
  },
};

const windows = process.platform === 'win32' ? nativeWindows : new Wine(projectFolder);
const work = mkdtempSync(join(windows.tempFolder, 'kafka-lab-'));
const pattern = process.argv[2] ?? '';
const packageFile = pack();
const npmOptions = windows.prepareInstallation(packageFile);
const shimFolder = join(windows.tempFolder, 'kafka-lab 설치', 'npm');
// A run of all cases always tests npm's installation, too.
const isInstalled = pattern !== '' && windows.updateInstallation(shimFolder);
if (!isInstalled) await rm(shimFolder, { recursive: true, force: true });
const settings = {
  pattern,
  isWine: windows !== nativeWindows,
  projectFolder: windows.pathOf(projectFolder),
  workFolder: windows.pathOf(work),
  packageFile: windows.pathOf(packageFile),
  npmOptions,
  shimFolder: windows.pathOf(shimFolder),
  isInstalled,
};
/** Long enough for 'every scenario'. */
const limitMs = 4 * 3_600_000;
const exitCode = await windows.runScript(await bundleCases(), settings, limitMs);
if (exitCode !== 0 && exitCode !== 1) console.log(`The cases were interrupted (exit code ${exitCode}).`);
if (exitCode === 0) await rm(work, { recursive: true, force: true, maxRetries: 5 });
process.exitCode = exitCode ?? 1;

/** Builds and packs the checkout. Returns the path of the package. */
function pack() {
  const folder = join(work, 'package');
  mkdirSync(folder);
  execSync(`npm run --silent package "${folder}"`, { cwd: projectFolder, stdio: ['ignore', 'pipe', 2] });
  return join(folder, readdirSync(folder)[0]);
}

/** Compiles the cases into one script, because esbuild of this checkout does not run under wine. Returns its path. */
async function bundleCases() {
  const files = readdirSync(import.meta.dirname).filter((name) => /^\w+\.cases\.ts$/.test(name));
  const lines = files.map((file) => `await loadCases('${file.split('.')[0]}', () => import('./${file}'));`);
  const contents = ["import { loadCases, runCases } from './harness';", ...lines, 'await runCases();'].join('\n');
  const outfile = join(work, 'cases.mjs');
  await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    // Libraries in CommonJS load Node's modules with `require`.
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
    plugins: [{ name: 'source folders', setup: keepSourceFolders }],
  });
  return outfile;
}

/** Lets `import.meta.dirname` name the folder of each source file, and not that of the bundle. */
function keepSourceFolders(plugin) {
  plugin.onLoad({ filter: /\.ts$/ }, ({ path }) => {
    const folder = JSON.stringify(windows.pathOf(dirname(path)));
    return { contents: readFileSync(path, 'utf8').replaceAll('import.meta.dirname', () => folder), loader: 'ts' };
  });
}
