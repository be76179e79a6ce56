import type { Paint } from '../../../../base/text/paint';
import { fixedCommand, type Phrase, type Translator } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import { isAtCoursePrompt } from '../../../common/command/hints/shellOffer';
import type { LabAttempt } from '../attempt/labAttempt';
import { dueCards } from '../attempt/review';
import { outcomeOf, scoreText } from '../attempt/score';
import { placeOnCorePath } from '../catalog/corePath';
import { courseLabs, labsFrom, startCommand } from '../catalog/course';
import { withLabProgress } from '../catalog/listedLab';

/** What the end of a lab needs of its printer. */
interface EndPrinter {
  readonly attempt: LabAttempt;
  readonly translate: Translator;
  readonly paint: Paint;
  print(...lines: readonly Phrase[]): void;
  printSentence(text: string): void;
}

/** Prints the score, and what the learner can do next. */
export function printLabEnd(printer: EndPrinter, context: CliContext): void {
  const { id, title } = printer.attempt.lab.frontMatter;
  const { progress } = printer.attempt;
  const { score, stepsSkipped, solutions } = outcomeOf(progress);
  const heading: Phrase = [
    stepsSkipped > 0 ? 'You are at the end of "{0}", but you skipped steps.' : '"{0}" is done.',
    title,
  ];
  printer.print('');
  printer.printSentence(printer.paint.heading(printer.translate(heading)));
  printer.print([
    'Score: {0}    Skipped steps: {1}    Opened solutions: {2}',
    scoreText(score),
    stepsSkipped,
    solutions,
  ]);
  if (isAtCoursePrompt()) return;
  const dueCount = dueCards(progress, context.wallClock()).length;
  if (dueCount > 0)
    printer.print([
      'Missed questions to review: {0}    Review them: {1}',
      dueCount,
      fixedCommand`kafka-lab lab review`,
    ]);
  const [current, ...later] = labsFrom(courseLabs(context.packageFolder, 'en'), id);
  const unfinished = withLabProgress(context, later)
    .filter(({ state }) => state !== 'done')
    .map(({ lab }) => lab);
  const nextCore = current?.isCore ? unfinished.find(({ isCore }) => isCore) : undefined;
  const endsCorePath = current?.isCore && !nextCore;
  const place = endsCorePath ? placeOnCorePath(context) : undefined;
  if (place) return printEndOfCorePath(printer, place);
  // A learner on the core path gets only the next lab of that path.
  const next = nextCore ?? unfinished[0];
  printer.print([
    'The next one: {0}    Leave the lab: {1}',
    next ? startCommand(next) : 'kafka-lab lab list',
    fixedCommand`kafka-lab lab quit`,
  ]);
  const number = current?.number;
  if (!nextCore && number !== undefined && next?.number !== undefined && next.number !== number + 1)
    printer.print(['The labs follow the order of kafka-lab lab list, not their numbers.']);
}

function printEndOfCorePath(printer: EndPrinter, place: Phrase): void {
  printer.print(
    '',
    printer.paint.heading(printer.translate(place)),
    ['Practise its commands from memory: {0}', fixedCommand`kafka-lab practice`],
    ['More labs: {0}    Leave the lab: {1}', fixedCommand`kafka-lab lab list`, fixedCommand`kafka-lab lab quit`],
  );
}
