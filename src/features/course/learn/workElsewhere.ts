import { translatorFor } from '../../../base/text/language';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { ambientVariable } from '../../../host/process/commandState';
import { baseHome } from '../../../storage/locations/clusterPaths';
import { currentActivity } from '../../common/activity/current';
import type { CliContext } from '../../common/command/context';
import { printHintLine, showsHints } from '../../common/command/hints/hint';
import { canOfferShell, isAtCoursePrompt } from '../../common/command/hints/shellOffer';
import { localized, userLanguage } from '../../common/command/language';
import { homesWithWork, learnerHome, storedChoices, workTimeIn } from './learnerHome';

/** Names the folder of the person's course, if commands here use another one. */
export function courseElsewhere(): Message | undefined {
  if (ambientVariable('KAFKA_LAB_HOME') || !currentHost().isInstalled) return undefined;
  const home = learnerHome();
  if (home === unlessFailed(baseHome) || workTimeIn(home) === 0) return undefined;
  return ['Your course is in {0}. Go on with it: {1}', dirname(home), fixedCommand`kafka-lab learn`];
}

const beginningCommand = /^(?:lab|practice|drill|exam)(?: (?:start|list|review|status|check))?$/;

/** @param names those of a command of kafka-lab that is about to run on a terminal */
export function hintAtCourseElsewhere(context: CliContext, names: readonly string[]): void {
  if (!beginningCommand.test(names.join(' ')) || !canOfferShell()) return;
  const message = (names[1] === 'list' || !currentActivity().isUnfinished()) && courseElsewhere();
  if (!message) return;
  const language = context.streams.notices.language ?? storedChoices().language ?? userLanguage(context);
  printHintLine(context.streams, translatorFor(language)(message));
}

/** A hand-in has the work of one folder. */
export function hintAtOtherWork(context: CliContext): void {
  if (!showsHints(context.streams) || !currentHost().isInstalled) return;
  if (ambientVariable('KAFKA_LAB_HOME') && !isAtCoursePrompt()) return;
  for (const home of homesWithWork().filter((each) => each !== baseHome())) {
    const note = localized(context, [
      'your work in {0} is not included. To hand it in, open a terminal there and run: {1}',
      dirname(home),
      fixedCommand`kafka-lab lab hand-in --all`,
    ]);
    printHintLine(context.streams, note);
  }
}
