import type { Tokens } from 'marked';
import { SmallCache } from '../../../../base/smallCache';
import { koreanLabHeadings } from '../../../../base/text/korean/labHeadings';
import type { Message } from '../../../../base/text/phrase';
import { type Check, parseCheck, parseQuery } from '../../../common/checks/check';
import { parseConsoleEntries } from './consoleText';
import { readFrontMatter, splitFrontMatter } from './frontMatter';
import {
  type ConsoleBlock,
  type ConsoleGroup,
  consoleGroupsOf,
  type Goal,
  type Hint,
  type Lab,
  type Part,
  type Problem,
  type Question,
  type Step,
} from './lab';
import { type Fence, fenceOf, lineAt, type MarkdownBlock, markdownBlocksOf, nestedConsoleBlocks } from './markdown';
import { NestedTooDeeply } from './nesting';

const hiddenMark = 'hidden';
/** In a `check` block, such a line is a goal's sentence. */
const goalMark = '- ';

/** The result of parsing a lab's file: the parts that could be parsed, and the errors. */
export interface ParsedLab {
  /** Undefined if the front matter or the Markdown cannot be read. */
  readonly lab: Lab | undefined;
  readonly problems: readonly Problem[];
}

/** A heading and the text below it, up to the next heading of the same level. */
interface Section {
  readonly heading: string;
  readonly line: number;
  /** In this file, a "piece" is any Markdown block, such as a paragraph, a list or a fenced block. */
  readonly pieces: readonly MarkdownBlock[];
}

/** By their text. The prompt reads the active lab and its translation several times for each line. */
const parsedLabs = new SmallCache<string, ParsedLab>(8);

/**
 * Reads a lab. `## 1. Title` begins a step, and `## After` begins the text after the last step. In a step, `### Hint`
 * (or `### Hint if` and a check), `### Solution`, `### Question` and `### After` begin its sections. A fenced block
 * `check` contains the step's checks. A fenced block `setup` contains the commands that run when the step begins.
 */
export function readLab(text: string): ParsedLab {
  const parsed = parsedLabs.get(text) ?? parseLab(text);
  if (!parsedLabs.has(text)) parsedLabs.set(text, parsed);
  return parsed;
}

function parseLab(text: string): ParsedLab {
  const { yaml, bodyStart } = splitFrontMatter(text);
  if (yaml === undefined)
    return {
      lab: undefined,
      problems: [{ line: 1, message: ['a lab must begin with front matter: write --- in its first line'] }],
    };
  const { front, problems } = readFrontMatter(yaml);
  const parser = new LabParser();
  let pieces: readonly MarkdownBlock[];
  try {
    pieces = markdownBlocksOf(text, bodyStart);
  } catch (error) {
    if (!(error instanceof NestedTooDeeply)) throw error;
    const line = lineAt(text, bodyStart + error.index);
    return { lab: undefined, problems: [...problems, { line, message: error.phrase }] };
  }
  for (const line of nestedConsoleBlocks(pieces))
    parser.report(line, ['a console block must not be inside a list or a quote']);
  const { before, sections } = splitSections(pieces, 2);
  const intro = parser.parts(before.filter(({ token }) => !isHeading(token, 1)));
  const steps: Step[] = [];
  let after: readonly Part[] = [];
  for (const section of sections) {
    const numbered = /^(\d+)\.\s+(.+)$/.exec(section.heading);
    if (numbered) steps.push(parser.step(section, Number(numbered[1]), numbered[2]!));
    else if (section.heading === 'After') after = parser.parts(section.pieces);
    else parser.report(section.line, ['"## {0}" is neither a step, "## 1. Title", nor "## After"', section.heading]);
  }
  for (const [index, { number, line }] of steps.entries())
    if (index > 0 && number <= steps[index - 1]!.number)
      parser.report(line, ['step {0} needs a higher number than the step before it', number]);
  if (steps.length === 0) parser.report(1, ['the lab has no step: add a heading such as "## 1. Title"']);
  return {
    lab: front && { frontMatter: front, intro, steps, closing: after },
    problems: [...problems, ...parser.problems],
  };
}

/** The console blocks of any Markdown file. @throws NestedTooDeeply */
export function readConsoleGroups(text: string): readonly ConsoleGroup[] {
  const parser = new LabParser();
  return consoleGroupsOf(parser.parts(markdownBlocksOf(text, splitFrontMatter(text).bodyStart)));
}

class LabParser {
  readonly problems: Problem[] = [];

  report(line: number, message: Message): void {
    this.problems.push({ line, message });
  }

  step({ line, pieces }: Section, number: number, title: string): Step {
    const otherSolutions = fencesOf(pieces, 'other-solution').map(({ fence }) => commandsOfFence(fence));
    const visiblePieces = pieces.filter((piece) => !isFenceOf(piece, 'other-solution'));
    const { before, sections } = splitSections(visiblePieces, 3);
    const questions = sections.filter((section) => section.heading === 'Question');
    const hints: Hint[] = [];
    let solution: readonly Part[] | undefined;
    let after: readonly Part[] = [];
    let watchPieces: readonly MarkdownBlock[] = [];
    for (const section of sections.filter((each) => !questions.includes(each))) {
      const hint = /^Hint(?: if (.+))?$/.exec(section.heading);
      if (hint) hints.push(this.hint(section, hint[1]));
      else if (section.heading === 'Solution') solution = this.parts(section.pieces);
      else if (section.heading === 'After') after = this.parts(section.pieces);
      else if (section.heading === 'Watch') watchPieces = section.pieces;
      else
        this.report(section.line, [
          '"### {0}" is not one of Hint, Hint if ..., Question, Watch, Solution, After',
          section.heading,
        ]);
    }
    const body = [...before, ...questions.flatMap((section) => section.pieces), ...watchPieces];
    const { checks, goals } = this.checks(body);
    const setup = fencesOf(body, 'setup').flatMap(({ fence }) => commandsOfFence(fence));
    const parts = [...this.body(before), ...questions.flatMap((section) => this.questionParts(section))];
    const watchParts = this.body(watchPieces.filter((piece) => !isFenceOf(piece, 'check')));
    if (consoleGroupsOf(watchParts).length > 0)
      this.report(watchPieces[0]!.line, ['"### Watch" takes only text. Put the commands before it']);
    const watch = watchParts[0]?.kind === 'prose' ? watchParts[0].markdown.trim() : undefined;
    return {
      number,
      title,
      line,
      parts,
      checks,
      goals,
      hints,
      solution,
      otherSolutions,
      setup,
      watch,
      shownWhenDone: after,
    };
  }

  /**
   * Prose and console blocks, in their order. A block with labels, such as a profile or `variant-2`, is an alternative
   * to the block directly before it, and joins its group.
   */
  parts(pieces: readonly MarkdownBlock[]): readonly Part[] {
    const parts: Part[] = [];
    let followsProse = true;
    for (const piece of pieces) {
      const last = parts.at(-1);
      const block = this.consoleBlock(piece);
      const isHidden = fenceOf(piece)?.words.includes(hiddenMark) === true;
      if (block && last?.kind === 'console' && !followsProse && block.labels.length > 0)
        parts[parts.length - 1] = {
          kind: 'console',
          blocks: [...last.blocks, block],
          isHidden: last.isHidden || isHidden,
        };
      else if (block) parts.push({ kind: 'console', blocks: [block], isHidden });
      else if (last?.kind === 'prose')
        parts[parts.length - 1] = { kind: 'prose', markdown: last.markdown + piece.token.raw };
      else if (piece.token.type !== 'space') parts.push({ kind: 'prose', markdown: piece.token.raw });
      if (piece.token.type !== 'space') followsProse = !block;
    }
    return parts;
  }

  private consoleBlock(piece: MarkdownBlock): ConsoleBlock | undefined {
    const fence = fenceOf(piece);
    if (fence?.words[0] !== 'console') return undefined;
    const { start, end } = fence;
    const labels = fence.words.slice(1).filter((word) => word !== hiddenMark);
    return { labels, entries: parseConsoleEntries(fence.text), start, end, line: piece.line };
  }

  private checks(pieces: readonly MarkdownBlock[]): Pick<Step, 'checks' | 'goals'> {
    const checks: Check[] = [];
    const goals: (Goal & { checks: Check[]; line: number })[] = [];
    const lines = fencesOf(pieces, 'check').flatMap(({ fence, line }) =>
      fence.text.split('\n').map((text, index) => ({ text, line: line + 1 + index })),
    );
    for (const { text, line } of lines) {
      if (text.trim() === '' || text.trim().startsWith('#')) continue;
      if (text.startsWith(goalMark)) {
        if (goals.length === 0 && checks.length > 0)
          this.report(line, ['put the checks above this goal under a goal too']);
        goals.push({ markdown: text.slice(goalMark.length).trim(), checks: [], line });
        continue;
      }
      const check = this.check(text.trim(), line);
      if (!check) continue;
      checks.push(check);
      goals.at(-1)?.checks.push(check);
    }
    for (const goal of goals) if (goal.checks.length === 0) this.report(goal.line, ['this goal has no check below it']);
    return { checks, goals };
  }

  private check(text: string, line: number): Check | undefined {
    const parsed = parseCheck(text);
    if (parsed.ok) return parsed.value;
    this.report(line, parsed.error);
    return undefined;
  }

  /** A `when` block has the commands that make the hint's condition true. It is not part of the hint's text. */
  private hint({ line, pieces }: Section, condition: string | undefined): Hint {
    return {
      condition: condition === undefined ? undefined : this.check(condition, line),
      parts: this.parts(pieces.filter((piece) => !isFenceOf(piece, 'when'))),
      triggerCommands: fencesOf(pieces, 'when').flatMap(({ fence }) => commandsOfFence(fence)),
    };
  }

  private body(pieces: readonly MarkdownBlock[]): readonly Part[] {
    const withoutSetup = pieces.filter((piece) => !isFenceOf(piece, 'setup'));
    return this.parts(withoutSetup.flatMap((piece) => (isFenceOf(piece, 'check') ? listOfGoals(piece) : [piece])));
  }

  /** A question, and the text that the learner reads after the answer. */
  private questionParts({ line, pieces }: Section): readonly Part[] {
    const at = pieces.findIndex((piece) => isTaskList(piece) || isFenceOf(piece, 'answer'));
    const piece = pieces[at];
    if (!piece) {
      this.report(line, ['a question needs choices ("- [ ] text", right ones "- [x] text") or a block "answer"']);
      return this.body(pieces);
    }
    const markdown = pieces
      .slice(0, at)
      .map(({ token }) => token.raw)
      .join('');
    const question: Question = { kind: 'question', markdown, choices: this.choices(piece), query: this.query(piece) };
    return [question, ...this.body(pieces.slice(at + 1))];
  }

  private choices(piece: MarkdownBlock): Question['choices'] {
    if (!isTaskList(piece)) return [];
    const choices = (piece.token as Tokens.List).items.map(({ text, checked }) => ({
      text: text.replace(/^\[[ xX]\]\s+/, '').replace(/\s+/g, ' '),
      isRight: checked === true,
    }));
    if (!choices.some(({ isRight }) => isRight)) this.report(piece.line, ['no choice is marked as right: use "- [x]"']);
    return choices;
  }

  /** An `answer` block has the query that reads the right answer from the cluster, such as "orders-0 leader". */
  private query(piece: MarkdownBlock): Question['query'] {
    const fence = fenceOf(piece);
    if (!fence) return undefined;
    const parsed = parseQuery(fence.text.trim());
    if (parsed.ok) return parsed.value;
    this.report(piece.line + 1, parsed.error);
    return undefined;
  }
}

/** The learner reads the goals of a `check` block as a list in its place. */
function listOfGoals(piece: MarkdownBlock): readonly MarkdownBlock[] {
  const lines = fenceOf(piece)!.text.split('\n');
  const raw = lines.filter((text) => text.startsWith(goalMark)).join('\n');
  return raw === '' ? [] : [{ ...piece, token: { type: 'goals', raw: `${raw}\n` } }];
}

function splitSections(
  pieces: readonly MarkdownBlock[],
  depth: number,
): { before: readonly MarkdownBlock[]; sections: readonly Section[] } {
  const starts = pieces.flatMap(({ token }, index) => (isHeading(token, depth) ? [index] : []));
  return {
    before: pieces.slice(0, starts[0] ?? pieces.length),
    sections: starts.map((at, index) => ({
      heading: withEnglishKeyword((pieces[at]!.token as Tokens.Heading).text.trim()),
      line: pieces[at]!.line,
      pieces: pieces.slice(at + 1, starts[index + 1] ?? pieces.length),
    })),
  };
}

/** Translates a Korean heading of the lab format. The condition of a hint, and any other heading, stay as they are. */
function withEnglishKeyword(heading: string): string {
  return heading.replace(/^\S+(?=$| if )/, (word) => koreanLabHeadings.get(word.normalize()) ?? word);
}

function isHeading(token: { readonly type: string; readonly depth?: number }, depth: number): boolean {
  return token.type === 'heading' && token.depth === depth;
}

function isFenceOf(piece: MarkdownBlock, name: string): boolean {
  return fenceOf(piece)?.words[0] === name;
}

function isTaskList({ token }: MarkdownBlock): boolean {
  return token.type === 'list' && (token as Tokens.List).items.some(({ task }) => task);
}

function fencesOf(pieces: readonly MarkdownBlock[], name: string): readonly { fence: Fence; line: number }[] {
  return pieces.flatMap((piece) => (isFenceOf(piece, name) ? [{ fence: fenceOf(piece)!, line: piece.line }] : []));
}

/** The commands of a `setup`, `when` or `other-solution` block. The prompt `$ ` is optional there. */
function commandsOfFence(fence: Fence): readonly string[] {
  return /^\$ /m.test(fence.text)
    ? parseConsoleEntries(fence.text).map(({ command }) => command)
    : fence.text.split('\n').filter((line) => line.trim() !== '');
}
