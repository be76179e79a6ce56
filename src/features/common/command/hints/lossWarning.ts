import { partitionText } from '../../../../base/protocol/topicPartition';
import { offeredChange, offersIn, type Phrase } from '../../../../base/text/phrase';
import type { Partition } from '../../../../sim/model/cluster';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isReplayed, openSessions } from '../../../../storage/sessions/openSessions';
import { pathExists } from '../../../../storage/store/clusterFile';
import { mayShow } from '../../activity/mayShow';
import { placeOf, totalOf } from '../cluster/lossCounts';
import { partitionAtRisk } from '../cluster/lossRisk';
import { allowsQuickTrial } from '../cluster/trialLimit';
import type { CliContext } from '../context';
import { localized } from '../language';
import { ignoreFailedSearch, printHintLine, showsHints } from './hint';
import { explainCommand, suggested } from './suggestedCommand';

// Only a trial warns of a loss. A comparison of the logs decides whether a trial is needed.

/** Offered commands that need a trial, because a replica that lacks records leads or can be elected. */
export interface Doubt {
  readonly partition: Partition;
  /** The arguments of each offered command of kafka-lab. Empty if no trial can answer. */
  readonly commands: readonly (readonly string[])[];
}

/** Undefined if these texts offer no command that could lose records. @param path the cluster's file */
export function doubtAbout(view: StoredCluster, path: string, texts: readonly Phrase[]): Doubt | undefined {
  const change = offeredChange(texts);
  const partition = change && !view.hasNoLogs() && partitionAtRisk(view, change);
  if (!partition) return undefined;
  const offers = offersIn(texts);
  // The trial would have to write all records of a load.
  const canTry = offers.every(({ argv }) => argv) && allowsQuickTrial(view, path) && view.loads().length === 0;
  const distinct = new Map(offers.map(({ argv = [] }) => [argv.join(' '), argv]));
  return { partition, commands: canTry ? [...distinct.values()] : [] };
}

export function uncheckedNote(partition: Partition): Phrase {
  const command = explainCommand(partitionText(partition));
  return ['Not checked: whether that command loses acknowledged records. First see: {0}', command];
}

/** Undefined if the commands lose nothing on a copy. */
export async function triedWarning(context: CliContext, { partition, commands }: Doubt): Promise<Phrase | undefined> {
  if (commands.length === 0) return uncheckedNote(partition);
  const { tryForLoss } = await import('../cluster/lossTrial');
  for (const argv of commands) {
    const loss = await tryForLoss(context, argv).catch(ignoreFailedSearch);
    if (!loss) return uncheckedNote(partition);
    const command: Phrase = commands.length > 1 ? suggested`kafka-lab ${argv}` : ['that command'];
    if (loss.byCommand.size > 0) return lossWarning(loss.byCommand, command);
    if (loss.byWaiting.size > 0) return lossWarning(loss.byWaiting);
  }
  return undefined;
}

/** @param command without it, waiting loses the records */
function lossWarning(lost: ReadonlyMap<string, number>, command?: Phrase): Phrase {
  const [first = ''] = lost.keys();
  const count = totalOf(lost);
  const records: Phrase =
    count === 1 ? ['1 acknowledged record of {0}', first] : ['{1} acknowledged records of {0}', placeOf(lost), count];
  return command === undefined
    ? ['Careful, waiting loses {0}. First see: {1}', records, explainCommand(first)]
    : ['Careful, {2} loses {0}. First see: {1}', records, explainCommand(first), command];
}

/** Only a person who reads hints gets a warning. */
function doubtOfUser(context: CliContext, texts: readonly Phrase[]): Doubt | undefined {
  if (!showsHints(context.streams) || isReplayed(context.invocation) || !offeredChange(texts)) return undefined;
  try {
    if (!mayShow('causes') || !pathExists(context.path)) return undefined;
    return doubtAbout((openSessions(context.invocation).at(-1) ?? context.open()).view, context.path, texts);
  } catch (error) {
    return ignoreFailedSearch(error);
  }
}

async function warningAbout(context: CliContext, texts: readonly Phrase[]): Promise<Phrase | undefined> {
  const doubt = doubtOfUser(context, texts);
  return doubt && triedWarning(context, doubt);
}

function printWarning(context: CliContext, warning: Phrase | undefined): void {
  if (warning === undefined) return;
  context.flush();
  printHintLine(context.streams, localized(context, warning));
}

/** Follows texts that a pipe gets too, and that therefore keep their commands. */
export async function warnOfLoss(context: CliContext, texts: readonly Phrase[]): Promise<void> {
  printWarning(context, await warningAbout(context, texts));
}

/** Like `warnOfLoss`, in the middle of a command's work, where a trial would find a cluster that is half changed. */
export function noteUncheckedOffer(context: CliContext, texts: readonly Phrase[]): void {
  const doubt = doubtOfUser(context, texts);
  printWarning(context, doubt && uncheckedNote(doubt.partition));
}

/** A hint in the user's language, with the warning that the command in `offers` needs. */
export async function withLossWarning(
  context: CliContext,
  hint: Phrase,
  offers: readonly Phrase[] = [hint],
): Promise<string> {
  const [text, warning] = [localized(context, hint), await warningAbout(context, offers)];
  return warning === undefined ? text : `${text}. ${localized(context, warning)}`;
}

/** Prints notes that may offer a command to standard error. */
export function printNotes(context: CliContext, notes: readonly Phrase[]): void {
  for (const note of notes) context.err(localized(context, note));
  noteUncheckedOffer(context, notes);
}
