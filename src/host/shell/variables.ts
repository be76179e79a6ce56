import { toBytes } from '../../base/bytes';
import { CommandError, LineError, Unsupported } from './errors';
import type { Lead } from './outcomes';

/** A variable of the shell. A text is stored like an array with the one key "0". */
export interface Variable {
  kind: 'text' | 'indexed' | 'associative';
  values: Map<string, string>;
  isExported?: boolean;
  isReadOnly?: boolean;
  /** bash would ignore a script's assignment to it. */
  isReserved?: boolean;
  isInteger?: boolean;
  isLowerCase?: boolean;
  isUpperCase?: boolean;
  /** Its value is the name of the variable that it stands for. */
  isReference?: boolean;
  /** It has got a value or a list, also an empty one. Otherwise it is only declared. */
  isAssigned?: boolean;
  /** Only in a script with a watcher. */
  leads?: readonly Lead[];
}

/** The options of `declare`, in the order in which bash shows them. */
export const flagsByLetter = {
  i: 'isInteger',
  n: 'isReference',
  r: 'isReadOnly',
  x: 'isExported',
  l: 'isLowerCase',
  u: 'isUpperCase',
} as const;

export function attributesOf(variable: Variable | undefined): string {
  const flags = Object.entries(flagsByLetter).filter(([, flag]) => variable?.[flag]);
  return (
    { text: '', indexed: 'a', associative: 'A' }[variable?.kind ?? 'text'] + flags.map(([letter]) => letter).join('')
  );
}

interface Scope {
  /** The scope of a command has the variables in `name=value command`. */
  readonly kind: 'global' | 'function' | 'command';
  readonly variables: Map<string, Variable>;
}

const maxReferences = 8;

export const isVariableName = (text: string): boolean => /^[A-Za-z_]\w*$/.test(text);

/** The global variables, and those of the running functions. */
export class Variables {
  private constructor(private readonly scopes: Scope[]) {}

  static fromEnvironment(environment: Readonly<Record<string, string | undefined>>): Variables {
    const variables = new Variables([{ kind: 'global', variables: new Map() }]);
    for (const [name, value] of Object.entries(environment)) {
      if (value !== undefined) variables.export(name, value);
    }
    return variables;
  }

  copy(): Variables {
    const copyScope = (scope: Map<string, Variable>) =>
      new Map([...scope].map(([name, variable]) => [name, { ...variable, values: new Map(variable.values) }]));
    return new Variables(this.scopes.map(({ kind, variables }) => ({ kind, variables: copyScope(variables) })));
  }

  /** The same global variables, without those that hide them. */
  globals(): Variables {
    return new Variables(this.scopes.slice(0, 1));
  }

  /** The name at the end of a chain of references. A circle gives '', which no variable has. */
  resolve(name: string, followed = 0): string {
    const variable = this.findOwn(name);
    const target = variable?.isReference && variable.kind === 'text' && variable.values.get('0');
    if (followed > maxReferences) return '';
    return target ? this.resolve(target, followed + 1) : name;
  }

  find(name: string): Variable | undefined {
    return this.findOwn(this.resolve(name));
  }

  /** Unlike `find`, it does not follow a reference. */
  findOwn(name: string): Variable | undefined {
    return this.scopeOf(name)?.variables.get(name);
  }

  get(name: string, key = '0'): string | undefined {
    return this.find(name)?.values.get(key);
  }

  /** The keys and values of a variable, in bash's order. */
  entries(name: string): [key: string, value: string][] {
    const variable = this.find(name);
    const entries = [...(variable?.values ?? [])];
    if (variable?.kind === 'associative') return inHashOrder(entries);
    return entries.sort(([first], [second]) => compareIndexes(first, second));
  }

  /** The index after the last element of an indexed array. */
  nextIndex(name: string): bigint {
    let last = '';
    for (const key of this.find(name)?.values.keys() ?? []) if (compareIndexes(key, last) > 0) last = key;
    return last === '' ? 0n : BigInt(last) + 1n;
  }

  /** Returns a variable in order to change it. A new one is global. @throws LineError, Unsupported */
  change(name: string): Variable {
    if (name !== '' && this.resolve(name) === '') throw new LineError(`${name}: circular name reference`);
    const variable = this.find(name) ?? addVariable(this.scopes[0]!, this.resolve(name));
    if (variable.isReserved) throw reserved(this.resolve(name));
    if (variable.isReadOnly) throw new LineError(`${name}: readonly variable`);
    return variable;
  }

  set(name: string, value: string, key?: string): void {
    const variable = this.change(name);
    if (key !== undefined && variable.kind === 'text') variable.kind = 'indexed';
    variable.values.set(key ?? '0', value);
    variable.isAssigned = true;
  }

  setList(name: string, values: readonly string[]): void {
    const variable = this.change(name);
    variable.kind = 'indexed';
    variable.isAssigned = true;
    variable.values = new Map(values.map((value, index) => [String(index), value]));
  }

  /** Sets a global array that only the shell itself may change. */
  reserve(name: string, values?: readonly string[]): void {
    this.scopes[0]!.variables.set(name, {
      kind: 'indexed',
      values: new Map(values?.map((value, index) => [String(index), value])),
      isAssigned: values !== undefined,
      isReserved: true,
    });
  }

  export(name: string, value: string): void {
    this.set(name, value);
    this.change(name).isExported = true;
  }

  /** A variable of the running function stays local. */
  unset(name: string): void {
    const scope = this.scopeOf(name);
    if (scope && scope === this.functionScope) addVariable(scope, name);
    else scope?.variables.delete(name);
  }

  isLocal(name: string): boolean {
    return this.functionScope?.variables.has(name) ?? false;
  }

  /** Finds or creates the variable of a declaration. @throws CommandError */
  declare(name: string, { isLocal, isAboutReference }: { isLocal: boolean; isAboutReference: boolean }): Variable {
    if (!isLocal || this.isLocal(name)) {
      const target = isAboutReference ? name : this.resolve(name);
      return this.findOwn(target) ?? addVariable(this.scopes[0]!, target);
    }
    const [hidden, hiddenKind] = [this.findOwn(name), this.scopeOf(name)?.kind];
    if (hidden?.isReadOnly && hiddenKind === 'global') throw new CommandError(`${name}: readonly variable`);
    if (hidden?.isReserved) throw reserved(name);
    const values = new Map(hiddenKind === 'command' ? hidden?.values : []);
    // In `name=value function`, the local variable takes the place of the given one.
    this.scopes[this.scopes.indexOf(this.functionScope!) - 1]!.variables.delete(name);
    return Object.assign(addVariable(this.functionScope!, name), { values, isExported: hidden?.isExported ?? false });
  }

  async inNewScope<T>(
    kind: Scope['kind'],
    action: () => Promise<T>,
    variables: Scope['variables'] = new Map(),
  ): Promise<T> {
    this.scopes.push({ kind, variables });
    try {
      return await action();
    } finally {
      this.scopes.pop();
    }
  }

  names(): string[] {
    return [...new Set(this.scopes.flatMap((scope) => [...scope.variables.keys()]))].sort();
  }

  /** The exported variables. */
  environment(): Record<string, string> {
    const entries: [string, string][] = [];
    for (const name of this.names()) {
      const { isExported, kind, values } = this.findOwn(name)!;
      if (isExported && kind === 'text' && values.has('0')) entries.push([name, values.get('0')!]);
    }
    return Object.fromEntries(entries);
  }

  private get functionScope(): Scope | undefined {
    return this.scopes.findLast(({ kind }) => kind === 'function');
  }

  private scopeOf(name: string): Scope | undefined {
    return this.scopes.findLast(({ variables }) => variables.has(name));
  }
}

const reserved = (name: string): Unsupported => new Unsupported(`an assignment to bash's own variable ${name}`);

function addVariable({ variables }: Scope, name: string): Variable {
  const variable: Variable = { kind: 'text', values: new Map() };
  variables.set(name, variable);
  return variable;
}

const compareIndexes = (first: string, second: string): number =>
  first.length - second.length || (first < second ? -1 : 1);

/** bash 5.2 lists its hash table: 1024 buckets by the FNV-1 hash, and in each bucket the newest key first. */
function inHashOrder(entries: readonly [string, string][]): [string, string][] {
  const bucketOf = (key: string) =>
    new Int8Array(toBytes(key)).reduce((hash, byte) => Math.imul(hash, 16_777_619) ^ byte, 2_166_136_261) & 1023;
  return entries
    .map((entry) => ({ entry, bucket: bucketOf(entry[0]) }))
    .reverse()
    .sort((first, second) => first.bucket - second.bucket)
    .map(({ entry }) => entry);
}
