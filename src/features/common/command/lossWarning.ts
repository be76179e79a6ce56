import { partitionText } from '../../../base/protocol/topicPartition';
import { english, type Phrase } from '../../../base/text/phrase';
import type { Partition } from '../../../sim/model/cluster';
import { isDrillRunning } from '../../../storage/locations/drillFolder';
import { isPractising } from '../../../storage/locations/practiceFolder';
import { isReplayed, openSessions } from '../../../storage/sessions/openSessions';
import { pathExists } from '../../../storage/store/clusterFile';
import type { CliContext } from './context';
import { ignoreFailedSearch, printHintLine, showsHints } from './hint';
import { localized } from './language';
import { type Change, partitionAtRisk } from './lossRisk';

/** A command counts as an offer after a colon, a comma or a bracket. "by kafka-lab broker stop 1" tells the past. */
const offers: readonly (readonly [Change, RegExp])[] = [
  ['outage', /(?:: |, or )(?:kafka-lab \w+ (?:stop|kill)|docker compose (?:up|restart))\b/],
  [
    'recovery',
    /(?:: |\()kafka-lab (?:(?:broker|controller|zookeeper) start|fault (?:clear|resume)|clock advance|settle)\b/,
  ],
  ['recovery', /: (?:docker (?:compose )?(?:start|unpause)|\w+-server-start)\b/],
];

export function lossWarning(partition: Partition): Phrase {
  const command = `kafka-lab explain ${partitionText(partition)}`;
  return ['Careful, that command may lose acknowledged records. First see: {0}', command];
}

/** The warning for a terminal, if one of these texts offers a command that may lose records now. */
function warningAbout(context: CliContext, texts: readonly Phrase[]): string | undefined {
  if (!showsHints(context.streams) || isReplayed()) return undefined;
  const [change] = offers.find(([, pattern]) => texts.some((text) => pattern.test(english(text)))) ?? [];
  try {
    if (!change || isDrillRunning() || isPractising() || !pathExists(context.path)) return undefined;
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
