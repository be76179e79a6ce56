import { offersIn, type Phrase, phraseKey } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { CliContext } from '../../common/command/context';
import { type Doubt, doubtAbout, triedWarning } from '../../common/command/hints/lossWarning';

/** Returns the warning that the command in these texts needs. */
export type WarningFinder = (view: StoredCluster, texts: readonly Phrase[]) => Phrase | undefined;

/**
 * Writes a report with the warnings for its commands. No trial can run while the report reads the cluster, so a report
 * whose commands need one is written twice.
 */
export async function withTriedWarnings<Report>(
  context: CliContext,
  write: (warningFor: WarningFinder) => Report,
): Promise<Report> {
  const keyOf = (texts: readonly Phrase[]): string => offersIn(texts).map(phraseKey).join();
  const doubts = new Map<string, Doubt>();
  const plain = write((view, texts) => {
    const doubt = doubtAbout(view, context.path, texts);
    if (doubt) doubts.set(keyOf(texts), doubt);
    return undefined;
  });
  const warnings = new Map<string, Phrase>();
  for (const [key, doubt] of doubts) {
    const warning = await triedWarning(context, doubt);
    if (warning) warnings.set(key, warning);
  }
  return warnings.size === 0 ? plain : write((_, texts) => warnings.get(keyOf(texts)));
}
