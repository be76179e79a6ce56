import type { Message } from '../../../../base/text/phrase';
import { unlessFailed } from '../../../../base/unlessFailed';
import { readFileFromDisk } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { basename, dirname, join } from '../../../../host/paths';
import { pathToOpen } from '../../../../host/process/commandState';
import { readFrontMatter, splitFrontMatter } from './frontMatter';
import { consoleGroupsOf, type Lab, type Part, type Problem, type Question, questionsOf, type Step } from './lab';
import { lenientLabText } from './lenientLabText';

/** The file name of a translation contains its language: `04-a-broker-stops.ko.md` beside `04-a-broker-stops.md`. */
const translationName = /^(.*)\.([a-z]{2})\.md$/;

/** ISO 639-1. A lab can be translated into a language that kafka-lab itself does not speak. */
const knownLanguages = `
  aa ab ae af ak am an ar as av ay az ba be bg bi bm bn bo br bs ca ce ch co cr cs cu cv cy da de dv dz ee el en eo
  es et eu fa ff fi fj fo fr fy ga gd gl gn gu gv ha he hi ho hr ht hu hy hz ia id ie ig ii ik io is it iu ja jv ka
  kg ki kj kk kl km kn ko kr ks ku kv kw ky la lb lg li ln lo lt lu lv mg mh mi mk ml mn mr ms mt my na nb nd ne ng
  nl nn no nr nv ny oc oj om or os pa pi pl ps pt qu rm rn ro ru rw sa sc sd se sg si sk sl sm sn so sq sr ss st su
  sv sw ta te tg th ti tk tl tn to tr ts tt tw ty ug uk ur uz ve vi vo wa wo xh yi yo za zh zu`;

/** The two letters with which `--lang` selects a file. They need not be a language. */
export function codeInName(path: string): string | undefined {
  return translationName.exec(path)?.[2];
}

/** The language in a file's name; undefined for an original. */
export function languageOf(path: string): string | undefined {
  const code = codeInName(path);
  return code !== undefined && knownLanguages.includes(code) ? code : undefined;
}

export function originalOf(path: string): string {
  return path.replace(translationName, '$1.md');
}

export function translationOf(path: string, language: string): string {
  return path.replace(/\.md$/i, `.${language}.md`);
}

/** The translations in the folder of an original. */
export function translationsOf(path: string): readonly string[] {
  return editionsOf(path).filter((each) => languageOf(each) !== undefined);
}

/** The files beside an original that `--lang` can select. */
export function editionsOf(path: string): readonly string[] {
  const prefix = `${basename(path, '.md')}.`;
  // Reading the original reports a wrong path.
  return (unlessFailed(() => fileSystem().list(pathToOpen(dirname(path)))) ?? [])
    .filter((name) => name.startsWith(prefix) && originalOf(name) === basename(path))
    .filter((name) => codeInName(name) !== undefined)
    .map((name) => join(dirname(path), name))
    .filter((each) => !isLinkToOtherFile(each));
}

/** A lab may come with a link to one of the user's files, which must be neither copied nor rewritten. */
function isLinkToOtherFile(translation: string): boolean {
  const files = fileSystem();
  if (!files.entryIfExists(pathToOpen(translation))?.isSymbolicLink()) return false;
  return idOf(translation) === undefined || !hasIdOfOriginal(translation);
}

/** Also true if neither file is a lab, such as a README and its translation. */
export function hasIdOfOriginal(translation: string): boolean {
  return idOf(translation) === idOf(originalOf(translation));
}

function idOf(path: string): string | undefined {
  return unlessFailed(
    () => readFrontMatter(splitFrontMatter(lenientLabText(readFileFromDisk(path))).yaml ?? '').front?.id,
  );
}

/**
 * A lab in another language. Commands, checks and untranslated steps come from the original.
 * A lab's `after` is the text after its last step. A step's `after` is shown when the step is done.
 */
export function applyTranslation(original: Lab, translation: Lab): Lab {
  return {
    frontMatter: { ...original.frontMatter, title: translation.frontMatter.title },
    intro: translation.intro.length > 0 ? mergeParts(translation.intro, original.intro) : original.intro,
    steps: original.steps.map((step) => {
      const match = translation.steps.find(({ number }) => number === step.number);
      return match ? translatedStep(step, match) : step;
    }),
    closing: translation.closing.length > 0 ? mergeParts(translation.closing, original.closing) : original.closing,
  };
}

function translatedStep(step: Step, translation: Step): Step {
  return {
    ...step,
    title: translation.title,
    parts: mergeParts(translation.parts, step.parts),
    goals: step.goals.map((goal, index) => ({
      ...goal,
      markdown: translation.goals[index]?.markdown ?? goal.markdown,
    })),
    hints: step.hints.map((hint, index) => {
      const match = translation.hints[index];
      return match ? { ...hint, parts: mergeParts(match.parts, hint.parts) } : hint;
    }),
    solution: step.solution && (translation.solution ? mergeParts(translation.solution, step.solution) : step.solution),
    watch: translation.watch ?? step.watch,
    shownWhenDone: mergeParts(translation.shownWhenDone, step.shownWhenDone),
  };
}

/**
 * Combines the prose of a translation with the original's console blocks and right answers. They are matched by their
 * order. A `console` part is a group: adjacent console blocks that are alternatives to each other.
 */
function mergeParts(prose: readonly Part[], original: readonly Part[]): readonly Part[] {
  const [consoles, questions] = [consoleGroupsOf(original), questionsOf({ parts: original })];
  let [nextConsole, nextQuestion] = [0, 0];
  return prose.flatMap((part): readonly Part[] => {
    if (part.kind === 'prose') return [part];
    if (part.kind === 'console') {
      const group = consoles[nextConsole++];
      // The translated block has its output in the other language. Use it only if its commands equal the original's.
      return group ? [commandsKey([group]) === commandsKey([part]) ? part : group] : [];
    }
    const question = questions[nextQuestion++];
    if (!question) return [];
    const choices = question.choices.map((choice, at) => ({ ...choice, text: part.choices[at]?.text ?? choice.text }));
    return [{ ...question, markdown: part.markdown, choices }];
  });
}

/** Differences between a translation and its original: in steps, commands, checks or choices. */
export function translationProblems(original: Lab, translation: Lab): readonly Problem[] {
  const problems: Problem[] = [];
  const report = (line: number, message: Message) => problems.push({ line, message });
  const compare = (line: number, what: Message, one: unknown, two: unknown) => {
    if (JSON.stringify(one) !== JSON.stringify(two)) report(line, ['{0} not those of the original', what]);
  };
  if (translation.frontMatter.id !== original.frontMatter.id)
    report(1, ["its id is not the original's, {0}", original.frontMatter.id]);
  compare(1, ['blocks before the first step are'], commandsKey(original.intro), commandsKey(translation.intro));
  compare(1, ['blocks after the last step are'], commandsKey(original.closing), commandsKey(translation.closing));
  for (const step of original.steps) {
    const match = translation.steps.find(({ number }) => number === step.number);
    if (!match) {
      report(1, ['step {0} is missing: "{1}"', step.number, step.title]);
      continue;
    }
    const { line } = match;
    compare(line, ['console blocks are'], commandsKey(step.parts), commandsKey(match.parts));
    compare(line, ['checks are'], checksKey(step), checksKey(match));
    compare(line, ['commands of its setup are'], step.setup, match.setup);
    compare(
      line,
      ['blocks of the solution are'],
      step.solution && commandsKey(step.solution),
      match.solution && commandsKey(match.solution),
    );
    compare(
      line,
      ['blocks of its section After are'],
      commandsKey(step.shownWhenDone),
      commandsKey(match.shownWhenDone),
    );
    compare(line, ['hints are'], step.hints.map(hintKey), match.hints.map(hintKey));
    compare(line, ['questions are'], questionsOf(step).map(questionKey), questionsOf(match).map(questionKey));
  }
  for (const { number, line } of translation.steps)
    if (!original.steps.some((step) => step.number === number)) report(line, ['the original has no step {0}', number]);
  return problems;
}

// Each of the following functions returns the data that must be equal in a translation and its original.

/** A block's `labels` name the profiles and variants to which the block applies. */
function commandsKey(parts: readonly Part[]): string {
  return JSON.stringify(
    consoleGroupsOf(parts).map(({ blocks, isHidden }) =>
      blocks.map(({ labels, entries }) => [isHidden, labels, entries.map(({ command }) => command)]),
    ),
  );
}

/** `triggerCommands` make the mistake that the hint is about. After these commands, `condition` is true. */
function hintKey({ condition, parts, triggerCommands }: Step['hints'][number]): unknown {
  return [condition?.text, commandsKey(parts), triggerCommands];
}

/** A question without choices has a `query`, which reads the right answer from the cluster. */
function questionKey({ choices, query }: Question): unknown {
  return [choices.map(({ isRight }) => isRight), query?.text];
}

function checksKey({ checks, goals }: Step): unknown {
  return [checks.map(({ text }) => text), goals.map((goal) => goal.checks.length)];
}
