import { distinctPhrases, type Message } from '../../../../base/text/phrase';
import { commandsOf, type Lab, type Part } from '../format/lab';
import { toolsIn } from '../running/literalCommand';

/** The fields of a lab's front matter (its header) that decide which terms the lab may use. */
export type LabTerms = Pick<Lab['frontMatter'], 'id' | 'title' | 'requires' | 'teaches'>;

/**
 * Returns a message for each term or tool that a lab uses, but that neither this lab nor its required labs teach. A
 * word counts as a term only if some other lab lists it in `teaches`. Each entry of `teaches` has the spellings of one
 * term. Every Kafka tool is checked, even if no lab lists it.
 * A lab without `requires` belongs to no course, so we cannot know what its learners have been taught.
 * @param allLabs may include `lab`
 */
export function untaughtTerms(lab: Lab, allLabs: readonly LabTerms[]): readonly Message[] {
  if (lab.frontMatter.requires.length === 0) return [];
  const taughtTerms = new Set(
    withPrerequisites(lab.frontMatter, allLabs)
      .flatMap(({ teaches }) => teaches.flat())
      .map(lower),
  );
  const text = proseOf(lab);
  const terms = allLabs
    .filter(({ id }) => id !== lab.frontMatter.id)
    .flatMap(({ title, teaches }) => teaches.map((spellings) => ({ title, spellings })));
  const termMessages = terms.flatMap(({ title, spellings }): Message[] => {
    if (spellings.some((each) => taughtTerms.has(lower(each)))) return [];
    const used = spellings.find((each) => occursIn(each, text));
    return used === undefined ? [] : [['"{0}" is used before it was taught: by "{1}"', used, title]];
  });
  // The learner never sees the commands of a `when` block.
  const steps = lab.steps.map((step) => ({
    ...step,
    hints: step.hints.map((hint) => ({ ...hint, triggerCommands: [] })),
  }));
  const tools = toolsIn(commandsOf({ ...lab, steps }).join('\n')).filter((name) => !taughtTerms.has(name));
  return [
    ...distinctPhrases(termMessages),
    ...tools.map((name): Message => ['{0} is used before it was taught: no required lab has it in "teaches"', name]),
  ];
}

/** Required labs that do not exist. */
export function unknownLabs(lab: Lab, allLabs: readonly LabTerms[]): readonly string[] {
  return lab.frontMatter.requires.filter((id) => !allLabs.some((other) => other.id === id));
}

/** A lab, and all labs that it requires directly or indirectly. */
export function withPrerequisites(
  lab: LabTerms,
  allLabs: readonly LabTerms[],
  seen: readonly string[] = [],
): readonly LabTerms[] {
  if (seen.includes(lab.id)) return [];
  const prerequisites = lab.requires.flatMap((id) => allLabs.filter((other) => other.id === id));
  return [lab, ...prerequisites.flatMap((each) => withPrerequisites(each, allLabs, [...seen, lab.id]))];
}

function proseOf(lab: Lab): string {
  const prose = (parts: readonly Part[]) =>
    parts.flatMap((part) => {
      if (part.kind === 'console') return [];
      return part.kind === 'prose' ? [part.markdown] : [part.markdown, ...part.choices.map(({ text }) => text)];
    });
  return [
    ...prose(lab.intro),
    ...lab.steps.flatMap((step) => [
      step.title,
      step.watch ?? '',
      ...prose(step.parts),
      ...prose(step.solution ?? []),
      ...prose(step.shownWhenDone),
      ...step.hints.flatMap((hint) => prose(hint.parts)),
    ]),
    ...prose(lab.closing),
  ].join('\n');
}

function occursIn(term: string, text: string): boolean {
  const escaped = term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/\s+/g, '\\s+');
  return new RegExp(`(?<![\\w-])${escaped}s?(?![\\w-])`, 'i').test(text);
}

const lower = (text: string) => text.toLowerCase();
