import { builtinNames } from './builtins';
import { ExpressionParser } from './expressionParser';
import { type Expression, isPlace, type Jump, type Program, type Statement } from './syntax';
import { limit } from './values';

const statementEnds: readonly string[] = [';', '\n', '}', ''];
const printRedirections: readonly string[] = ['>', '>>', '|'];

class Parser extends ExpressionParser {
  program(): Program {
    const program: Program = { begin: [], rules: [], end: [], functions: new Map() };
    for (this.skipEnds(); this.token !== ''; this.skipEnds()) {
      if (this.take('BEGIN')) program.begin.push(this.block());
      else if (this.take('END')) program.end.push(this.block());
      else if (this.take('function', 'func')) {
        const name = this.name();
        this.expect('(');
        const parameters = this.enclosed(')').map((each) => {
          if (each.kind !== 'variable') throw this.syntaxError();
          return each.name;
        });
        this.skipLineEnds();
        program.functions.set(name, { parameters, body: this.block() });
      } else {
        const [start, end, third] = this.token === '{' ? [] : this.expressions();
        if (third || (this.token !== '{' && !statementEnds.includes(this.token))) throw this.syntaxError();
        program.rules.push({ start, end, action: this.token === '{' ? this.block() : { kind: 'print', args: [] } });
      }
    }
    return program;
  }

  private skipEnds(): void {
    while (this.take('\n', ';'));
  }

  private block(): Statement {
    const body: Statement[] = [];
    this.expect('{');
    for (this.skipEnds(); !this.take('}'); this.skipEnds()) body.push(this.statement());
    return { kind: 'block', body };
  }

  private statement(): Statement {
    this.skipLineEnds();
    if (this.token === '{') return this.block();
    if (this.take(';')) return { kind: 'block', body: [] };
    if (this.take('for')) return this.forLoop();
    if (this.take('while')) return { kind: 'loop', test: this.condition(), body: this.statement() };
    if (this.take('if')) {
      const [test, yes] = [this.condition(), this.statement()];
      this.skipEnds();
      return { kind: 'if', test, yes, no: this.take('else') ? this.statement() : undefined };
    }
    const statement = this.simpleStatement();
    if (!statementEnds.includes(this.token)) throw this.syntaxError();
    return statement;
  }

  private simpleStatement(): Statement {
    if (this.token === 'print' || this.token === 'printf') return this.print();
    if (this.take('delete'))
      return { kind: 'delete', name: this.name(), keys: this.take('[') ? this.enclosed(']') : undefined };
    if (this.take('do')) {
      const body = this.statement();
      this.skipEnds();
      this.expect('while');
      return { kind: 'loop', body, test: this.condition(), testsAfter: true };
    }
    const jump = this.take('break', 'continue', 'next', 'nextfile', 'return', 'exit') as Jump | undefined;
    if (!jump) return { kind: 'expression', expression: this.expression() };
    return { kind: 'jump', jump, value: statementEnds.includes(this.token) ? undefined : this.expression() };
  }

  private condition(): Expression {
    this.expect('(');
    const test = this.expression();
    this.expect(')');
    return test;
  }

  private forLoop(): Statement {
    this.expect('(');
    const start = this.token === ';' ? undefined : this.expression();
    const place = start?.kind === 'in' ? start.keys[0] : undefined;
    if (start?.kind === 'in' && place && isPlace(place) && this.take(')'))
      return { kind: 'each', place, name: start.name, body: this.statement() };
    this.expect(';');
    const [test] = this.enclosed(';');
    const [step] = this.enclosed(')');
    const loop: Statement = { kind: 'loop', test, step, body: this.statement() };
    return start ? { kind: 'block', body: [{ kind: 'expression', expression: start }, loop] } : loop;
  }

  private print(): Statement {
    const kind = this.advance() as 'print' | 'printf';
    this.isInPrint = true;
    const items = [...statementEnds, ...printRedirections].includes(this.token) ? [] : this.expressions();
    const operator = this.take(...printRedirections);
    const to = operator === undefined ? undefined : { operator, target: this.concatenation() };
    this.isInPrint = false;
    return { kind, args: items.length === 1 && items[0]!.kind === 'list' ? items[0]!.items : items, to };
  }
}

/** @throws CommandError */
export function parseAwk(source: string): Program {
  const parser = new Parser(source);
  const program = parser.program();
  const missing = [...parser.calledNames].find((name) => !program.functions.has(name) && !builtinNames.includes(name));
  if (missing) throw limit(`this shell's awk has no function ${missing}`);
  return program;
}
