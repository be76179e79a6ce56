import { LabFolder } from '../labs/labFolder';
import { activeLab } from '../runtime/clusterPaths';
import { ClusterFileError } from '../store/fileErrors';
import type { CliContext } from './context';

/** The language for the user: that of the active lab, else that of the locale. */
export function userLanguage(context: CliContext): string {
  return languageOfLab(context) ?? context.language ?? 'en';
}

function languageOfLab(context: CliContext): string | undefined {
  try {
    const { home } = context;
    const id = activeLab(home);
    return id === undefined ? undefined : new LabFolder(home, id).progress?.language;
  } catch (error) {
    // Without a working directory there is no lab. Commands that need the directory report the error themselves.
    if (error instanceof ClusterFileError) return undefined;
    throw error;
  }
}
