import { modeNames, profiles } from '../../base/profiles/profiles';
import { groupBy } from '../../base/protocol/perTopic';
import type { CliContext } from '../../features/common/command/context';
import { userLanguage } from '../../features/common/command/language';
import { cardKeyOf, exercisesNamed } from '../../features/course/practice/format/catalog';
import { textsIn } from '../../features/course/practice/format/exercise';
import { practiceServer } from '../../features/course/practice/format/variation';
import { readPractice } from '../../features/course/practice/round/practiceFile';
import { exerciseOf, lastHint, Round } from '../../features/course/practice/round/round';
import { stateOf } from '../../features/course/practice/round/schedule';
import type { PracticeLesson, PracticeOverview } from './lesson';
import { richText, visibleText } from './richText';

/** What the guide shows of the running round. */
export function practiceLesson(context: CliContext): PracticeLesson {
  const { number, items, item, exercise } = Round.active(context);
  const language = userLanguage(context);
  const { kafkaVersion, mode } = profiles[item.profile];
  return {
    kind: 'practice',
    language,
    number,
    steps: items.map(({ isDone, isMissed }, at) => ({ number: at + 1, isDone: isDone && !isMissed })),
    release: `Kafka ${kafkaVersion} (${modeNames[mode]})`,
    serverOption: practiceServer,
    goal: richText(textsIn(exercise, language).goal),
    isQuestion: exercise.answer !== undefined,
    isDone: item.isDone,
    isMissed: item.isMissed,
    isSolutionNext: item.hints + 1 >= lastHint,
    result: items.every(({ isDone }) => isDone)
      ? items.map((each) => ({
          title: visibleText(textsIn(exerciseOf(each), language).title),
          isKnown: !each.isMissed,
        }))
      : undefined,
  };
}

export function practiceOverview({ home, packageFolder, wallClock }: CliContext): PracticeOverview {
  const { cards, round } = readPractice(home);
  const subjects = [...groupBy(exercisesNamed(packageFolder, []), ({ subject }) => subject)].map(([name, files]) => {
    const states = files.map((file) =>
      stateOf(
        cards.find(({ key }) => key === cardKeyOf(file)),
        wallClock(),
      ),
    );
    const count = (wanted: string) => states.filter((state) => state === wanted).length;
    return { name, total: files.length, tried: files.length - count('new'), due: count('due') };
  });
  return { hasRound: round !== undefined, subjects };
}

/** Continues the round in another language, as `kafka-lab practice --lang` does. */
export function switchLanguageOfRound(context: CliContext, language: string): void {
  Round.active({ ...context, chosenLanguage: language }).enter();
}
