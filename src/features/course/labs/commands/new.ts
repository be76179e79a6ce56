import { withWriteErrors } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import { pathToOpen } from '../../../../host/process/commandState';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { writeUserFile } from '../../../common/command/arguments/outputFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import { localized, userLanguage } from '../../../common/command/language';
import { templateOf } from '../format/template';

/**
 * `kafka-lab lab new`: writes a lab into the working directory.
 * @param makeText the default gives a template
 * @throws CliRefusal if the name is invalid or the file exists already, and ClusterFileError
 */
export async function createLab(
  context: CliContext,
  name: string,
  makeText = async () => templateOf(name, userLanguage(context)),
): Promise<void> {
  if (!isLabId(name))
    throw new CliRefusal(['{0} cannot be the name of a lab: use lowercase letters, digits and -', name]);
  const file = `${name}.md`;
  if (withWriteErrors(file, () => fileSystem().entryIfExists(pathToOpen(file))))
    throw new CliRefusal(['There is a file {0} already', file]);
  writeUserFile(context, file, await makeText(), 'kafka-lab');
  context.out(
    localized(context, ['Wrote {0}. Change it, then check it: {1}', file, suggested`kafka-lab lab lint ${file} --yes`]),
  );
}
