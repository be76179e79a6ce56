import { LabAttempt } from '../attempt/labAttempt';
import type { Lab } from '../format/lab';
import type { SandboxHost } from '../running/sandbox';
import { bundledLab, isBundledLab, type LabFile, textIfUsable } from './labCatalog';
import { isReservedId, ownId, withId } from './ownId';

/**
 * The lab with the id under which its attempt is stored. A user's lab never begins under a reserved id.
 * @param mayContinue false if the learner begins the lab again
 */
export function labToStart(host: SandboxHost, home: string, { path, lab }: LabFile, mayContinue: boolean): Lab {
  if (isBundledLab(path, host.packageFolder)) return lab;
  const { id } = lab.frontMatter;
  if (!isReservedId(host.packageFolder, id)) return lab;
  // Earlier releases stored the attempt under the file's id.
  const oldAttempt = mayContinue && !LabAttempt.find(host, home, ownId(id)) && LabAttempt.find(host, home, id);
  if (oldAttempt && oldAttempt.progress.finishedMs === null) {
    const text = textIfUsable(path);
    const namesake = bundledLab(host.packageFolder, id);
    const isBuiltInText = namesake !== undefined && text === textIfUsable(namesake.path);
    if (text === textIfUsable(oldAttempt.folder.markdownPath) && !isBuiltInText) return lab;
  }
  return withId(lab, ownId(id));
}
