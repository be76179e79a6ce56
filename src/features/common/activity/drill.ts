import { object, string } from 'valibot';
import { unlessFailed } from '../../../base/unlessFailed';
import { StateFile } from '../../../storage/files/stateFile';
import { drillLabId, runningDrillFile } from '../../../storage/locations/drillFolder';
import type { Activity, HelpRow } from './activity';
import { ownActivity } from './lab';

const help: readonly HelpRow[] = [
  ['kafka-lab drill', ['show the alert again']],
  ['hint', ['get a hint']],
  ['kafka-lab drill causes', ['list the possible causes']],
  ['kafka-lab drill finish', ['end the drill, and get the score']],
];

/** The drill has ended, and commands still use its cluster. */
export const debriefingActivity: Activity = {
  ...ownActivity,
  activityKind: 'debriefing',
  clusterId: drillLabId,
  hidesCauses: true,
};

export function drillActivity(home: string): Activity {
  const stored = () => unlessFailed(() => new StateFile(runningDrillFile(home), object({ language: string() })).state);
  return {
    ...debriefingActivity,
    activityKind: 'drill',
    place: () => ['drill'],
    language: () => stored()?.language,
    // `drill finish` cannot be taken back, so no short word runs it.
    verbs: () => ({ hint: 'drill hint', undo: 'undo' }),
    help: () => help,
    closedViews: {
      view: ['A drill is running. This view is closed until its end.'],
      explain: ['During a drill, explain knows only words, settings and errors. Stuck? kafka-lab drill hint'],
      picture: 'drill',
    },
    recordsMoves: true,
    leaveFirst: ['A drill is running. End it first: kafka-lab drill finish, or kafka-lab drill quit'],
  };
}
