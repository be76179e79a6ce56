import { withWriteErrors } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import { pathToOpen } from '../../../../host/process/commandState';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { writeUserFile } from '../../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { userLanguage } from '../../../common/command/language';
import { printWrapped } from '../../../common/command/printing/output';
import { templateOf } from '../format/template';
import { translationOf } from '../format/translation';

export interface LabTexts {
  readonly text: string;
  readonly translation?: { readonly language: string; readonly text: string };
}

/**
 * `kafka-lab lab new`: writes a lab into the working directory.
 * @param language that of its translation, if it gets one
 * @param makeTexts the default gives a template
 * @throws CliRefusal if the name is invalid or a file exists already, and ClusterFileError
 */
export async function createLab(
  context: CliContext,
  name: string,
  language?: string,
  makeTexts = async (): Promise<LabTexts> => ({ text: templateOf(name, userLanguage(context)) }),
): Promise<void> {
  requireFreeLabName(name, language);
  const [file = '', translation] = writeLab(context, name, await makeTexts());
  printWrapped(context, [
    'Wrote {0}. Change it, then check it: {1}',
    file,
    suggested`kafka-lab lab lint ${file} --yes`,
  ]);
  if (translation) printWrapped(context, ['Wrote its translation {0}. Give it the same changes.', translation]);
}

/** Call it before the work on a lab begins. @throws CliRefusal */
export function requireFreeLabName(name: string, language: string | undefined): void {
  if (!isLabId(name))
    throw new CliRefusal(['{0} cannot be the name of a lab: use lowercase letters, digits and -', name]);
  requireFreeName(`${name}.md`);
  if (language !== undefined) requireFreeName(translationOf(`${name}.md`, language));
}

/** Returns the lab's file, and that of its translation. @throws CliRefusal, ClusterFileError */
export function writeLab(context: CliContext, name: string, { text, translation }: LabTexts): readonly string[] {
  requireFreeLabName(name, translation?.language);
  const files = new Map([[`${name}.md`, text]]);
  if (translation) files.set(translationOf(`${name}.md`, translation.language), translation.text);
  for (const [path, each] of files) writeUserFile(context, path, each, 'kafka-lab');
  return [...files.keys()];
}

function requireFreeName(file: string): void {
  if (withWriteErrors(file, () => fileSystem().entryIfExists(pathToOpen(file))))
    throw new CliRefusal(['There is a file {0} already', file]);
}
