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
  /** By the code of their language. */
  readonly translations?: ReadonlyMap<string, string>;
}

/**
 * `kafka-lab lab new`: writes a lab into the working directory.
 * @param makeTexts the default gives a template
 * @throws CliRefusal if the name is invalid or a file exists already, and ClusterFileError
 */
export async function createLab(
  context: CliContext,
  name: string,
  makeTexts = async (): Promise<LabTexts> => ({ text: templateOf(name, userLanguage(context)) }),
): Promise<void> {
  if (!isLabId(name))
    throw new CliRefusal(['{0} cannot be the name of a lab: use lowercase letters, digits and -', name]);
  const file = `${name}.md`;
  requireFreeName(file);
  const { text, translations = [] } = await makeTexts();
  const translated = [...translations].map(([language, each]) => [translationOf(file, language), each] as const);
  for (const [path] of translated) requireFreeName(path);
  for (const [path, each] of [[file, text], ...translated] as const) writeUserFile(context, path, each, 'kafka-lab');
  printWrapped(context, [
    'Wrote {0}. Change it, then check it: {1}',
    file,
    suggested`kafka-lab lab lint ${file} --yes`,
  ]);
  for (const [path] of translated)
    printWrapped(context, ['Wrote its translation {0}. Give it the same changes, or delete it.', path]);
}

function requireFreeName(file: string): void {
  if (withWriteErrors(file, () => fileSystem().entryIfExists(pathToOpen(file))))
    throw new CliRefusal(['There is a file {0} already', file]);
}
