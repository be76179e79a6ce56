import { groupBy } from '../../../base/protocol/perTopic';
import type { Message } from '../../../base/text/phrase';
import type { CliContext } from '../../common/command/context';
import { userTranslator } from '../../common/command/language';
import { startCommand } from '../labs/catalog/course';
import type { ListedLab } from '../labs/catalog/listedLab';
import { askForLab } from '../labs/commands/askLearner';
import {
  anyDrill,
  anyRound,
  type CoursePlan,
  firstDrillOffer,
  type Reading,
  realClusterReading,
  summaryReading,
} from './coursePlan';

interface Entry {
  readonly name: string;
  /** Returns the chosen command. */
  readonly choose: () => string | undefined | Promise<string | undefined>;
}

/** Shows the whole course with the progress. Returns the command for the learner's choice, if there is one. */
export function chooseFromCourse(
  context: CliContext,
  { labs, offers, progress, catchUp }: CoursePlan,
): Promise<string | undefined> {
  const translate = userTranslator(context);
  const withNote = (text: string, note?: Message) => (note ? `${text} (${translate(note)})` : text);
  const ask = async (title: string, entries: readonly Entry[]) => {
    const index = await askForLab(
      context,
      title,
      entries.map(({ name }, at) => ({ id: String(at), line: name })),
    );
    return entries[Number(index)]?.choose();
  };
  const offered = ({ title, command }: Reading, note?: Message): Entry => ({
    name: withNote(translate(title), note),
    choose: () => command,
  });
  const group = (title: string, own: readonly ListedLab[]): Entry => ({
    name: withNote(title, ['{0} of {1} done', own.filter(({ state }) => state === 'done').length, own.length]),
    choose: () => ask(title, [...own.map(labEntry), { name: translate(['Back']), choose: askForPart }]),
  });
  const labEntry = ({ lab, state }: ListedLab): Entry => ({
    name: withNote(
      `${String(lab.number ?? '-').padStart(2)}  ${lab.front.title}`,
      state === 'new' ? ['{0} minutes', lab.front.minutes] : [state],
    ),
    choose: () => startCommand(lab),
  });
  const askForPart = (): Promise<string | undefined> =>
    ask(translate(['What next?']), [
      ...offers.filter(({ kind }, at) => at === 0 || kind === 'review').map((offer) => offered(offer)),
      group(
        translate(['Core path']),
        labs.filter(({ lab }) => lab.isCore),
      ),
      offered(anyRound, ['{0} to repeat', progress.exercisesDue]),
      progress.drillsFinished === 0
        ? offered(firstDrillOffer)
        : offered(anyDrill, ['{0} finished', progress.drillsFinished]),
      ...(catchUp && catchUp.command !== offers[0]!.command ? [offered(catchUp)] : []),
      ...(progress.labsDone > 0 ? [offered(summaryReading)] : []),
      offered(realClusterReading),
      ...Array.from(
        groupBy(labs, ({ lab }) => translate(lab.track.title)),
        ([title, own]) => group(title, own),
      ),
      { name: translate(['Close']), choose: () => undefined },
    ]);
  return askForPart();
}
