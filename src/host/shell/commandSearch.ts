import { toText } from '../../base/bytes';
import { notFoundExitCode } from '../process/exitCodes';
import { isOwnOutput } from './channels';
import { clockOf, sleepFor } from './clock';
import { utilities } from './commands/borrowedPrograms';
import { computerProgram } from './commands/computerPrograms';
import { controlBuiltins } from './commands/control';
import { declarationBuiltins } from './commands/declarations';
import { du } from './commands/diskUse';
import { folderStackBuiltins } from './commands/folderStack';
import { jq } from './commands/jq';
import { launchers } from './commands/launchers';
import { lookUpBuiltins, which } from './commands/lookUp';
import { missingBuiltins } from './commands/missingBuiltins';
import { pathBuiltins, pathPrograms } from './commands/paths';
import { printBuiltins } from './commands/printing';
import { readBuiltins } from './commands/reading';
import { rm } from './commands/remove';
import { findScript, isScript, runScriptFile, scriptCommands } from './commands/scripts';
import { settingBuiltins } from './commands/settings';
import { streamingPrograms } from './commands/streaming';
import { testBuiltins } from './conditions';
import { type Command, type Context, complain, printError } from './context';
import { brokenPipeExitCode, CommandError, Signalled, Unsupported } from './errors';
import { followProgram } from './handling';
import { jobBuiltins } from './jobs';
import { passLeadsOn } from './leads';
import { bytesOf } from './rawBytes';
import { hasFolder, hostPath, searchFolders, shellPath } from './shellPaths';
import { textPrograms } from './text/programs';
import { runToolInShell, toolNamed } from './toolCommand';
import { noteCommandError, noteObstacle } from './watching';

const builtins: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...controlBuiltins,
    ...declarationBuiltins,
    ...folderStackBuiltins,
    ...lookUpBuiltins,
    ...jobBuiltins,
    ...pathBuiltins,
    ...printBuiltins,
    ...readBuiltins,
    ...settingBuiltins,
    ...testBuiltins,
  }),
);

/** The commands that are files on other systems. */
const programs: ReadonlyMap<string, Command> = new Map(
  Object.entries({
    ...utilities,
    ...textPrograms,
    ...launchers,
    ...pathPrograms,
    ...scriptCommands,
    ...streamingPrograms,
    du,
    jq,
    rm,
    which,
  }),
);

/** The names of the builtins, and of the programs that the shell contains. */
export const ownCommandNames: readonly string[] = [...builtins.keys(), ...programs.keys()];

/** See `Runner`. */
export function runWords(context: Context, words: readonly string[]): Promise<number> {
  return followProgram(context, words, (own) => findAndRun(own, words).finally(() => noteProgramEnd(own, words)));
}

/** A test needs to know who could have printed a line that its output lacks. */
function noteProgramEnd(context: Context, [name = '', ...args]: readonly string[]): void {
  const { watch, channels, session } = context;
  if (watch?.site && isOwnOutput(channels, 1))
    session.watcher!.noteProgramEnd([name.replace(/^.*\/|\.sh$/gs, ''), ...args], watch.site);
}

async function findAndRun(context: Context, [name = '', ...args]: readonly string[]): Promise<number> {
  const ownScript = isBuiltin(name) ? undefined : usersScript(context, name);
  if (ownScript !== undefined) return runScriptFile(context, ownScript, args);
  const ownName = withoutSystemFolder(context, name);
  const extra = context.session.extraPrograms.get(ownName);
  const builtin = builtins.get(ownName) ?? (extra ? undefined : missingBuiltins.get(name));
  const tool = toolNamed(context, name);
  if (tool !== undefined) return runToolInShell(context, tool, outsideArguments(context, name, args));
  const command = extra ?? builtin ?? programs.get(ownName) ?? processProgram(context, ownName);
  try {
    if (command) return await command(context, args);
    const program = computerProgram(context, name);
    if (program) return await program(context, outsideArguments(context, name, args));
    const script = findScript(context.state, name);
    if (script === undefined) context.state.system.noteRefusal?.({ kind: 'program', name });
    if (script === undefined) noteObstacle(context, { kind: 'program', name });
    if (script === undefined && !hasFolder(context.state.system, name)) {
      // A script takes the failure of such a program for the end of a server, so that must be true by then.
      const { stoppingMs } = serverProbes.includes(name) ? clockOf(context) : {};
      if (stoppingMs) await sleepFor(context, stoppingMs);
      throw new CommandError(`${name}: command not found`, notFoundExitCode);
    }
    return await runScriptFile(context, script ?? name, args);
  } catch (error) {
    // A closed pipe ends only the program. In a loop or a function it also ends the shell, which might never stop.
    const isBrokenPipe = error instanceof Signalled && error.exitCode === brokenPipeExitCode;
    if (isBrokenPipe && !builtin && context.loopDepth === 0 && !context.isInFunction) return brokenPipeExitCode;
    if (!(error instanceof CommandError)) throw error;
    noteCommandError(context, ownName, error);
    if (command && !builtin) printError(context, `${ownName}: ${error.message}\n`);
    else complain(context, builtin ? `${ownName}: ${error.message}` : error.message);
    return error.exitCode;
  } finally {
    passLeadsOn(context);
  }
}

/** A program outside the shell knows no raw bytes, and cannot open the path that `>(...)` stands for. */
function outsideArguments({ state }: Context, name: string, args: readonly string[]): readonly string[] {
  const hasPipe = state.outputReaders.some(({ descriptor }) =>
    args.some((word) => word.endsWith(`/dev/fd/${descriptor}`)),
  );
  if (hasPipe) throw new Unsupported(`>(...) as an argument of ${name}`);
  return args.map((word) => toText(bytesOf(word)));
}

/**
 * The user's own script for a command. It wins against a tool or a program with its name, if it is called by its path
 * or if its folder was put at the front of PATH. The scripts of a Kafka installation never do: they would start Java.
 */
function usersScript({ state, session }: Context, name: string): string | undefined {
  const { system, variables } = state;
  const { files, paths } = system;
  const isSystemFolder = (folder: string) => session.systemFolders.includes(hostPath(state, folder));
  const folders = searchFolders(system, variables.get('PATH') ?? '');
  const end = folders.findIndex(isSystemFolder);
  const candidates = hasFolder(system, name)
    ? [name]
    : folders.slice(0, end < 0 ? undefined : end).map((each) => `${each}/${name}`);
  return candidates.find((candidate) => {
    const path = hostPath(state, candidate);
    if (isSystemFolder(paths.dirname(path)) || !files.exists(path) || !isScript(files, path)) return false;
    const isExecutable = paths.sep === '\\' || (files.status(path).mode & 0o111) !== 0;
    if (candidate !== name && !isExecutable) return false;
    const folder = paths.dirname(files.realPath(path));
    const isInstalled = installationMarks.some((mark) => files.exists(paths.join(folder, mark)));
    return !isInstalled && !/\.(?:bat|cmd)$/i.test(path);
  });
}

const processProgramNames: readonly string[] = ['nc', 'pgrep', 'ps'];

/** A program that answers from the simulation. The computer's own comes first, if the shell starts such programs. */
function processProgram(context: Context, name: string): Command | undefined {
  if (!processProgramNames.includes(name) || !context.session.tools.servers || computerProgram(context, name))
    return undefined;
  return async (own, args) => (await import('./commands/processPrograms')).processPrograms[name]!(own, args);
}

/** With these further programs, scripts look for the process or the port of a server. */
const serverProbes: readonly string[] = ['pidof', 'jps', 'lsof', 'ss', 'netstat'];

/** A folder with one of these files has the commands of Kafka or of kafka-lab. */
const installationMarks: readonly string[] = ['kafka-run-class', 'kafka-run-class.sh', 'kafka-lab.cjs'];

/** The builtins that other systems also have as files. */
const builtinsWithFile: readonly string[] = ['[', 'echo', 'false', 'kill', 'printf', 'pwd', 'test', 'true'];

function withoutSystemFolder(context: Context, name: string): string {
  const bare = name.replace(/^(?:\/usr)?\/bin\//, '');
  return builtins.has(bare) || isOwnProgram(context, bare) ? bare : name;
}

function isOwnProgram(context: Context, name: string): boolean {
  return programs.has(name) || context.session.extraPrograms.has(name) || processProgram(context, name) !== undefined;
}

export function isBuiltin(name: string): boolean {
  return builtins.has(name) || missingBuiltins.has(name);
}

/** See `Runner`. */
export function pathOf(context: Context, name: string): string | undefined {
  const { state, session } = context;
  const ownName = withoutSystemFolder(context, name);
  const isOwn = isOwnProgram(context, ownName) || builtinsWithFile.includes(ownName);
  if (isOwn || toolNamed(context, name)) {
    const file = usersScript(context, name) ?? (isOwn ? undefined : findScript(state, name));
    return file ?? (hasFolder(state.system, name) ? name : `/usr/bin/${name}`);
  }
  const program = session.programs?.find(name, { folder: state.folder, environment: state.variables.environment() });
  return program === undefined ? findScript(state, name) : shellPath(state.system, program);
}
