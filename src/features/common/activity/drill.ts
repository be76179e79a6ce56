import { object, string } from 'valibot';
import { fixedCommand } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { latestLab } from '../../../storage/files/labProgress';
import { StateFile } from '../../../storage/files/stateFile';
import { drillLabId, runningDrillFile } from '../../../storage/locations/drillFolder';
import type { Activity, HelpRow } from './activity';

const help: readonly HelpRow[] = [
  ['goal', ['show the alert again']],
  ['hint', ['get a hint']],
  ['kafka-lab drill causes', ['list the possible causes']],
  ['kafka-lab drill finish', ['end the drill, and get the score']],
];

/** What remains of a drill after its end, while commands still use its cluster. */
export function debriefingParts(home: string): Omit<Activity, 'language' | 'isUnfinished' | 'verbs' | 'help'> {
  return {
    activityKind: 'debriefing',
    clusterId: drillLabId,
    place: () => ['drill'],
    clusterName: () => ['the cluster of the drill'],
    interruptedLab() {
      const latest = latestLab(home);
      return latest?.finishedMs === null ? latest.id : undefined;
    },
    hidesCauses: true,
    repairOf: (path) => ['{0} is damaged. End the drill: {1}', path, fixedCommand`kafka-lab drill quit`],
  };
}

export function drillActivity(home: string): Activity {
  const stored = () => unlessFailed(() => new StateFile(runningDrillFile(home), object({ language: string() })).state);
  return {
    ...debriefingParts(home),
    activityKind: 'drill',
    isUnfinished: () => true,
    assessment: () => 'drill',
    language: () => stored()?.language,
    // `drill finish` cannot be taken back, so no short word runs it.
    verbs: () => ({ goal: 'drill', hint: 'drill hint' }),
    wayOn: () => ['A drill has no steps. After the repair: {0}', fixedCommand`kafka-lab drill finish`],
    help: () => help,
    closedViews: {
      view: ['A drill is running. This view is closed until its end.'],
      explain: [
        'During a drill, explain knows only words, settings and errors. {0}',
        ['Stuck? {0}', fixedCommand`kafka-lab drill hint`],
      ],
      picture: 'drill',
    },
    recordsMoves: true,
    leaveFirst: [
      'A drill is running. End it first: {0}, or {1}',
      fixedCommand`kafka-lab drill finish`,
      fixedCommand`kafka-lab drill quit`,
    ],
  };
}
