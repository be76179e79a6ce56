import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { userLanguage } from '../../common/command/language';
import { currentCatalog, offeredCauses, runningRecord } from '../../course/drills/commands/list';
import { DrillCatalog, inLanguage } from '../../course/drills/format/catalog';
import { kindOf } from '../../course/drills/playing/moves';
import { RunningDrill } from '../../course/drills/playing/runningDrill';
import { candidatesOf, type DrillWords } from './candidates';

/** Reads the drills only when a word is needed. */
export function drillWords(context: CliContext): DrillWords {
  const applications = () =>
    currentActivity().recordsMoves ? RunningDrill.load(context).record.state.applications : [];
  return {
    isClosed: (command) => !!currentActivity().recordsMoves && kindOf(command, context.readCall) === 'closed',
    drills() {
      const catalog = new DrillCatalog(context.packageFolder);
      const language = userLanguage(context);
      return catalog.files.map((file) => ({
        text: file.name,
        description: `${inLanguage(file, language).name}: ${catalog.symptom(file.drill.symptom, language)!.title}`,
      }));
    },
    causes: () =>
      offeredCauses(currentCatalog(context).causes(userLanguage(context)), runningRecord(context)).map(
        ({ cause, title }) => ({ text: cause, description: title }),
      ),
    applications: () => candidatesOf(applications().map(({ name }) => name)),
  };
}
