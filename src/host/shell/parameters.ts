import { keyOf, store } from './arithmetic';
import { type Context, complain } from './context';
import { FatalError, LineError } from './errors';
import { type Piece, textOf } from './fields';
import { noteParameter } from './leads';
import { scannerOf } from './parse';
import { readParameter } from './parser/words';
import { asBytes, asCharacters } from './rawBytes';
import { countsBytes, type ShellState } from './shellState';
import { specialValue } from './specialVariables';
import { literalOf, type Parameter, type Word } from './syntax';
import { changeOf } from './textChanges';
import { whileMatching } from './timeLimit';
import { attributesOf, isVariableName } from './variables';

/** Expands the words inside `${...}`. */
export interface InnerExpansion {
  pieces(word: Word, isQuoted?: boolean): Promise<Piece[]>;
  number(expression: Word): Promise<bigint>;
}

/** What a parameter stands for. An unset parameter has no values. */
interface Value {
  readonly values: readonly string[];
  /** The sign that asked for all elements. */
  readonly list?: string | undefined;
  /** The expanded subscript of one element. */
  readonly subscript?: string;
}

const isListSign = (text: string | undefined): boolean => text === '@' || text === '*';

/** Reads a text such as `name` or `name[$key]`. Undefined if it names no parameter. */
export function parameterNamed(context: Context, text: string): Parameter | undefined {
  const scanner = scannerOf(context, text);
  const parameter = readParameter(scanner);
  return scanner.next === '' && !parameter?.prefix && !parameter?.operator ? parameter : undefined;
}

/** Expands `$name` or `${...}`. @throws FatalError */
export async function expandParameter(
  context: Context,
  parameter: Parameter,
  isQuoted: boolean,
  inner: InnerExpansion,
): Promise<Piece[]> {
  const { state } = context;
  const { prefix, name, operator = '', operands } = parameter;
  const toPieces = (value: Value) => piecesOf(state, value, isQuoted);
  const names = prefix === '!' && namesFor(state, parameter);
  // With an empty IFS, bash joins these also without quotes.
  if (names && names.list === '*' && !isQuoted && state.variables.get('IFS') === '') {
    return toPieces({ values: [names.values.join(parameter.subscript ? ' ' : '')] });
  }
  if (names) return toPieces(names);
  const value = await lookUp(context, parameter, inner);
  noteParameter(context, name, value.values, value.list ?? value.subscript);
  if (prefix === '!') {
    const target = targetOf(context, name, value);
    return expandParameter(context, { ...target, operator, operands }, isQuoted, inner);
  }
  const shownName = value.subscript === undefined ? name : `${name}[${value.subscript}]`;
  if (/[-=?+]/.test(operator)) {
    const isEmpty = (isQuoted ? textOf(toPieces(value)) : value.values.join(' ')) === '';
    const isMissing = value.values.length === 0 || (operator.startsWith(':') && isEmpty);
    if (isMissing === operator.endsWith('+')) return toPieces(value);
    const pieces = await inner.pieces(operands[0]!, isQuoted);
    if (operator.endsWith('?')) {
      const reason = operator === ':?' ? 'parameter null or not set' : 'parameter not set';
      throw new FatalError(`${shownName}: ${textOf(pieces) || reason}`);
    }
    if (!operator.endsWith('=')) return [...toPieces({ values: [] }), ...pieces.map(asPartOfValue)];
    if (!isVariableName(name) || value.list) throw new LineError(`$${name}: cannot assign in this way`);
    return toPieces({ values: [store(context, { name, subscript: value.subscript }, textOf(pieces))] });
  }
  const countsElements = prefix === '#' && parameter.subscript !== undefined;
  const isUnbound = countsElements ? !state.variables.find(name)?.isAssigned : value.values.length === 0 && !value.list;
  // In a function, a missing argument is not one of the script.
  if (isUnbound && (isVariableName(name) || !context.isInFunction)) context.session.watcher?.noteUnset(name);
  if (isUnbound && state.options.has('nounset')) {
    const message = `${isVariableName(name) ? '' : '$'}${shownName}: unbound variable`;
    throw countsElements ? new LineError(message) : new FatalError(message);
  }
  return toPieces(prefix || operator ? await changed(state, value, parameter, inner) : value);
}

/** The names or keys for which a parameter with `!` asks. Undefined if its value names another parameter. */
function namesFor({ variables }: ShellState, { name, subscript, operator }: Parameter): Value | undefined {
  if (isListSign(operator) && !subscript) {
    const values = variables.names().filter((each) => each.startsWith(name) && variables.find(each)?.isAssigned);
    return { values, list: operator };
  }
  if (operator) return undefined;
  const list = literalOf(subscript);
  if (isListSign(list)) return { values: variables.entries(name).map(([key]) => key), list };
  return variables.resolve(name) === name ? undefined : { values: [variables.resolve(name)] };
}

/** The parameter for `${!name}`. */
function targetOf(context: Context, name: string, { values }: Value): Parameter {
  if (values.length === 0) {
    if (isVariableName(name) && !context.state.variables.find(name))
      throw new LineError(`${name}: invalid indirect expansion`);
    // No variable has this name, so it is unset.
    return { type: 'Parameter', name: `!${name}`, operands: [] };
  }
  const target = parameterNamed(context, values.join(' '));
  if (!target) throw new LineError(`${values.join(' ')}: invalid variable name`);
  return target;
}

const asPartOfValue = ({ kind, text }: Piece): Piece => ({ kind: kind === 'literal' ? 'expanded' : kind, text });

async function lookUp(context: Context, parameter: Parameter, inner: InnerExpansion): Promise<Value> {
  const { variables, parameters } = context.state;
  const { name } = parameter;
  const valuesOf = (value: string | undefined) => (value === undefined ? [] : [value]);
  if (isListSign(name)) return { values: parameters, list: name };
  const special = specialValue(context, name);
  if (special !== undefined || !parameter.subscript) return { values: valuesOf(special ?? variables.get(name)) };
  const list = literalOf(parameter.subscript);
  if (isListSign(list)) return { values: variables.entries(name).map(([, value]) => value), list };
  const subscript = textOf(await inner.pieces(parameter.subscript, true));
  const key = keyOf(context, { name, subscript });
  if (key === undefined) complain(context, `${name}: bad array subscript`);
  return { values: valuesOf(key && variables.get(name, key)), subscript };
}

function piecesOf({ variables }: ShellState, { values, list }: Value, isQuoted: boolean): Piece[] {
  const kind = isQuoted ? 'quoted' : 'expanded';
  const [separator = ''] = list === '*' ? (variables.get('IFS') ?? ' ') : ' ';
  if (!list || (list === '*' && isQuoted)) return [{ kind, text: values.join(separator) }];
  const boundary: Piece = { kind: 'boundary', text: separator };
  return values.flatMap((text): Piece[] => [boundary, { kind, text }]).slice(1);
}

async function changed(
  state: ShellState,
  { values, list }: Value,
  parameter: Parameter,
  inner: InnerExpansion,
): Promise<Value> {
  const { prefix, name, operator = '', operands } = parameter;
  const inUnits = countsBytes(state) ? asBytes : (text: string) => text;
  const characters = () => [...inUnits(values[0] ?? '')];
  if (prefix === '#') return { values: [String(list ? values.length : characters().length)] };
  if (operator === '@a')
    return { list, values: (list ? values : ['']).map(() => attributesOf(state.variables.find(name))) };
  if (operator === ':') {
    const offset = await inner.number(operands[0]!);
    const length = operands[1] && Number(await inner.number(operands[1]));
    const isArray = list !== undefined && state.variables.find(name)?.kind !== 'text';
    const rest = isArray ? elementsFrom(state, name, values, offset) : from(characters(), offset);
    if (length !== undefined && rest.length > 0 && length < (isArray ? 0 : -rest.length)) {
      throw new LineError(`${length}: substring expression < 0`);
    }
    return isArray
      ? { list, values: rest.slice(0, length) }
      : { values: [asCharacters(rest.slice(0, length).join(''))] };
  }
  const expanded: Piece[][] = [];
  for (const word of operands)
    expanded.push((await inner.pieces(word)).map(({ kind, text }) => ({ kind, text: inUnits(text) })));
  const change = changeOf(operator, expanded, state.options);
  const pattern = textOf(expanded[0] ?? []);
  return {
    list,
    values: values.map((text) => asCharacters(whileMatching(pattern, text, () => change(inUnits(text))))),
  };
}

const from = (all: readonly string[], offset: bigint): string[] =>
  offset < -all.length ? [] : all.slice(Number(offset));

/** The elements for `${name[@]:offset}`. In an array with gaps, the offset is an index. */
function elementsFrom(
  { variables, scriptName }: ShellState,
  name: string,
  values: readonly string[],
  offset: bigint,
): string[] {
  if (isListSign(name)) return from([scriptName ?? 'bash', ...values], offset);
  // bash counts the elements of an associative array from 1.
  if (variables.find(name)?.kind === 'associative') return from(values, offset > 0n ? offset - 1n : offset);
  const first = offset < 0n ? variables.nextIndex(name) + offset : offset;
  return variables
    .entries(name)
    .filter(([key]) => first >= 0n && BigInt(key) >= first)
    .map(([, value]) => value);
}
