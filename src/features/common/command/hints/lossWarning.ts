import { partitionText } from '../../../../base/protocol/topicPartition';
import { offeredChange, type Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import { currentActivity } from '../../activity/current';
import { partitionAtRisk } from '../cluster/lossRisk';
import type { CliContext } from '../context';
import { localized } from '../language';
import { ignoreFailedSearch, printHintLine, showsHints } from './hint';
import { explainCommand } from './suggestedCommand';

export function lossWarning(partition: Partition): Phrase {
  const command = explainCommand(partitionText(partition));
  return ['Careful, that command may lose acknowledged records. First see: {0}', command];
}

/** The warning for a terminal, if one of these texts offers a command that may lose records now. */
function warningAbout(context: CliContext, texts: readonly Phrase[]): string | undefined {
  if (!showsHints(context.streams) || isReplayed()) return undefined;
  const change = offeredChange(texts);
  try {
    if (!change || currentActivity().closedViews || !pathExists(context.path)) return undefined;
    const partition = partitionAtRisk((openSessions().at(-1) ?? context.open()).view, change);
    return partition && localized(context, lossWarning(partition));
  } catch (error) {
    return ignoreFailedSearch(error);
  }
}

/** Follows texts that a pipe gets too, and that therefore keep their commands. */
export function warnOfLoss(context: CliContext, texts: readonly Phrase[]): void {
  const warning = warningAbout(context, texts);
  if (warning === undefined) return;
  context.flush();
  printHintLine(context.streams, warning);
}

/** A hint in the user's language, with the warning that its command needs. */
export function withLossWarning(context: CliContext, hint: Phrase): string {
  const [text, warning] = [localized(context, hint), warningAbout(context, [hint])];
  return warning === undefined ? text : `${text}. ${warning}`;
}

/** Prints notes that may offer a command to standard error. */
export function printNotes(context: CliContext, notes: readonly Phrase[]): void {
  for (const note of notes) context.err(localized(context, note));
  warnOfLoss(context, notes);
}
