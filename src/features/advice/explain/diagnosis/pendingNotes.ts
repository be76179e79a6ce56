import type { Phrase } from '../../../../base/text/phrase';
import { shellText } from '../../../../base/text/shell';
import type { ClusterView } from '../../../../sim/model/turn';
import type { Diagnosis } from './diagnosis';

/** No command with `--after` runs during a trial, so it may overturn a forecast of these diagnoses. */
export function pendingNotes(view: ClusterView, diagnoses: readonly Diagnosis[]): readonly Phrase[] {
  const first = diagnoses.length > 0 && view.pendingActions()[0];
  return first ? [['The forecasts leave out pending commands. The next one is: {0}', shellText(first.words)]] : [];
}
