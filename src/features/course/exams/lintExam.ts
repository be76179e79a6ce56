import { isNode, LineCounter, parseDocument } from 'yaml';
import { languageCodes, textIn } from '../../../base/text/language';
import { type Message, PhraseError } from '../../../base/text/phrase';
import type { CliContext } from '../../common/command/context';
import type { ExamLinter } from '../labs/commands/lint';
import type { Finding } from '../labs/format/finding';
import { lengthGuessingWarnings } from '../labs/lint/guessing';
import { askedText, type QuestionTask, type Task } from './exam';
import { readExamHead } from './readExam';

/** The part of `kafka-lab lab lint` that checks exams. */
export const examLinter: ExamLinter = { isExam: (path) => /\.ya?ml$/i.test(path), lint: lintExam };

/** Choices such as "All of the above" and "A and B". The Korean words mean "above" and "numbers 1 and 2". */
const otherChoices = anyOf(
  /\b(?:of|all) the above\b/,
  /\b(?:answers?|choices?|options?) [1-9b-d]\b/,
  /^(?:both )?[a-d] (?:and|or) [a-d]\.?$/,
  /^\uc704\uc758? /,
  /^\d\ubc88\uacfc \d\ubc88\.?$/,
);
/** References to texts that an exam does not show. The Korean words mean "previous question". */
const otherTexts = anyOf(
  /\b(?:previous|last|next) (?:question|task)\b/,
  /\b(?:in|of|from) lab \d+/,
  /\b(?:output|table|command|log) above\b/,
  /(?:\uc774\uc804|\uc55e\uc758?) \ubb38[\uc81c\ud56d]/,
);

function anyOf(...patterns: readonly RegExp[]): RegExp {
  return new RegExp(patterns.map(({ source }) => source).join('|'), 'i');
}

function lintExam({ packageFolder }: CliContext, path: string, text: string): ReturnType<ExamLinter['lint']> {
  const errors: Finding[] = [];
  const warnings: Finding[] = [];
  const attempt = <T>(line: number, read: () => T): T | undefined => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof PhraseError)) throw error;
      errors.push({ line, message: error.phrase, lines: [] });
      return undefined;
    }
  };
  const head = attempt(1, () => readExamHead(packageFolder, path, text));
  if (!head) return { errors, warnings };
  const lineOfTask = taskLines(text);
  const tasks = head.taskReaders.map((read, index) => attempt(lineOfTask(index), read));
  const languages = ['en', ...languageCodes.filter((code) => code in head.title)];
  const questions = tasks.filter((task) => task?.kind === 'question');
  for (const [index, task] of tasks.entries()) {
    if (task?.kind !== 'question') continue;
    for (const warning of questionWarnings(task, tasks, languages))
      warnings.push({ line: lineOfTask(index), message: ['{0}: {1}', ['task {0}', index + 1], warning], lines: [] });
  }
  for (const language of languages)
    for (const warning of guessingWarningsIn(questions, language))
      warnings.push({ line: 1, message: language === 'en' ? warning : ['{0}: {1}', language, warning], lines: [] });
  return { errors, warnings };
}

function taskLines(text: string): (index: number) => number {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, { schema: 'failsafe', lineCounter });
  return (index) => {
    const node = document.getIn(['tasks', index], /* keepScalar */ true);
    return isNode(node) && node.range ? lineCounter.linePos(node.range[0]).line : 1;
  };
}

/** @param languages those of the exam's title */
function questionWarnings(
  question: QuestionTask,
  tasks: readonly (Task | undefined)[],
  languages: readonly string[],
): readonly Message[] {
  const { text, choices, rightChoices, source } = question;
  const warnings: Message[] = [];
  if (rightChoices.length === 0) warnings.push(['it has no answer, so lab report cannot grade with this file']);
  const first = tasks.findIndex((each) => each?.kind === 'question' && isSameQuestion(each, question));
  if (tasks[first] !== question) warnings.push(['it repeats task {0}', first + 1]);
  if (source === 'step')
    warnings.push(['the learner does not see the earlier steps of its lab. Add the field situation']);
  if (source !== 'exam') return warnings;
  for (const language of languages.filter((each) => !(each in text)))
    warnings.push(['the title has a translation into {0}, but the question has none', language]);
  const reference = otherTexts.exec(Object.values(text).join('\n'))?.[0];
  // A question with a code block shows the text to which it refers.
  if (reference && !text.en.includes('```'))
    warnings.push(['"{0}" refers to a text that the learner does not see', reference]);
  const choice = choices.flatMap((each) => Object.values(each)).find((each) => otherChoices.test(each));
  if (choice) warnings.push(['"{0}" refers to other choices, but their order is random', choice]);
  return warnings;
}

function isSameQuestion(one: QuestionTask, other: QuestionTask): boolean {
  const keyOf = (question: QuestionTask) => [askedText(question).en, ...question.choices.map(({ en }) => en).sort()];
  return keyOf(one).join('\n') === keyOf(other).join('\n');
}

function guessingWarningsIn(questions: readonly QuestionTask[], language: string): readonly Message[] {
  return lengthGuessingWarnings(
    questions.map(({ choices, rightChoices }) => ({
      choices: choices.map((each) => ({ text: textIn(each, language), isRight: rightChoices.includes(each.en) })),
    })),
  );
}
