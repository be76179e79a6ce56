import { candidatePaths, hasWildcard } from '../../base/patterns';
import { unlessFailed } from '../../base/unlessFailed';
import type { Context } from './context';
import { Unsupported } from './errors';
import { hostPath } from './shellPaths';
import { withinTimeLimit } from './timeLimit';
import { VisibleFiles } from './visibleFiles';

/** The sorted paths that match a pattern; undefined if it has no wildcard. */
export function matchingPaths(context: Context, pattern: string, matchesOnDisks: boolean): string[] | undefined {
  if (!hasWildcard(pattern)) return undefined;
  const { state } = context;
  if (state.options.has('globstar') && /(?:^|\/)\*\*(?:\/|$)/.test(pattern)) throw new Unsupported('** with globstar');
  if (state.options.has('nocaseglob')) throw new Unsupported('a pattern with nocaseglob');
  if (state.variables.get('GLOBIGNORE')) throw new Unsupported('a pattern with GLOBIGNORE');
  const files = matchesOnDisks ? new VisibleFiles(context) : state.system.files;
  const namesIn = (path: string) => unlessFailed(() => files.list(hostPath(state, path))) ?? [];
  const match = () =>
    candidatePaths(pattern, namesIn, state.options.has('dotglob')).filter((path) => {
      const found = hostPath(state, path);
      return files.exists(found) && (!path.endsWith('/') || files.status(found).isDirectory());
    });
  // Each further level of wildcards multiplies the folders to read.
  return pattern.split('/').filter(hasWildcard).length > 2 ? withinTimeLimit(match) : match();
}
