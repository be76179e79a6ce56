import { quoted } from '../text/shell';
import type { CliContext } from './context';

/** Where the user's other clusters are; undefined if none is known. */
export function clustersElsewhere({ recentFolders }: CliContext): string | undefined {
  const [last, ...others] = recentFolders();
  if (last === undefined) return undefined;
  const more = others.length === 0 ? '' : `. Others are in: ${others.join(', ')}`;
  return `Your last cluster is in ${last}. Open it with: cd ${quoted(last)}${more}`;
}
