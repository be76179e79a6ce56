import { type ShellPiece, scanShell } from '../../base/text/typedWords';
import { unlessThrown } from '../../base/unlessFailed';
import {
  literalOf,
  type Pipeline,
  type Redirection,
  type SimpleCommand,
  type Statement,
  type WordPart,
} from './syntax';
import { namePattern } from './variables';

// Most typed lines have only words, quotes, variables, pipes and redirections. They are parsed here, so that a learner
// need not wait for the download of just-bash.

const reservedWord = /^(?:if|then|elif|else|fi|for|select|while|until|do|done|case|esac|function|time|coproc)$/;
const variable = new RegExp(`\\$(${namePattern}|\\?)`);
const assignmentStart = new RegExp(`^(${namePattern})(\\+?)=(.*)`, 's');

/** The text needs the parser of just-bash. */
class NotPlain {}

/** The syntax tree of one statement; undefined if the text needs the full parser. */
export function parsePlainScript(text: string): readonly Statement[] | undefined {
  return unlessThrown(NotPlain, () => [new PlainParser(text).statement()]);
}

function expect(isPlain: boolean): void {
  if (!isPlain) throw new NotPlain();
}

class PlainParser {
  private readonly pieces: ShellPiece[];
  private readonly hereBodies: ShellPiece[];

  constructor(text: string) {
    const pieces = scanShell(text).filter(({ kind }) => kind !== 'continuation' && kind !== 'comment');
    expect(pieces.every(({ isUnfinished }) => !isUnfinished));
    this.hereBodies = pieces.filter(({ kind }) => kind === 'hereBody');
    this.pieces = pieces.filter(({ kind }) => kind !== 'hereBody');
  }

  statement(): Statement {
    const pipelines = [this.pipeline()];
    const operators: Statement['operators'] = [];
    for (let operator = this.take('&&', '||'); operator; operator = this.take('&&', '||')) {
      operators.push(operator);
      pipelines.push(this.pipeline());
    }
    expect(this.pieces.every(({ source }) => /^[ \t\n]+$/.test(source)));
    return { type: 'Statement', pipelines, operators, background: false };
  }

  private pipeline(): Pipeline {
    const commands = [this.command()];
    while (this.take('|')) commands.push(this.command());
    return { type: 'Pipeline', commands, negated: false };
  }

  private take<Separator extends string>(...separators: Separator[]): Separator | undefined {
    const found = separators.find((separator) => separator === this.pieces[0]?.source);
    if (found) this.pieces.shift();
    return found;
  }

  private command(): SimpleCommand {
    const command: SimpleCommand = { type: 'SimpleCommand', assignments: [], name: null, args: [], redirections: [] };
    for (this.skipBlank(); this.pieces[0] && this.pieces[0].kind !== 'separator'; this.skipBlank()) {
      const { kind } = this.pieces[0];
      if (kind === 'redirection' || kind === 'hereStart') command.redirections.push(this.redirection());
      else addWord(command, this.word());
    }
    expect(command.name ? !reservedWord.test(literalOf(command.name) ?? '') : command.assignments.length > 0);
    return command;
  }

  private skipBlank(): void {
    while (this.pieces[0]?.kind === 'blank') this.pieces.shift();
  }

  private redirection(): Redirection {
    const { kind, source, value } = this.pieces.shift()!;
    const type = 'Redirection';
    if (kind === 'hereStart') {
      const body = this.hereBodies.shift()!.source;
      const lines = body.slice(1, body.lastIndexOf('\n') + 1);
      const quoted = /['"\\]/.test(source);
      expect(quoted || !lines.includes('\\'));
      const parts = quoted ? [literal(lines)] : withVariables(lines);
      const stripTabs = source.startsWith('<<-');
      const content = { type: 'Word', parts } as const;
      const target = { type: 'HereDoc', delimiter: value, content, stripTabs, quoted } as const;
      return { type, fd: null, operator: stripTabs ? '<<-' : '<<', target };
    }
    if (source === '2>&1') return { type, fd: 2, operator: '>&', target: { type: 'Word', parts: [literal('1')] } };
    this.skipBlank();
    const operator = source.replace('2', '') as Redirection['operator'];
    return { type, fd: source.startsWith('2') ? 2 : null, operator, target: { type: 'Word', parts: this.word() } };
  }

  private word(): WordPart[] {
    const parts: WordPart[] = [];
    for (;;) {
      let text = '';
      while (this.pieces[0]?.kind === 'character') text += this.pieces.shift()!.source;
      expect(!/[&()*[\]{}~!]|(?<!\$)\?/.test(text));
      // A number before a redirection is a file descriptor.
      expect(!/^\d+$/.test(text) || !/^[<>]/.test(this.pieces[0]?.source ?? ''));
      parts.push(...withVariables(text));
      const kind = this.pieces[0]?.kind;
      if (kind !== 'quoted' && kind !== 'escaped') break;
      parts.push(quotedPart(this.pieces.shift()!));
    }
    expect(parts.length > 0);
    return parts;
  }
}

function addWord(command: SimpleCommand, parts: WordPart[]): void {
  const [first, ...rest] = parts;
  const [, name, plus, value = ''] = (first?.type === 'Literal' && assignmentStart.exec(first.value)) || [];
  if (command.name) command.args.push({ type: 'Word', parts });
  else if (name === undefined) command.name = { type: 'Word', parts };
  else {
    const word = { type: 'Word' as const, parts: [literal(value), ...rest] };
    command.assignments.push({ type: 'Assignment', name, value: word, append: plus === '+', array: null });
  }
}

const literal = (value: string): WordPart => ({ type: 'Literal', value });

function quotedPart({ kind, source, value }: ShellPiece): WordPart {
  if (kind === 'escaped') return { type: 'Escaped', value };
  if (source.startsWith("'")) return { type: 'SingleQuoted', value };
  expect(source.startsWith('"') && !source.includes('\\$'));
  return { type: 'DoubleQuoted', parts: withVariables(value) };
}

function withVariables(text: string): WordPart[] {
  const parts: WordPart[] = [];
  for (const [index, piece] of text.split(variable).entries()) {
    const isName = index % 2 === 1;
    expect(isName || !/[$`]/.test(piece));
    if (isName) parts.push({ type: 'ParameterExpansion', parameter: piece, operation: null });
    else if (piece !== '') parts.push(literal(piece));
  }
  return parts;
}
