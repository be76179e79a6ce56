import type { Phrase } from '../../../base/text/phrase';
import { isLabScratchFolder } from '../../../host/files/scratchFolder';
import { dirname } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { importTimeOf, isCopyCommand, knowledgeOf } from '../../../sim/model/knowledge';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { assumptionsText } from '../../../sim/story/knowledgeText';
import { homeFolderName, homeOf } from '../../../storage/locations/clusterPaths';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { hiddenCopyText } from '../../common/command/hiddenCopy';

/** The cluster on which a rehearsal has run. */
export interface Origin {
  /** The user may take the result for one about a real cluster. */
  readonly concernsRealCluster: boolean;
  readonly sentences: readonly Phrase[];
}

const hourMs = 3_600_000;
const hoursPerDay = 24;

export function originOf(context: CliContext): Origin {
  const { view } = context.open();
  const knowledge = knowledgeOf(view);
  const hiddenCopy = hiddenCopyText(context);
  const name = hiddenCopy ?? foreignClusterText(context);
  const sentences = name ? [name] : [];
  if (knowledge) sentences.push(importText(view, context.wallClock()), assumptionsText(knowledge));
  return { concernsRealCluster: knowledge !== undefined || hiddenCopy !== undefined, sentences };
}

/** Names the cluster, unless it is the one of the working directory. */
function foreignClusterText({ path }: CliContext): Phrase | undefined {
  const activity = currentActivity();
  if (activity.clusterId !== undefined) return ['The rehearsal ran on {0}.', activity.clusterName()];
  const home = homeOf(path);
  // The cluster of a test has another folder in each run.
  if (home === absolutePath(homeFolderName) || isLabScratchFolder(dirname(home))) return undefined;
  return ['The rehearsal ran on the cluster in {0}', home];
}

function importText(view: StoredCluster, wallMs: number): Phrase {
  const importMs = importTimeOf(view);
  const lastWords = view.past.lastCommand()?.words;
  return [
    lastWords && !isCopyCommand(lastWords)
      ? 'This cluster was imported {0}, and commands have changed it since.'
      : 'This cluster was imported {0}, and no command has changed it since.',
    importMs === undefined ? ['by an earlier release'] : agePhrase(wallMs - importMs),
  ];
}

/** The smallest unit is an hour, so that a script that imports and rehearses prints the same bytes in each run. */
function agePhrase(ageMs: number): Phrase {
  const hours = Math.floor(ageMs / hourMs);
  if (hours < 1) return ['less than an hour ago'];
  return hours < 2 * hoursPerDay ? ['{0} h ago', hours] : ['{0} days ago', Math.floor(hours / hoursPerDay)];
}
