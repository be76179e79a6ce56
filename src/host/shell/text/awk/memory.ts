import { Pattern, translatePattern } from '../patterns';
import { fatal, inputValue, limit, numberOf, stringOf, type Value } from './values';

/** A variable. A parameter shares the array of the variable that was passed. */
export interface Cell {
  value?: Value;
  array?: Map<string, Value>;
  readonly passed?: Cell;
}

const defaults = {
  FS: ' ',
  OFS: ' ',
  RS: '\n',
  ORS: '\n',
  SUBSEP: '\u001c',
  OFMT: '%.6g',
  CONVFMT: '%.6g',
  NR: 0,
  FNR: 0,
};
const maxFields = 1_000_000;

/** These names of GNU's awk would otherwise be plain variables, and the result would be wrong. */
const missingNames = /^(?:ARGIND|BEGINFILE|ENDFILE|FIELDWIDTHS|FPAT|IGNORECASE|PROCINFO|RT|switch)$/;

/** @throws CommandError for a variable that has a meaning only in GNU's awk */
export function requireKnownName(name: string): void {
  if (missingNames.test(name)) throw limit(`this shell's awk does not have ${name}`);
}

/** The variables of a program, and its present record. */
export class Memory {
  /** The parameters of the running function. */
  locals: ReadonlyMap<string, Cell> = new Map();
  private readonly globals = new Map<string, Cell>(Object.entries(defaults).map(([name, value]) => [name, { value }]));
  private readonly patterns = new Map<string, Pattern>();
  private record = '';
  /** A change of FS applies only to the next record. */
  private recordSeparators = { field: ' ', splitsLines: false };
  private knownFields: Value[] | undefined;

  cell(name: string): Cell {
    const known = this.locals.get(name) ?? this.globals.get(name);
    return known ?? this.globals.set(name, {}).get(name)!;
  }

  get(name: string): Value {
    if (name === 'NF') return this.fields.length;
    const { value, array } = this.cell(name);
    if (array) throw fatal(`attempt to use array \`${name}' in a scalar context`);
    return value;
  }

  set(name: string, value: Value): void {
    if (name === 'NF') this.resize(numberOf(value));
    else this.cell(name).value = value;
  }

  array(name: string): Map<string, Value> {
    let cell = this.cell(name);
    while (cell.passed && cell.value === undefined) cell = cell.passed;
    if (cell.value !== undefined) throw fatal(`attempt to use scalar \`${name}' as an array`);
    cell.array ??= new Map();
    return cell.array;
  }

  /** Undefined if the variable is no array. */
  existingArray(name: string): Map<string, Value> | undefined {
    let cell = this.cell(name);
    while (cell.passed) cell = cell.passed;
    return cell.array;
  }

  readonly text = (value: Value): string =>
    typeof value === 'number' ? stringOf(value, this.setting('CONVFMT')) : stringOf(value);

  setting(name: keyof typeof defaults): string {
    return stringOf(this.get(name));
  }

  field(index: number): Value {
    if (index < 0) throw fatal(`attempt to access field ${index}`);
    return index === 0 ? inputValue(this.record) : (this.fields[index - 1] ?? '');
  }

  setField(index: number, value: Value): void {
    if (index < 0) throw fatal(`attempt to access field ${index}`);
    if (index > 0) {
      this.fields[index - 1] = value;
      this.resize(this.fields.length);
      return;
    }
    this.record = this.text(value);
    this.recordSeparators = { field: this.setting('FS'), splitsLines: this.setting('RS') === '' };
    this.knownFields = undefined;
  }

  pattern(source: string): Pattern {
    const known = this.patterns.get(source);
    if (known) return known;
    return this.patterns
      .set(source, new Pattern(translatePattern(source, { program: 'awk', isExtended: true })))
      .get(source)!;
  }

  /** A space stands for any blanks, another single character for itself, and a longer text for a pattern. */
  split(text: string, separator: string | Pattern): string[] {
    if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
    if (separator === '' || text === '') return [...text];
    if (typeof separator === 'string' && separator.length === 1) return text.split(separator);
    const parts: string[] = [];
    let start = 0;
    for (const match of (typeof separator === 'string' ? this.pattern(separator) : separator).matches(text)) {
      if (match[0] === '') continue;
      parts.push(text.slice(start, match.index));
      start = match.index + match[0].length;
    }
    return [...parts, text.slice(start)];
  }

  private get fields(): Value[] {
    const { field, splitsLines } = this.recordSeparators;
    this.knownFields ??= (splitsLines ? this.record.split('\n') : [this.record])
      .flatMap((line) => this.split(line, field))
      .map(inputValue);
    return this.knownFields;
  }

  private resize(count: number): void {
    if (count < 0 || count > maxFields) throw fatal(`a record cannot have ${count} fields`);
    const { fields } = this;
    this.knownFields = Array.from({ length: count }, (_, index) => fields[index] ?? '');
    this.record = this.knownFields.map(this.text).join(this.setting('OFS'));
  }
}
