import type { Command } from '../../../../base/text/phrase';
import { fixedCommand, type Message, type Phrase, phraseOf, withCommands } from '../../../../base/text/phrase';
import { ClusterFileError } from '../../../../host/files/fileErrors';
import { basename, dirname } from '../../../../host/paths';
import { labsFolderName } from '../../../../storage/locations/clusterPaths';
import { currentActivity } from '../../activity/current';
import { withShortWords } from './promptWords';

/** Adapts an error for a terminal. A new cluster would end a lab, but the lab can restore that of its step. */
export function withLabAdvice(phrase: Phrase): Phrase {
  const keepingLab = (command: Command): Command => {
    const [, name, verb, ...options] = command;
    const replacesCluster = name === 'kafka-lab' && verb === 'init' && options.includes('--force');
    return replacesCluster && currentActivity().canReset ? fixedCommand`kafka-lab lab reset` : command;
  };
  return withShortWords(typeof phrase === 'string' ? phrase : withCommands(phrase, keepingLab));
}

/** The advice for a damaged copy of the cluster that belongs to the present lab, round or drill. */
function repairInLesson(path: string): Message | undefined {
  const { clusterId, repairOf } = currentActivity();
  const folder = dirname(path);
  return basename(folder) === clusterId && basename(dirname(folder)) === labsFolderName ? repairOf?.(path) : undefined;
}

/** The message of an error, with the lesson's own repair if its cluster is damaged. */
export function phraseInLesson(error: unknown): Phrase {
  const path = error instanceof ClusterFileError ? error.damagedPath : undefined;
  return (path === undefined ? undefined : repairInLesson(path)) ?? phraseOf(error);
}
