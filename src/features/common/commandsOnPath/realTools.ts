import { toText } from '../../../base/bytes';
import { spellingsOf } from '../../../base/text/commandNames';
import { unlessFailed } from '../../../base/unlessFailed';
import { useAndClose } from '../../../base/useAndClose';
import { fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { tools } from '../../../kafka/tools/registry';
import { probableShell, usesScripts } from './userShell';
import { scriptMark } from './windowsScripts';

// A *real tool* is a program that has the name of a simulated tool, and that belongs to no installation of kafka-lab.
// The search only reads files. It starts no program and opens no socket.

/** The real tool that the user's shell starts for one of the simulated tools' names, in any spelling. */
export function realToolInFront(invocation: Invocation): string | undefined {
  const folders = searchedFolders(invocation).map((folder) => ({ folder, mayHave: quickFilter(folder) }));
  for (const spelling of Object.keys(tools).flatMap(typedSpellings)) {
    const candidates = folders.flatMap(({ folder, mayHave }) =>
      fileNamesFor(invocation, spelling)
        .filter(mayHave)
        .map((name) => join(folder, name)),
    );
    const started = candidates.find(isProgram);
    if (started !== undefined && !isOwnProgram(started)) return started;
  }
  return undefined;
}

/** Whether the user's shell finds kafka-lab and the simulated tools. */
export function areOwnCommandsOnPath(invocation: Invocation): boolean {
  // A package manager adds such folders only while it runs a command.
  const folders = searchedFolders(invocation).filter((folder) => !/node_modules[/\\]\.bin$/.test(folder));
  return ['kafka-lab', 'kafka-topics'].every((name) => {
    const started = folders
      .flatMap((folder) => fileNamesFor(invocation, name).map((each) => join(folder, each)))
      .find(isProgram);
    return started !== undefined && isOwnProgram(started);
  });
}

/** A real tool with this name anywhere on the PATH, also behind a simulated one. */
export function realToolOnPath(invocation: Invocation, name: string): string | undefined {
  return realToolIn(invocation, searchedFolders(invocation), name);
}

export function realToolInKafkaHome(invocation: Invocation, name: string): string | undefined {
  const { KAFKA_HOME } = invocation.environment;
  if (!KAFKA_HOME) return undefined;
  const bin = join(KAFKA_HOME, 'bin');
  return realToolIn(invocation, absoluteFolders(usesScripts() ? [join(bin, 'windows'), bin] : [bin]), name);
}

function realToolIn(invocation: Invocation, folders: readonly string[], name: string): string | undefined {
  const fileNames = [...new Set(typedSpellings(name).flatMap((spelling) => fileNamesFor(invocation, spelling)))];
  return folders
    .flatMap((folder) => fileNames.map((each) => join(folder, each)))
    .find((path) => isProgram(path) && !isOwnProgram(path));
}

/** The folders in which the user's shell searches for a command, in order. */
function searchedFolders(invocation: Invocation): readonly string[] {
  const { PATH, HOME, NoDefaultCurrentDirectoryInExePath } = invocation.environment;
  if (PATH === undefined) return [];
  // An empty entry is the working directory, and bash expands a tilde.
  if (!usesScripts())
    return absoluteFolders(PATH.split(':').map((each) => each.replace(/^~(?=\/|$)/, () => HOME ?? '~')));
  const folders = PATH.replaceAll('"', '').split(';').filter(Boolean);
  const beginsHere = probableShell(invocation) === 'cmd' && NoDefaultCurrentDirectoryInExePath === undefined;
  return absoluteFolders(beginsHere ? ['.', ...folders] : folders);
}

function absoluteFolders(folders: readonly string[]): readonly string[] {
  return [...new Set(folders.flatMap((folder) => unlessFailed(() => absolutePath(folder)) ?? []))];
}

function typedSpellings(name: string): readonly string[] {
  return usesScripts() ? spellingsOf(name) : [name, `${name}.sh`];
}

/** The files of one folder that a typed name can start, in the order in which the shell tries them. */
function fileNamesFor(invocation: Invocation, spelling: string): readonly string[] {
  if (!usesScripts()) return [spelling];
  const shell = probableShell(invocation);
  if (shell === 'sh') return [spelling, `${spelling}.exe`];
  const endings = [...(shell === 'powershell' ? ['.ps1'] : []), '.exe', '.bat', '.cmd'];
  return [...(spelling.includes('.') ? [spelling] : []), ...endings.map((ending) => spelling + ending)];
}

/** Tells which names a folder may have. One listing is faster than a look at each of many names. */
function quickFilter(folder: string): (name: string) => boolean {
  if (!fileSystem().exists(folder)) return () => false;
  const names = unlessFailed(
    () =>
      new Set(
        fileSystem()
          .list(folder)
          .map((name) => name.toLowerCase()),
      ),
  );
  return (name) => names?.has(name) ?? true;
}

function isProgram(path: string): boolean {
  const status = unlessFailed(() => fileSystem().statusIfExists(path));
  return status?.isFile() === true && (usesScripts() || (status.mode & 0o111) !== 0);
}

/** The word "kafka-lab" alone proves nothing, because a real Kafka may be in a folder with that name. */
const ownScriptMarks: readonly RegExp[] = [
  // A launcher, a package manager's shim and a script of `kafka-lab env` all name the JavaScript file that they start.
  /\b(?:kafka|zookeeper)-[a-z-]+\.c?js\b/,
  new RegExp(scriptMark),
  // The shims of Node's version managers start only commands of npm packages.
  /^# asdf-plugin: nodejs |\bnodenv"? exec |^volta run /m,
];
const maxShimBytes = 1 << 14;

/** Whether a program starts kafka-lab: this installation or another one. A bad PATH entry is no error. */
function isOwnProgram(path: string): boolean {
  const target = unlessFailed(() => fileSystem().realPath(path));
  if (target === undefined) return false;
  if (/[/\\]kafka-lab\.c?js$/.test(target)) return true;
  // One program may serve all names, as the stub of `kafka-lab shell` and the shim of Volta do.
  if (target === unlessFailed(() => fileSystem().realPath(join(dirname(path), 'kafka-lab')))) return true;
  const text = unlessFailed(() => beginningOf(target)) ?? '';
  return ownScriptMarks.some((mark) => mark.test(text));
}

function beginningOf(path: string): string {
  const bytes = new Uint8Array(maxShimBytes);
  return useAndClose(fileSystem().open(path, 'read'), (file) => toText(bytes.subarray(0, file.read(bytes)), 'latin1'));
}
