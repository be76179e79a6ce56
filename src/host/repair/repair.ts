// The program dist/repair.cjs. The loader uses it if the package's SQLite addon does not load, and users can run it.
// It is not in the module table, because it must work without SQLite.
import { existsSync, mkdtempSync, rmdirSync, writeSync } from 'node:fs';
import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { repairSentences } from '../../base/text/korean/repair';
import { createTranslator, english, type Message, phraseOf } from '../../base/text/phrase';
import { shellQuote } from '../../base/text/shell';
import { addonName, openAddon, runsVersion13 } from '../loader/addonFile';
import { userCacheFolder } from '../loader/cacheFolder';
import type { AddonLauncher } from '../loader/launcher';
import { type AddonSource, compiledAddonIn, installAddon, loads } from './installAddon';

/** scripts/build/sqlite.mjs sets this to the versions of better-sqlite3 whose JavaScript is in dist/modules.js. */
declare const BETTER_SQLITE3_VERSIONS: { readonly 12: string; readonly 13: string };

const version = BETTER_SQLITE3_VERSIONS[runsVersion13 ? 13 : 12];
const packageAddon = join(__dirname, 'sqlite', addonName());
const isWindows = process.platform === 'win32';
// cmd knows only double quotes.
const repairCommand = isWindows ? `node "${__filename}"` : `node ${shellQuote(__filename)}`;

const progressProgram = `const { workerData } = require('node:worker_threads');
  let seconds = 0;
  setInterval(() => require('node:fs').writeSync(2, workerData + ' (' + (seconds += 10) + ' s)\\n'), 10_000);`;

const { LC_ALL, LC_MESSAGES, LANG } = process.env;
const locale = LC_ALL || LC_MESSAGES || LANG || (isWindows ? Intl.DateTimeFormat().resolvedOptions().locale : '');
const koreanTable: Readonly<Record<string, string>> = repairSentences;
const translate = /^ko(?:[_.@-]|$)/.test(locale)
  ? createTranslator((sentence) => koreanTable[sentence] ?? sentence)
  : english;

/**
 * Loads the addon from the user's cache. Before Node 22.14, it installs the addon if the package has none for this
 * computer. Otherwise it ends the command with a message that names the repair command.
 * @param packageError the reason why the package's addon did not load
 */
export function loadOtherAddon(launcher: AddonLauncher, packageError: unknown): unknown {
  const failToLoad = (path: string, error: unknown): never => {
    const reason = existsSync(path) ? translate(phraseOf(error)).replace(`${path}: `, '') : undefined;
    const cause: Message = reason
      ? ['Cannot load {0} ({1})', path, oneLine(reason)]
      : ['The file {0} is missing', path];
    return launcher.fail(translate(['{0}. kafka-lab needs it for SQLite. Repair it: {1}', cause, repairCommand]));
  };

  let path = cachedAddon();
  if (!existsSync(path)) {
    // An addon that was compiled on another computer may need a newer C library.
    const isForOtherComputer = !existsSync(packageAddon) || /GLIBC|newer than running OS/.test(String(packageError));
    if (runsVersion13 || !isForOtherComputer) return failToLoad(packageAddon, packageError);
    path = install(launcher.fail);
  }
  try {
    launcher.requireTrusted(path);
    return openAddon(path);
  } catch (error) {
    return failToLoad(path, error);
  }
}

/** The addon of better-sqlite3 12 in a checkout's `library`, if this Node needs it. The tests load it from there. */
export function installForBuild(library: string): { readonly name: string; readonly path: string } | undefined {
  if (runsVersion13) return undefined;
  const path = compiledAddonIn(library);
  return { name: addonName(), path: loads(path) ? path : install(exitWith, { library }, path) };
}

/** Installs the addon, by default into the package, or into the user's cache if that is read-only. Returns its path. */
function install(
  fail: (message: string) => never,
  source: AddonSource = { version },
  path = canWrite(__dirname) ? packageAddon : cachedAddon(),
): string {
  const notice: Message = [
    'Installing SQLite for Node {0}. This happens once. If it must be compiled, it takes a few minutes.',
    process.versions.node,
  ];
  writeSync(2, `${translate(notice)}\n`);
  // npm blocks this thread.
  const progress = new Worker(progressProgram, { eval: true, workerData: translate(['Still installing SQLite']) });
  try {
    installAddon(source, path);
    return path;
  } catch (error) {
    const reason = oneLine(translate(phraseOf(error)));
    const failure: Message = [
      'Cannot install SQLite: {0}. {1}. Try again: {2}',
      reason,
      ['The installation needs npm and its registry, and may need Python 3, make and a C++ compiler'],
      'library' in source ? 'npm ci' : repairCommand,
    ];
    return fail(translate(failure));
  } finally {
    void progress.terminate();
  }
}

function cachedAddon(): string {
  const cacheFolder = isAbsolute(userCacheFolder()) ? userCacheFolder() : join(homedir(), '.cache');
  return join(cacheFolder, 'kafka-lab', `better-sqlite3-${version}`, addonName());
}

function canWrite(folder: string): boolean {
  try {
    // On Windows, accessSync ignores the permissions of a folder.
    rmdirSync(mkdtempSync(join(folder, 'writable-')));
    return true;
  } catch {
    return false;
  }
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

function exitWith(message: string): never {
  writeSync(2, `${message}\n`);
  process.exit(1);
}

if (require.main === module) writeSync(1, `${translate(['SQLite is installed: {0}', install(exitWith)])}\n`);
