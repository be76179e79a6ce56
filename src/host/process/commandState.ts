import { currentBudget } from '../../base/workBudget';
import { currentHost } from '../host';
import type { CommandState } from '../interfaces/processes';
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
