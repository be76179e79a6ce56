// Runs a Node for Windows under wine. The Node, the wine prefix and npm's downloads stay in the user's cache folder.

import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { execFileSync, spawn, spawnSync } from '../childProcess.mjs';

const cacheFolder = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'kafka-lab', 'test-windows');
/** With this version, Node uses better-sqlite3 13, whose addon for Windows is in the package. */
const nodeVersion = '22';
/** Starts a command in a network of its own, so that the cases' servers and clients meet no other program. */
const ownNetwork = ['unshare', '-rn', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh'];
/** A line of the cases' output with this prefix is a request of `Computer.runOnLinux`. */
const linuxRequest = 'run on Linux: ';

/** Windows as wine simulates it. */
export class Wine {
  constructor(projectFolder) {
    requireProgram('wine', 'Install it, for example with: apt-get install wine');
    this.nodeFile = windowsNode();
    // Each checkout has its own prefix, because all programs of a prefix share one server and its network.
    const checkout = createHash('sha256').update(projectFolder).digest('hex').slice(0, 8);
    this.prefix = join(cacheFolder, `prefix-${checkout}`);
    // The locale decides how wine encodes the names of files. Without .NET and a browser, wine downloads nothing.
    const settings = { WINEPREFIX: this.prefix, LC_ALL: 'C.UTF-8', WINEDLLOVERRIDES: 'mscoree,mshtml=' };
    this.environment = { WINEDEBUG: '-all', ...process.env, ...settings, DISPLAY: '' };
    this.drive = join(this.prefix, 'drive_c');
    this.tempFolder = join(this.drive, 'tests');
    if (!existsSync(this.tempFolder)) this.createPrefix();
  }

  /** The path of a file for programs under wine. */
  pathOf(path) {
    const isOnDrive = path.startsWith(`${this.drive}/`);
    return (isOnDrive ? `C:/${relative(this.drive, path)}` : `Z:${path}`).replaceAll('/', '\\');
  }

  /**
   * Installs the package for Linux, for `Computer.runOnLinux`. That also downloads its dependencies, so npm under wine
   * needs no network. Returns the options for that npm.
   */
  prepareInstallation(packageFile) {
    const cache = join(cacheFolder, 'npm');
    const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim();
    this.linuxPrefix = join(dirname(packageFile), 'linux');
    const options = [
      '--global',
      '--prefix',
      this.linuxPrefix,
      '--cache',
      cache,
      '--prefer-offline',
      '--loglevel=error',
    ];
    execFileSync('npm', ['install', ...options, packageFile], { stdio: ['ignore', 'ignore', 'inherit'] });
    return ['--offline', `--cache=${this.pathOf(cache)}`, `--registry=${registry}`];
  }

  /**
   * Puts the files of the new package into the installation of the last run, because npm is slow under wine. Returns
   * false if npm would now write other shims or install other dependencies.
   */
  updateInstallation(shimFolder) {
    const installed = join(shimFolder, 'node_modules', 'kafka-lab');
    const fresh = join(this.linuxPrefix, 'lib', 'node_modules', 'kafka-lab');
    if (!existsSync(join(shimFolder, 'kafka-lab.cmd')) || whatNpmReads(installed) !== whatNpmReads(fresh)) return false;
    for (const name of readdirSync(fresh).filter((each) => each !== 'node_modules')) {
      rmSync(join(installed, name), { recursive: true, force: true });
      cpSync(join(fresh, name), join(installed, name), { recursive: true });
    }
    return true;
  }

  /** Runs the bundle of the cases, and answers its requests. Resolves to its exit code. */
  async runScript(path, settings, timeout) {
    const hasOwnNetwork = spawnSync(ownNetwork[0], [...ownNetwork.slice(1), 'true']).status === 0;
    const streams = this.pathOf(join(import.meta.dirname, 'wineStreams.cjs'));
    const node = ['wine', this.nodeFile, '--require', streams, this.pathOf(path), JSON.stringify(settings)];
    const [program, ...args] = hasOwnNetwork ? [...ownNetwork, ...node] : node;
    const child = spawn(program, args, { env: this.environment, stdio: ['pipe', 'pipe', 'inherit'], timeout });
    const lines = createInterface(child.stdout).on('line', (line) => {
      if (!line.startsWith(linuxRequest)) writeSync(1, `${line}\n`);
      else child.stdin.write(`${JSON.stringify(this.runOnLinux(JSON.parse(line.slice(linuxRequest.length))))}\n`);
    });
    const exitCode = await new Promise((done) => child.on('exit', done));
    // Wine's own programs keep the pipe open until its server ends.
    this.endServer();
    await Promise.race([new Promise((done) => lines.on('close', done)), new Promise((done) => setTimeout(done, 1000))]);
    child.stdout.destroy();
    return exitCode;
  }

  runOnLinux({ line, folder, input, environment }) {
    const [cwd, HOME] = [folder, environment.USERPROFILE].map((path) =>
      join(this.drive, path.slice('C:'.length).replaceAll('\\', '/')),
    );
    const { WINEPREFIX, WINEDEBUG, LC_ALL } = this.environment;
    const env = { HOME, PATH: `${this.linuxPrefix}/bin:${process.env.PATH}`, LC_ALL, WINEPREFIX, WINEDEBUG };
    const options = { cwd, env, input, encoding: 'utf8', maxBuffer: 2 ** 28, timeout: 300_000 };
    const { stdout, stderr, status } = spawnSync('bash', ['--norc', '-c', line], options);
    return { stdout, stderr, exitCode: status };
  }

  createPrefix() {
    console.log(`Creating a wine prefix in ${this.prefix}`);
    mkdirSync(this.prefix, { recursive: true });
    // Node refuses to start on the version of Windows that a new prefix reports.
    execFileSync('wine', ['winecfg', '-v', 'win10'], { env: this.environment, stdio: 'ignore' });
    this.endServer();
    mkdirSync(this.tempFolder);
  }

  /** Ends the programs of this prefix, and of no other one. */
  endServer() {
    spawnSync('wineserver', ['--kill'], { env: this.environment, stdio: 'ignore' });
  }
}

/** The parts of a package from which npm makes shims and dependencies. */
function whatNpmReads(folder) {
  const { bin, dependencies } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const firstLines = Object.values(bin).map((path) => readFileSync(join(folder, path), 'utf8').split('\n')[0]);
  return JSON.stringify([bin, dependencies, firstLines]);
}

/** The path of node.exe. npm must be in the same folder. */
function windowsNode() {
  const named = process.env.KAFKA_LAB_WINDOWS_NODE;
  if (named && !existsSync(named)) fail(`KAFKA_LAB_WINDOWS_NODE names ${named}, which does not exist.`);
  if (named) return resolve(named);
  const folder = join(cacheFolder, `node-${nodeVersion}`);
  if (!existsSync(join(folder, 'node.exe'))) {
    requireProgram('micromamba', 'Install it, or set KAFKA_LAB_WINDOWS_NODE to the path of a node.exe.');
    console.log(`Installing Node ${nodeVersion} for Windows in ${folder}`);
    const source = ['-c', 'conda-forge', '--platform', 'win-64', `nodejs=${nodeVersion}`];
    execFileSync('micromamba', ['create', '-q', '-y', '-p', folder, ...source], { stdio: 'inherit' });
  }
  return join(folder, 'node.exe');
}

function requireProgram(name, advice) {
  if (spawnSync(name, ['--version']).error) fail(`The tests for Windows need ${name}. ${advice}`);
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
