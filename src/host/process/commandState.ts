import type { Message } from '../../base/text/phrase';
import { currentBudget } from '../../base/workBudget';
import { currentHost } from '../host';
import type { BashScript, CommandState } from '../interfaces/processes';
import { interruptedExitCode } from './exitCodes';

/**
 * The state of a command that runs inside another command or program. Its caller waits for its end, so it cannot wait
 * for other commands. If it tries to, it ends as after Ctrl-C. A sleep of 0 ms is no wait.
 */
export function innerCommandState(place: Pick<CommandState, 'folder' | 'environment' | 'ownsProcess'>): CommandState {
  // Its caller reads its output, as a lab does. The user's wish for reports is not meant for that.
  const { KAFKA_LAB_REPORT, ...withoutReport } = place.environment;
  return {
    ...place,
    environment: KAFKA_LAB_REPORT ? withoutReport : place.environment,
    isInner: true,
    workBudget: currentBudget(),
    get identity() {
      return currentHost().processes.ownCommand.identity;
    },
    sleep: async (ms) => (ms > 0 ? interruptedExitCode : undefined),
  };
}

/** The state of the command whose code is running. */
export function currentCommand(): CommandState {
  const { processes } = currentHost();
  return processes.innerCommand() ?? processes.ownCommand;
}

/** Runs an action as a command with this state. The state also applies to the action's promises and timers. */
export function runWithState<T>(state: CommandState, action: () => T): T {
  return currentHost().processes.runWithState(state, action);
}

/** The same command with other values. Getters stay getters, because a value may be slow to read or may throw. */
export function changedState(state: CommandState, changes: Partial<CommandState>): CommandState {
  const properties = { ...Object.getOwnPropertyDescriptors(state), ...Object.getOwnPropertyDescriptors(changes) };
  const changed = Object.defineProperties({}, properties) as CommandState;
  const listener = listeners.get(state);
  if (listener) listeners.set(changed, listener);
  return changed;
}

/** What the code for files tells the running command, of which it knows nothing else. */
export interface CommandListener {
  /** Prints a message of kafka-lab on the command's standard error. */
  warn(message: Message): void;
  /** The command has used these bytes of a file that the user has named. */
  noteReadFile(path: string, bytes: Uint8Array): void;
  /** The command could not read such a file. */
  noteUnreadFile(path: string): void;
  /** A migration has kept the old cluster in this file. */
  noteKeptFile(path: string): void;
}

const listeners = new WeakMap<CommandState, CommandListener>();

/** A prompt runs many commands with one state, so each has its listener only until its end. */
export async function withListener<T>(listener: CommandListener, run: () => Promise<T>): Promise<T> {
  const state = currentCommand();
  const outer = listeners.get(state);
  listeners.set(state, listener);
  try {
    return await run();
  } finally {
    if (outer) listeners.set(state, outer);
    else listeners.delete(state);
  }
}

/** Undefined outside of any command, as in a service of the page. */
export function commandListener(): CommandListener | undefined {
  return listeners.get(currentCommand());
}

/** The script in a real bash that has started the current command. */
export function bashScriptAround(): BashScript | undefined {
  const { environment, isInner } = currentCommand();
  return isInner ? undefined : currentHost().processes.scriptOnPath?.(environment.PATH ?? '');
}

/** The absolute form of a path that the user gave. @throws ClusterFileError if the working directory was removed */
export function absolutePath(path: string): string {
  const { paths } = currentHost();
  return paths.isAbsolute(path) ? paths.resolve(path) : paths.resolve(currentCommand().folder, path);
}

/** A path that the user gave, in the form for `FileSystem`. Unlike `absolutePath`, it keeps `..` and a final slash. */
export function pathToOpen(path: string): string {
  const { processes, paths } = currentHost();
  const command = processes.innerCommand();
  return !command || path === '' || paths.isAbsolute(path) ? path : command.folder + paths.sep + path;
}

/** A whole number from 0 to `bound` - 1 that no seed determines. It must not serve as a secret. */
export function unseededRandom(bound: number): number {
  return Math.floor(Math.random() * bound);
}

/**
 * The language of the command's locale, such as "ko".
 * @param systemLanguage applies if no variable names a locale
 */
export function localeLanguage(systemLanguage?: () => string | undefined): string | undefined {
  const { LC_ALL, LC_MESSAGES, LANG } = currentCommand().environment;
  const locale = LC_ALL || LC_MESSAGES || LANG;
  return locale ? /^([a-z]{2})(?:[_.@]|$)/.exec(locale)?.[1] : systemLanguage?.();
}
