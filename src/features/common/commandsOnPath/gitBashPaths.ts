import { fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';

/**
 * Git Bash takes each argument such as /controller for a path in its own folder, and passes it on as
 * C:/Program Files/Git/controller. This undoes that for znodes and simulated directories, which are no files there.
 */
export function withGitBashPathsRestored(invocation: Invocation, argv: readonly string[]): readonly string[] {
  const { MSYSTEM, EXEPATH } = invocation.environment;
  if (!MSYSTEM || !EXEPATH) return argv;
  const root = EXEPATH.replaceAll('\\', '/').replace(/(?:(?:\/usr)?\/bin)?\/?$/, '');
  return argv.map((word) => {
    const at = word.indexOf(`${root}/`);
    if (at < 0 || (at > 0 && word[at - 1] !== '=')) return word;
    const path = word.slice(at + root.length);
    return path === '/' || !fileSystem().exists(root + path) ? word.slice(0, at) + path : word;
  });
}
