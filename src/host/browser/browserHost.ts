import type { Host } from '../host';
import type { Programs } from '../interfaces/processes';
import { posixPaths } from '../memory/posixPaths';
import { portableShell } from '../portableShell';
import { notFoundExitCode } from '../process/exitCodes';
import { currentPlace, type ProcessPlace, scheduledProcesses } from './scheduler';

export const homeFolder = '/home/learner';

/** Where a process runs that belongs to no terminal. */
export const homePlace: ProcessPlace = { folder: homeFolder, environment: {} };

/** The folder with package.json and the fixtures. The worker fills it at each start, so it is never saved. */
export const packageFolder = '/package';

const tempFolder = '/tmp';

/** A browser starts no programs, and nothing runs after the tab has closed. */
const noPrograms: Programs = {
  run: async () => notFoundExitCode,
  capture: async () => ({ texts: [], exitCode: notFoundExitCode }),
  onSuddenEnd: () => () => undefined,
  ensureCompanion: () => undefined,
  runCompanion: async () => undefined,
};

/** The host of the site's worker. Outside `runProcess`, `currentHost` throws. */
export function browserHost(given: Pick<Host, 'files' | 'databases' | 'algorithms'>): Host {
  given.files.makeFolder(tempFolder, { recursive: true });
  return {
    ...given,
    isInstalled: false,
    packageFolder,
    paths: posixPaths,
    processes: scheduledProcesses,
    user: { id: undefined, name: 'learner', homeFolder, tempFolder },
    programs: noPrograms,
    shell: portableShell(),
    get terminal() {
      const { terminal } = currentPlace();
      if (!terminal) throw new Error('This process has no terminal');
      return terminal;
    },
  };
}
