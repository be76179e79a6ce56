import { setDefaultZone } from '../../base/jvm/timeZone';
import type { Message } from '../../base/text/phrase';
import { currentBudget } from '../../base/workBudget';
import { currentHost } from '../host';
import type { BashScript, Environment, Invocation } from '../interfaces/processes';
import { interruptedExitCode } from './exitCodes';

/**
 * For a command that runs inside another command or program. Its caller waits for its end, so it cannot wait
 * for other commands. If it tries to, it ends as after Ctrl-C. A sleep of 0 ms is no wait.
 */
export function innerInvocation(place: Pick<Invocation, 'folder' | 'environment' | 'ownsProcess'>): Invocation {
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

/** The invocation of the command whose code is running. Features and storage get it as an argument instead. */
export function currentCommand(): Invocation {
  const { processes } = currentHost();
  return processes.innerCommand() ?? processes.ownCommand;
}

/** Runs an action as a command with this invocation, which also applies to the action's promises and timers. */
export function runWithInvocation<T>(invocation: Invocation, action: () => T): T {
  return currentHost().processes.runWithInvocation(invocation, action);
}

/** The same command with other values. Getters stay getters, because a value may be slow to read or may throw. */
export function changedInvocation(invocation: Invocation, changes: Partial<Invocation>): Invocation {
  const properties = { ...Object.getOwnPropertyDescriptors(invocation), ...Object.getOwnPropertyDescriptors(changes) };
  const changed = Object.defineProperties({}, properties) as Invocation;
  const listener = listeners.get(invocation);
  if (listener) listeners.set(changed, listener);
  return changed;
}

/** Runs an action as the present command, with further variables. */
export function withVariables<T>(variables: Environment, action: (invocation: Invocation) => T): T {
  const present = currentCommand();
  const invocation = changedInvocation(present, { environment: { ...present.environment, ...variables } });
  return runWithInvocation(invocation, () => action(invocation));
}

/** The variables that choose the cluster, the place of its clients and the wording of a sentence, at any depth. */
type AmbientVariable =
  | 'KAFKA_LAB_HOME'
  | 'KAFKA_LAB_FROM'
  | 'KAFKA_LAB_LABS'
  | 'KAFKA_LAB_PROMPT'
  | 'KAFKA_LAB_PROMPT_FOLDER'
  | 'KAFKA_LAB_DEBUG'
  | 'OLDPWD'
  | 'XDG_DATA_HOME';

/** Like `absolutePath`, this follows the `cd` and `export` of a prompt. All other variables come from a context. */
export const ambientVariable = (name: AmbientVariable): string | undefined => currentCommand().environment[name];

/** A prompt is a shell, so its variables are the only ones that change. Its commands inherit them. */
export function exportAtPrompt(variables: Environment): void {
  Object.assign(currentCommand().environment, variables);
}

/** See `isInner`. For the wording of a sentence. */
export const isInnerCommand = (): boolean => currentCommand().isInner === true;

/** See `isMoveOfDrill`. For the present activity. */
export const isMoveOfDrill = (): boolean => currentCommand().isMoveOfDrill === true;

const timeZones = new WeakMap<Invocation, string | undefined>();

/** The present command prints times in this zone from now on. Undefined is the user's. */
export function useTimeZone(zone: string | undefined): void {
  timeZones.set(currentCommand(), zone);
  setDefaultZone(() => timeZones.get(currentCommand()));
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

const listeners = new WeakMap<Invocation, CommandListener>();

/** A prompt runs many commands with one invocation, so each has its listener only until its end. */
export async function withListener<T>(listener: CommandListener, run: () => Promise<T>): Promise<T> {
  const invocation = currentCommand();
  const outer = listeners.get(invocation);
  listeners.set(invocation, listener);
  try {
    return await run();
  } finally {
    if (outer) listeners.set(invocation, outer);
    else listeners.delete(invocation);
  }
}

/** Undefined outside of any command, as in a service of the page. */
export function commandListener(): CommandListener | undefined {
  return listeners.get(currentCommand());
}

/** The script in a real bash that has started this command. */
export function bashScriptAround({ environment, isInner }: Invocation): BashScript | undefined {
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
