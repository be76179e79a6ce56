import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execFileSync, spawnSync } from '../childProcess.mjs';
import { managerFolder, nodeFolder } from './programs.mjs';

const registry = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim();
const commandTimeoutMs = 15 * 60_000;

/** A user's computer with one Node and one package manager, an empty project, and empty caches. */
export class Computer {
  /** @param options.hasCompiler if false, the compilers, make and Python fail */
  constructor(parentFolder, { node, manager, hasCompiler = false }) {
    this.folder = mkdtempSync(join(parentFolder, `node${node}-${manager}-`));
    this.project = this.subfolder('project');
    this.toolLog = join(this.folder, 'tools.log');
    writeFileSync(join(this.project, 'package.json'), '{ "name": "project", "version": "1.0.0", "private": true }\n');
    writeFileSync(this.toolLog, '');

    const tools = this.subfolder('tools');
    const writeTool = (name, line) => {
      const text = `#!/bin/sh\necho ${name} "$@" >> '${this.toolLog}'\n${line}\n`;
      writeFileSync(join(tools, name), text, { mode: 0o755 });
    };
    if (hasCompiler) {
      // Without optimization, SQLite compiles in seconds.
      writeTool('logged-cc', 'exec cc "$@" -O0');
      writeTool('logged-c++', 'exec c++ "$@" -O0');
    } else {
      for (const name of ['cc', 'c++', 'gcc', 'g++', 'make', 'python', 'python3']) writeTool(name, 'exit 1');
    }

    const nodePrefix = dirname(nodeFolder(node));
    const globalPrefix = this.subfolder('global');
    const path = [tools, join(globalPrefix, 'bin'), managerFolder(manager), nodeFolder(node), process.env.PATH];
    // `npm run` sets variables that would redirect the managers to this checkout.
    const inherited = Object.entries(process.env).filter(([name]) => !/^(?:npm_|KAFKA_LAB_|INIT_CWD$)/.test(name));
    this.environment = {
      ...Object.fromEntries(inherited),
      ...(hasCompiler && { CC: 'logged-cc', CXX: 'logged-c++' }),
      ...(hasCompiler && existsSync(join(nodePrefix, 'include', 'node')) && { npm_config_nodedir: nodePrefix }),
      PATH: path.join(':'),
      LC_ALL: 'C',
      NO_COLOR: '1',
      TMPDIR: this.subfolder('tmp'),
      XDG_CACHE_HOME: this.subfolder('cache'),
      XDG_DATA_HOME: this.subfolder('data'),
      XDG_STATE_HOME: this.subfolder('state'),
      npm_config_cache: this.subfolder('cache/npm'),
      npm_config_prefix: globalPrefix,
      PNPM_HOME: globalPrefix,
      ...(manager === 'yarn1' && { YARN_REGISTRY: registry }),
      ...(manager === 'yarn4' && {
        YARN_NPM_REGISTRY_SERVER: registry,
        YARN_GLOBAL_FOLDER: this.subfolder('cache/yarn'),
        YARN_ENABLE_TELEMETRY: '0',
      }),
    };
  }

  /** Runs a line with bash. Returns standard output and standard error together. @throws if the line fails */
  run(line, cwd = this.project) {
    const options = { cwd, env: this.environment, encoding: 'utf8', timeout: commandTimeoutMs, input: '' };
    const { status, stdout } = spawnSync('bash', ['--norc', '-ec', `exec 2>&1\n${line}`], options);
    if (status !== 0) throw new Error(`${line}\nended with ${status}:\n${stdout}`);
    return stdout;
  }

  /** The calls of compilers, make and Python. */
  toolCalls() {
    return readFileSync(this.toolLog, 'utf8').split('\n').filter(Boolean);
  }

  /** How often SQLite was compiled. */
  compilations() {
    return this.toolCalls().filter((call) => /sqlite3\.c(?: |$)/.test(call)).length;
  }

  subfolder(name) {
    const folder = join(this.folder, name);
    mkdirSync(folder, { recursive: true });
    return folder;
  }
}
