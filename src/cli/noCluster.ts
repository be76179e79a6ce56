import type { NoClusterError } from '../store/fileErrors';
import type { Phrase } from '../text/phrase';
import { shellQuote } from '../text/shell';
import type { CliContext } from './context';

/** The message that there is no cluster here. It also says where the user's other clusters are. */
export function noClusterHere({ recentFolders }: CliContext, { phrase: missing }: NoClusterError): Phrase {
  const [last, ...others] = recentFolders();
  if (last === undefined) return missing;
  const message: Phrase = ['{0}. Your last cluster is in {1}. Open it with: cd {2}', missing, last, shellQuote(last)];
  return others.length === 0 ? message : ['{0}. Others are in: {1}', message, others.join(', ')];
}
