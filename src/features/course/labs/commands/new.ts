import { whyNameIsInvalid } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import type { SystemError } from '../../../../host/interfaces/files';
import { pathToOpen } from '../../../../host/process/commandState';
import { isLabId } from '../../../../storage/locations/clusterPaths';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { localized, userLanguage } from '../../../common/command/language';
import { templateOf } from '../format/template';

/**
 * `kafka-lab lab new`: writes a template for a lab into the working directory.
 * @throws CliRefusal if the name is invalid, or if the file exists already or cannot be written
 */
export function createLab(context: CliContext, name: string): void {
  if (!isLabId(name))
    throw new CliRefusal(['{0} cannot be the name of a lab: use lowercase letters, digits and -', name]);
  const file = `${name}.md`;
  try {
    fileSystem().write(pathToOpen(file), templateOf(name, userLanguage(context)), { ifExists: 'fail' });
  } catch (error) {
    const { code, message } = error as SystemError;
    throw new CliRefusal(
      code === 'EEXIST'
        ? ['There is a file {0} already', file]
        : ["{0} can't be written: {1}", file, whyNameIsInvalid(error) ?? message],
    );
  }
  context.out(localized(context, ['Wrote {0}. Change it, then check it: kafka-lab lab lint {0} --yes', file]));
}
