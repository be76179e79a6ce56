import { currentHost, fileSystem } from '../host';
import { dirname, join } from '../paths';
import type { Context } from './context';
import { onFile } from './errors';
import { shellPath } from './shellPaths';

/** Writes a file that stands in for a pipe until the running command ends. Returns the shell's path. */
export function scratchFile(context: Context, content: Uint8Array): string {
  const { tempFolder } = currentHost().user;
  return onFile(tempFolder, () => {
    const path = join(fileSystem().makeUniqueFolder(join(tempFolder, 'kafka-lab-pipe-')), 'pipe');
    context.scratchFiles.push(path);
    fileSystem().write(path, content);
    return shellPath(path);
  });
}

/** Runs one command, and then removes its scratch files. */
export async function withScratchFiles<T>(context: Context, action: (context: Context) => Promise<T>): Promise<T> {
  const scratchFiles: string[] = [];
  try {
    return await action({ ...context, scratchFiles });
  } finally {
    for (const path of scratchFiles) fileSystem().removeTree(dirname(path));
  }
}
