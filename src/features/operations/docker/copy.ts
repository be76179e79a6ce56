import type { Phrase } from '../../../base/text/phrase';
import { whyNotWritten } from '../../../host/files/fileErrors';
import { readFileFromDisk } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import type { SystemError } from '../../../host/interfaces/files';
import { posixPaths } from '../../../host/memory/posixPaths';
import { basename, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { writeUserFile } from '../../common/command/arguments/outputFile';
import { CliRefusal } from '../../common/command/context';
import type { DockerCall } from './call';
import { ContainerFiles } from './containerFiles';
import { NotSimulated } from './refusals';

/** CONTAINER:PATH. A single letter is a drive of Windows. */
const inContainer = /^(\w[\w.-]+):(.+)$/s;

/** `docker cp` and `docker compose cp`, for one file. */
export function copy(call: DockerCall): number {
  const { operands } = call.parse(['--quiet -q', '--archive -a', '--follow-link -L']);
  const [from = '', to = ''] = operands;
  const [source, target] = [inContainer.exec(from), inContainer.exec(to)];
  const [, name = '', inner = ''] = source ?? target ?? [];
  if (operands.length !== 2 || !source === !target || operands.includes('-'))
    throw new NotSimulated([
      '{0} copies one file between a container and this computer, such as: {0} client.properties kafka:/tmp',
      call.title,
    ]);
  const [container] = call.select([name]);
  if (!container) throw new CliRefusal(['service "{0}" is not running', name]);
  const own = new ContainerFiles(call, container);
  const path = posixPaths.resolve('/', inner);
  try {
    if (source) {
      const isFolder = fileSystem().statusIfExists(absolutePath(to))?.isDirectory();
      const file = absolutePath(isFolder ? join(to, posixPaths.basename(path)) : to);
      const content = own.files.read(path);
      // Like Docker, it replaces a link in the folder. The link may lead anywhere, for example to kafka-lab itself.
      if (isFolder && fileSystem().entryIfExists(file)?.isSymbolicLink()) fileSystem().remove(file);
      writeUserFile(call.context, file, content, 'user');
    } else {
      const isFolder = own.files.statusIfExists(path)?.isDirectory() || inner.endsWith('/');
      own.files.write(isFolder ? posixPaths.join(path, basename(from)) : path, readFileFromDisk(from));
    }
  } catch (error) {
    const { code } = error as SystemError;
    if (code === undefined) throw error;
    const reason: Phrase =
      code === 'ENOENT' ? ['the file or its folder does not exist'] : (whyNotWritten(error) ?? code);
    throw new CliRefusal(['{0} cannot copy {1} to {2} ({3})', call.title, from, to, reason]);
  }
  return 0;
}
