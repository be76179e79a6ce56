import { binaryOperator, type Condition, literalOf, unaryOperator, type Word } from '../syntax';
import type { Scanner } from './scanner';
import { readRegex, requireWord } from './words';

/** Reads the expression in `[[ ... ]]`. */
export function readCondition(scanner: Scanner): Condition {
  const left = readConjunction(scanner);
  return scanner.takeToken('||') ? { type: '||', left, right: readCondition(scanner) } : left;
}

function readConjunction(scanner: Scanner): Condition {
  const left = readTerm(scanner);
  scanner.skipEmptyLines();
  return scanner.takeToken('&&') ? { type: '&&', left, right: readConjunction(scanner) } : left;
}

function readTerm(scanner: Scanner): Condition {
  scanner.skipEmptyLines();
  if (scanner.takeToken('!')) return { type: 'Not', operand: readTerm(scanner) };
  if (scanner.takeToken('(')) {
    const condition = readCondition(scanner);
    scanner.expect(')');
    return condition;
  }
  const left = readOperand(scanner);
  const first = literalOf(left) ?? '';
  if (unaryOperator.test(first)) return { type: 'Unary', operator: first, operand: readOperand(scanner) };
  const operator = scanner.peekToken();
  if (operator !== '=~' && !binaryOperator.test(operator)) return { type: 'Unary', operator: '-n', operand: left };
  scanner.take(operator);
  return { type: 'Binary', operator, left, right: readOperand(scanner, operator === '=~' ? readRegex : requireWord) };
}

function readOperand(scanner: Scanner, read = requireWord): Word {
  if (scanner.peekToken() === ']]') throw scanner.unexpected();
  return read(scanner);
}
