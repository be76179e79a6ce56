import type { Phrase } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import type { RunningCommand } from '../../../host/terminal/streams';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import { withSession } from '../../../storage/sessions/openSessions';
import { noChange } from '../../views/description/forecast';
import { descriptionOf } from '../../views/description/headline';

/** The first line of `explain`, if the current command's cluster has a problem. */
export function currentClusterProblem(command: RunningCommand): Phrase | undefined {
  const readHeadline = () =>
    withSession(currentPaths.path, command, (session) =>
      session.read((view) => descriptionOf(view, noChange).headline),
    );
  // A script may have no cluster at this moment.
  const headline = unlessFailed(readHeadline);
  return headline?.tone === 'good' ? undefined : headline?.text;
}
