import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { consolesOf, type Lab, type Part, type Problem, type Question, questionsOf, type Step } from './lab';

/** The file name of a translation contains its language: `04-a-broker-stops.ko.md` beside `04-a-broker-stops.md`. */
const translationName = /^(.*)\.([a-z]{2})\.md$/;

/** The language in a file's name; undefined for an original. */
export function languageOf(path: string): string | undefined {
  return translationName.exec(path)?.[2];
}

/** The path of a translation's original. */
export function originalOf(path: string): string {
  return path.replace(translationName, '$1.md');
}

/** The path of an original's translation. */
export function translationOf(path: string, language: string): string {
  return path.replace(/\.md$/i, `.${language}.md`);
}

/** The translations in the folder of an original. */
export function translationsOf(path: string): readonly string[] {
  const begin = `${basename(path, '.md')}.`;
  return readdirSync(dirname(path))
    .filter((name) => name.startsWith(begin) && originalOf(name) === basename(path))
    .filter((name) => languageOf(name) !== undefined)
    .map((name) => join(dirname(path), name));
}

/**
 * A lab in another language. Commands and checks come from the original. So do steps that the translation lacks.
 */
export function translated(original: Lab, other: Lab): Lab {
  return {
    front: { ...original.front, title: other.front.title },
    intro: other.intro.length > 0 ? withBlocks(other.intro, original.intro) : original.intro,
    steps: original.steps.map((step) => {
      const found = other.steps.find(({ number }) => number === step.number);
      return found ? translatedStep(step, found) : step;
    }),
    after: other.after.length > 0 ? withBlocks(other.after, original.after) : original.after,
  };
}

function translatedStep(step: Step, other: Step): Step {
  return {
    ...step,
    title: other.title,
    parts: withBlocks(other.parts, step.parts),
    hints: step.hints.map((hint, index) => {
      const found = other.hints[index];
      return found ? { ...hint, parts: withBlocks(found.parts, hint.parts) } : hint;
    }),
    solution: step.solution && (other.solution ? withBlocks(other.solution, step.solution) : step.solution),
    after: withBlocks(other.after, step.after),
  };
}

/** Combines the prose of a translation with the original's blocks, values and right choices, in their order. */
function withBlocks(prose: readonly Part[], original: readonly Part[]): readonly Part[] {
  const [consoles, questions] = [consolesOf(original), questionsOf({ parts: original })];
  let [nextConsole, nextQuestion] = [0, 0];
  return prose.flatMap((part): readonly Part[] => {
    if (part.kind === 'prose') return [part];
    if (part.kind === 'console') {
      const group = consoles[nextConsole++];
      // The translation has the output in its own language. It fits only if the commands are the original's.
      return group ? [isDeepStrictEqual(blocks([group]), blocks([part])) ? part : group] : [];
    }
    const asked = questions[nextQuestion++];
    if (!asked) return [];
    const choices = asked.choices.map((choice, at) => ({ ...choice, text: part.choices[at]?.text ?? choice.text }));
    return [{ ...asked, markdown: part.markdown, choices }];
  });
}

/** Differences between a translation and its original: in steps, commands, checks or choices. */
export function drift(original: Lab, other: Lab): readonly Problem[] {
  const problems: Problem[] = [];
  const note = (line: number, message: string) => problems.push({ line, message });
  const compare = (line: number, what: string, one: unknown, two: unknown) => {
    if (JSON.stringify(one) !== JSON.stringify(two)) note(line, `${what} not those of the original`);
  };
  if (other.front.id !== original.front.id) note(1, `its id is not the original's, ${original.front.id}`);
  compare(1, 'blocks before the first step are', blocks(original.intro), blocks(other.intro));
  compare(1, 'blocks after the last step are', blocks(original.after), blocks(other.after));
  for (const step of original.steps) {
    const found = other.steps.find(({ number }) => number === step.number);
    if (!found) {
      note(1, `step ${step.number} is missing: "${step.title}"`);
      continue;
    }
    const { line } = found;
    compare(line, 'console blocks are', blocks(step.parts), blocks(found.parts));
    compare(line, 'checks are', texts(step.checks), texts(found.checks));
    compare(line, 'commands of its setup are', step.setup, found.setup);
    compare(
      line,
      'blocks of the solution are',
      step.solution && blocks(step.solution),
      found.solution && blocks(found.solution),
    );
    compare(line, 'blocks of its section After are', blocks(step.after), blocks(found.after));
    compare(line, 'hints are', step.hints.map(hintShape), found.hints.map(hintShape));
    compare(line, 'questions are', questionsOf(step).map(questionShape), questionsOf(found).map(questionShape));
  }
  for (const { number, line } of other.steps)
    if (!original.steps.some((step) => step.number === number)) note(line, `the original has no step ${number}`);
  return problems;
}

function blocks(parts: readonly Part[]): unknown {
  return consolesOf(parts).map(({ blocks: all }) =>
    all.map(({ labels, entries }) => [labels, entries.map(({ command }) => command)]),
  );
}

function hintShape({ condition, parts, when }: Step['hints'][number]): unknown {
  return [condition?.text, blocks(parts), when];
}

function questionShape({ choices, value }: Question): unknown {
  return [choices.map(({ isRight }) => isRight), value?.text];
}

function texts(checks: Step['checks']): unknown {
  return checks.map(({ text }) => text);
}
