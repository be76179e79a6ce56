import { translatorFor } from '../../../../base/text/language';
import { loadPaint, type Paint } from '../../../../base/text/paint';
import type { Phrase, Translator } from '../../../../base/text/phrase';
import type { DrillOutput } from './printer';

/** Collects the text of a drill as Markdown. An indented line keeps its layout, and any other line is a paragraph. */
export class MarkdownPrinter implements DrillOutput {
  readonly translate: Translator;
  private readonly blocks: string[] = [];
  private readonly indentedLines: string[] = [];

  private constructor(
    readonly paint: Paint,
    readonly language: string,
  ) {
    this.translate = translatorFor(language);
  }

  static async create(language: string): Promise<MarkdownPrinter> {
    return new MarkdownPrinter(await loadPaint(undefined), language);
  }

  lines(...phrases: readonly Phrase[]): void {
    for (const line of phrases.flatMap((phrase) => this.translate(phrase).split('\n'))) {
      if (line.startsWith(' ')) this.indentedLines.push(line);
      else if (line !== '') this.prose(line);
    }
  }

  prose(phrase: Phrase): void {
    this.markdown(this.escaped(phrase));
  }

  heading(phrase: Phrase): void {
    this.markdown(`## ${this.escaped(phrase)}`);
  }

  markdown(text: string): void {
    this.endIndentedLines();
    this.blocks.push(text);
  }

  commands(commands: readonly string[]): void {
    for (const command of commands) this.markdown(/[`\n]/.test(command) ? codeBlock(command) : `\`${command}\``);
  }

  table(head: readonly Phrase[], rows: readonly (readonly Phrase[])[]): void {
    const line = (cells: readonly Phrase[]) => `| ${cells.map((cell) => this.escaped(cell)).join(' | ')} |`;
    this.markdown([line(head), `|${' --- |'.repeat(head.length)}`, ...rows.map(line)].join('\n'));
  }

  text(): string {
    this.endIndentedLines();
    return this.blocks.join('\n\n');
  }

  private endIndentedLines(): void {
    const lines = this.indentedLines.splice(0);
    const indent = Math.min(...lines.map((line) => line.length - line.trimStart().length));
    if (lines.length > 0) this.blocks.push(codeBlock(lines.map((line) => line.slice(indent)).join('\n')));
  }

  private escaped(phrase: Phrase): string {
    return this.translate(phrase)
      .replace(/[\\`*_[\]<>#|~&]/g, '\\$&')
      .replaceAll('\n', ' ');
  }
}

/** The fence is longer than any row of backticks in the text, because the text may quote a learner's commands. */
function codeBlock(text: string): string {
  const longest = Math.max(2, ...Array.from(text.matchAll(/`+/g), ([row]) => row.length));
  const fence = '`'.repeat(longest + 1);
  return `${fence}\n${text}\n${fence}`;
}

/** A paragraph would be wrapped, and a wrapped command cannot be pasted. */
export function withCommandBlocks(markdown: string): string {
  return markdown.replace(/^`([^`\n]+)`$/gm, '```sh\n$1\n```');
}
