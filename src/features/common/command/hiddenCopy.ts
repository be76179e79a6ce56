import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { baseHome, clusterFileIn } from '../../../storage/locations/clusterPaths';
import { pathExists } from '../../../storage/store/clusterFile';
import { currentActivity } from '../activity/current';
import type { CliContext } from './context';

/**
 * Says that the folder has a copy of a real cluster, while commands use the cluster of a lab, a drill or a link.
 * Undefined if there is no such copy, or if the lab has made a copy of its own.
 */
export function hiddenCopyText(context: CliContext): Phrase | undefined {
  const ownFile = clusterFileIn(baseHome());
  if (context.path === ownFile || !pathExists(ownFile) || knowledgeOf(context.open().view)) return undefined;
  if (!context.withCluster(ownFile, ({ view }) => knowledgeOf(view))) return undefined;
  const text: Phrase = ['This result is about the cluster of a lab or a link, and not about your imported cluster.'];
  const isInLab = currentActivity().labId !== undefined;
  return isInLab ? ['{0} {1}', text, ['Back to your own cluster: {0}', fixedCommand`kafka-lab lab quit`]] : text;
}
