import {
  type Assignment,
  type CaseItem,
  type Clause,
  type CommandNode,
  type Compound,
  declarationNames,
  keywords,
  literal,
  literalOf,
  type Pipeline,
  type Redirection,
  type SimpleCommand,
  type Statement,
  type Statements,
  type Word,
} from '../syntax';
import { readCondition } from './conditions';
import type { Scanner } from './scanner';
import { readArithmetic, readArray, readAssignment, readExpression, readWord, requireWord } from './words';

const listEnds: readonly string[] = [
  '',
  ')',
  '}',
  ';;',
  ';&',
  ';;&',
  'then',
  'elif',
  'else',
  'fi',
  'do',
  'done',
  'esac',
];
const errorsToOutput: Redirection = { descriptor: 2, operator: '>&', target: [literal('1')] };

/** Reads the next line with commands, and all lines that belong to them. Undefined at the end. @throws WrongSyntax */
export function readLine(scanner: Scanner): Statements | undefined {
  scanner.skipEmptyLines();
  if (scanner.next === '') return undefined;
  const statements: Statement[] = [];
  for (;;) {
    scanner.expandAliases('command');
    if (scanner.takeLineEnd() || scanner.next === '') return statements;
    statements.push(readStatement(scanner));
  }
}

/** Reads statements up to a word such as `done`, which it leaves. */
export function readStatements(scanner: Scanner): Statements {
  const statements: Statement[] = [];
  for (;;) {
    do scanner.expandAliases('command');
    while (scanner.takeLineEnd());
    if (listEnds.includes(scanner.peekToken())) return statements;
    statements.push(readStatement(scanner));
  }
}

/** Reads at least one statement, and then the word `end`. */
function readBody(scanner: Scanner, end?: string): Statements {
  const body = readStatements(scanner);
  if (body.length === 0) throw scanner.unexpected();
  if (end) scanner.expect(end);
  return body;
}

function readStatement(scanner: Scanner): Statement {
  const start = scanner.at;
  const pipelines = [readPipeline(scanner)];
  const operators: string[] = [];
  for (let operator = scanner.takeToken('&&', '||'); operator; operator = scanner.takeToken('&&', '||')) {
    operators.push(operator);
    scanner.skipEmptyLines();
    pipelines.push(readPipeline(scanner));
  }
  const source = scanner.sourceFrom(start).trim();
  const separator = scanner.takeToken(';', '&');
  if (!separator && scanner.next !== '\n' && !listEnds.includes(scanner.peekToken())) throw scanner.unexpected();
  return { pipelines, operators, isJob: separator === '&', source };
}

function readPipeline(scanner: Scanner): Pipeline {
  let [isNegated, isTimed] = [false, false];
  for (let word = scanner.takeToken('!', 'time'); word; word = scanner.takeToken('!', 'time')) {
    if (word === '!') isNegated = !isNegated;
    else {
      isTimed = true;
      scanner.takeToken('-p');
    }
  }
  const commands = [readCommand(scanner)];
  while (scanner.takeToken('|')) {
    if (scanner.take('&')) commands.at(-1)!.redirections.push(errorsToOutput);
    scanner.skipEmptyLines();
    commands.push(readCommand(scanner));
  }
  return { commands, isNegated, isTimed };
}

function readCommand(scanner: Scanner): CommandNode {
  scanner.expandAliases('command');
  const { at, line } = scanner;
  const redirections: Redirection[] = [];
  const command = readCompound(scanner) ?? readFunction(scanner) ?? readSimpleCommand(scanner, redirections);
  while (readRedirection(scanner, redirections));
  return { ...command, redirections, line, source: scanner.sourceFrom(at) };
}

function readSimpleCommand(scanner: Scanner, redirections: Redirection[]): SimpleCommand {
  const assignments: Assignment[] = [];
  const words: Word[] = [];
  const start = scanner.at;
  const first = scanner.peekToken();
  if (keywords.includes(first) && first !== 'time') throw scanner.unexpected();
  // The last turn goes back before the blanks and the comment, which are no part of the command's source.
  const readNext = (): number | true | undefined => {
    scanner.expandAliases(words.length === 0 ? 'command' : 'argument');
    if (readRedirection(scanner, redirections)) return true;
    const assignment = words.length === 0 && readAssignment(scanner);
    if (assignment) return assignments.push(assignment);
    const word = readArgument(scanner, literalOf(words[0]) ?? '');
    return word.length > 0 ? words.push(word) : undefined;
  };
  while (scanner.attempt(readNext));
  if (scanner.at === start) throw scanner.unexpected();
  return { type: 'Simple', assignments, words };
}

function readArgument(scanner: Scanner, commandName: string): Word {
  const takesArrays = declarationNames.includes(commandName) || commandName === 'eval';
  const target = (takesArrays || commandName === 'let') && scanner.take(/[A-Za-z_]\w*\+?=(?=\()/y);
  if (!target) return readWord(scanner);
  if (takesArrays) return [literal(target), readArray(scanner)];
  return [literal(target), { type: 'DoubleQuoted', parts: readExpression(scanner, ' \t\n;&|)') }];
}

/** Adds the next redirection to the list, if one follows. */
function readRedirection(scanner: Scanner, redirections: Redirection[]): true | undefined {
  return scanner.attempt(() => {
    scanner.skipBlanks();
    const prefix = scanner.take(/(?:\d+|\{[A-Za-z_]\w*\})(?=[<>])/y);
    const operator = scanner.take(/<<<|<<-?|&>>?|>[>|&]|<[>&]|[<>](?!\()/y);
    if (operator === undefined) return undefined;
    scanner.skipBlanks();
    const start = scanner.at;
    const descriptor = prefix?.startsWith('{') ? prefix.slice(1, -1) : prefix && Number(prefix);
    const redirection = { descriptor, operator, target: requireWord(scanner) };
    if (operator === '<<' || operator === '<<-') scanner.openHereDocument(redirection, scanner.sourceFrom(start));
    redirections.push(redirection);
    return true;
  });
}

function readFunction(scanner: Scanner): Compound | undefined {
  const hasKeyword = scanner.takeToken('function') !== undefined;
  scanner.skipBlanks();
  const name = scanner.take(
    hasKeyword ? /[^\s;&|()<>]+/y : /(?!\w+(?:\[.*\])?\+?=)[^\s;&|()<>'"`]+(?<!\$)(?=[ \t]*\([ \t]*\))/y,
  );
  if (name === undefined && hasKeyword) throw scanner.unexpected();
  if (name === undefined) return undefined;
  scanner.take(/[ \t]*\([ \t]*\)/y);
  scanner.skipEmptyLines();
  if (!compoundReaders.has(scanner.peekToken())) throw scanner.unexpected();
  return { type: 'Function', name, body: readCommand(scanner) };
}

function readCompound(scanner: Scanner): Compound | undefined {
  const expression = readArithmetic(scanner);
  if (expression) return { type: 'Arithmetic', expression };
  const keyword = scanner.takeToken(...compoundReaders.keys());
  return keyword === undefined ? undefined : compoundReaders.get(keyword)!(scanner);
}

/** What reads the rest of a command after its first word. */
const compoundReaders: ReadonlyMap<string, (scanner: Scanner) => Compound> = new Map(
  Object.entries<(scanner: Scanner) => Compound>({
    '{': (scanner) => ({ type: 'Group', body: readBody(scanner, '}') }),
    '(': (scanner) => ({ type: 'Subshell', body: readBody(scanner, ')') }),
    '[[': (scanner) => {
      const condition = readCondition(scanner);
      scanner.expect(']]');
      return { type: 'Conditional', condition };
    },
    while: (scanner) => ({ type: 'While', condition: readBody(scanner, 'do'), body: readBody(scanner, 'done') }),
    until: (scanner) => ({ type: 'Until', condition: readBody(scanner, 'do'), body: readBody(scanner, 'done') }),
    if: readIf,
    for: readFor,
    case: readCase,
    select: (scanner) => {
      readFor(scanner);
      return { type: 'Unsupported', keyword: 'select' };
    },
    coproc: (scanner) => {
      scanner.take(/[ \t]+\w+(?=[ \t]+[{(])/y);
      readCommand(scanner);
      return { type: 'Unsupported', keyword: 'coproc' };
    },
  }),
);

function readIf(scanner: Scanner): Compound {
  const clauses: Clause[] = [];
  do clauses.push({ condition: readBody(scanner, 'then'), body: readBody(scanner) });
  while (scanner.takeToken('elif'));
  const elseBody = scanner.takeToken('else') ? readBody(scanner) : [];
  scanner.expect('fi');
  return { type: 'If', clauses, elseBody };
}

function readFor(scanner: Scanner): Compound {
  scanner.skipBlanks();
  const start = scanner.at;
  if (scanner.take('((')) {
    const [init = [], condition = [], update = []] = [';', ';', '))'].map((end) => {
      scanner.take(/\s+/y);
      const expression = readExpression(scanner, ';)');
      scanner.close(end, start);
      return expression;
    });
    return { type: 'CountingFor', init, condition, update, body: readLoopBody(scanner) };
  }
  requireWord(scanner);
  const variable = scanner.sourceFrom(start);
  scanner.skipEmptyLines();
  if (!scanner.takeToken('in')) return { type: 'For', variable, body: readLoopBody(scanner) };
  const words: Word[] = [];
  while (![';', '\n'].includes(scanner.peekToken())) words.push(requireWord(scanner));
  return { type: 'For', variable, words, body: readLoopBody(scanner) };
}

function readLoopBody(scanner: Scanner): Statements {
  scanner.takeToken(';');
  scanner.skipEmptyLines();
  if (scanner.takeToken('{')) return readBody(scanner, '}');
  scanner.expect('do');
  return readBody(scanner, 'done');
}

function readCase(scanner: Scanner): Compound {
  const word = requireWord(scanner);
  scanner.skipEmptyLines();
  scanner.expect('in');
  const items: CaseItem[] = [];
  for (scanner.skipEmptyLines(); !scanner.takeToken('esac'); scanner.skipEmptyLines()) {
    scanner.takeToken('(');
    const patterns = [requireWord(scanner)];
    while (scanner.takeToken('|')) patterns.push(requireWord(scanner));
    scanner.expect(')');
    const body = readStatements(scanner);
    const terminator = scanner.takeToken(';;', ';&', ';;&');
    if (!terminator && scanner.peekToken() !== 'esac') throw scanner.unexpected();
    items.push({ patterns, body, terminator: terminator ?? ';;' });
  }
  return { type: 'Case', word, items };
}
