import type { Tokens } from 'marked';
import { parseConsoleEntries } from '../../labs/format/consoleText';
import { type Fields, field, labFields, readFields, splitFrontMatter } from '../../labs/format/frontMatter';
import type { Problem } from '../../labs/format/lab';
import { nestingMessage } from '../../labs/format/limits';
import { type Fence, fenceOf, markdownBlocksOf } from '../../labs/format/markdown';
import { NestedTooDeeply } from '../../labs/format/nesting';
import type { Drill, DrillFront, DrillTexts } from './drill';

const optional = <T>({ expected, read }: Fields<{ value: T }>['value']) =>
  field<T | undefined>(expected, read, undefined);

const drillFields: Fields<DrillFront> = {
  id: labFields.id,
  cause: optional(labFields.id),
  title: labFields.title,
  name: optional(labFields.title),
  story: optional(labFields.title),
  command: optional(labFields.title),
  symptom: labFields.id,
  where: field(['a list of texts in quotes'], textList, []),
  sensible: field(['a list of texts in quotes'], textList, []),
  lab: labFields.id,
  profiles: labFields.profiles,
  brokers: field(['a whole number from 3 to 6'], (value) => [3, 4, 5, 6].find((count) => count === value), 3),
  config: labFields.config,
  topic: optional(labFields.title),
  producer: labFields.config,
  consumer: labFields.config,
  second: labFields.requires,
};

function textList(value: unknown): readonly string[] | undefined {
  return Array.isArray(value) && value.every((each) => typeof each === 'string') ? value : undefined;
}

const sectionNames = {
  setup: ['Setup', '준비'],
  happened: ['What happened', '무슨 일이 있었나'],
  visible: ['Where it was visible', '단서는 어디에 있었나', '어디에서 보였나'],
  solution: ['Solution', '해결'],
  prevention: ['Prevention', '예방'],
  hints: ['Hints', '힌트'],
} as const;

type SectionName = keyof typeof sectionNames;

interface Section {
  text: string;
  readonly fences: Fence[];
}

/** A drill differs from a lab by the field `symptom`. A translation has only the drill's headings. */
export function isDrillText(text: string): boolean {
  const { yaml = '' } = splitFrontMatter(text);
  const hasHeading = sectionNames.happened.some((name) => text.includes(`\n## ${name}\n`));
  return /^symptom:/m.test(yaml) || (hasHeading && !/^minutes:/m.test(yaml));
}

/** Ends a command of a solution that only checks the work. */
const lookMark = / +# look$/;

/** Parses a drill's file. `drill` is undefined if there are problems. */
export function readDrill(text: string): { readonly drill?: Drill; readonly problems: readonly Problem[] } {
  const { yaml = '', bodyStart } = splitFrontMatter(text);
  const { front, problems } = readFields(yaml, drillFields);
  const sections = readSections(text, bodyStart, problems);
  const blocks = (name: SectionName, language: string) =>
    sections[name].fences.filter(({ words }) => words[0] === language).map((fence) => fence.text);
  const entries = (name: SectionName) => blocks(name, 'console').flatMap(parseConsoleEntries);
  const lines = (name: SectionName, language: string) =>
    blocks(name, language)
      .flatMap((block) => block.split('\n'))
      .map((line) => line.trim())
      .filter((line) => line !== '' && !line.startsWith('#'));
  const commands = (name: SectionName) => entries(name).map(({ command }) => command);
  const withoutLooks = (name: SectionName) => commands(name).filter((command) => !lookMark.test(command));
  const withLooks = (name: SectionName) => commands(name).map((command) => command.replace(lookMark, ''));
  const body = {
    setup: lines('setup', 'setup'),
    checks: lines('solution', 'check'),
    evidence: entries('visible'),
    solution: withoutLooks('solution'),
    prevention: withoutLooks('prevention'),
    withLooks: { solution: withLooks('solution'), prevention: withLooks('prevention') },
  };
  for (const [name, block] of [
    ['visible', body.evidence],
    ['solution', body.solution],
  ] as const)
    if (block.length === 0)
      problems.push({ line: 1, message: ['the section "{0}" needs a console block', sectionNames[name][0]] });
  const texts = textsOf(sections, problems);
  return front && problems.length === 0 ? { drill: { ...front, ...body, texts }, problems } : { problems };
}

type TranslatedFront = Pick<Drill, 'id' | 'title' | 'name' | 'story'>;

/** Parses the translation of a drill, which has no commands. */
export function readTranslation(text: string): {
  readonly translation?: TranslatedFront & Pick<Drill, 'texts'>;
  readonly problems: readonly Problem[];
} {
  const { yaml = '', bodyStart } = splitFrontMatter(text);
  const { front, problems } = readFields<TranslatedFront>(yaml, {
    id: drillFields.id,
    title: drillFields.title,
    name: drillFields.name,
    story: drillFields.story,
  });
  const texts = textsOf(readSections(text, bodyStart, problems), problems);
  return front && problems.length === 0 ? { translation: { ...front, texts }, problems } : { problems };
}

function textsOf(sections: Readonly<Record<SectionName, Section>>, problems: Problem[]): DrillTexts {
  const textOf = (name: SectionName) => {
    const text = sections[name].text.trim();
    if (text === '') problems.push({ line: 1, message: ['the section "{0}" needs a text', sectionNames[name][0]] });
    return text;
  };
  const hints = sections.hints.text.trim();
  return {
    happened: textOf('happened'),
    visible: textOf('visible'),
    solution: textOf('solution'),
    prevention: sections.prevention.text.trim(),
    hints,
  };
}

function readSections(text: string, bodyStart: number, problems: Problem[]): Readonly<Record<SectionName, Section>> {
  const names = Object.keys(sectionNames) as SectionName[];
  const empty = (): Section => ({ text: '', fences: [] });
  const sections = Object.fromEntries(names.map((name) => [name, empty()])) as Record<SectionName, Section>;
  let current = empty(); // The text before the first section is a note for authors.
  try {
    for (const block of markdownBlocksOf(text, bodyStart)) {
      const { token, line } = block;
      const fence = fenceOf(block);
      if (token.type === 'heading' && (token as Tokens.Heading).depth === 2) {
        const heading = (token as Tokens.Heading).text;
        const name = names.find((each) => (sectionNames[each] as readonly string[]).includes(heading));
        if (!name) problems.push({ line, message: ['a drill has no section "{0}"', heading] });
        current = name ? sections[name] : empty();
      } else if (fence && ['setup', 'check', 'console'].includes(fence.words[0]!)) current.fences.push(fence);
      else current.text += token.raw;
    }
  } catch (error) {
    if (!(error instanceof NestedTooDeeply)) throw error;
    problems.push({ line: 1, message: nestingMessage });
  }
  return sections;
}
