import { FatalError } from './errors';

/** A variable of the shell. A text is stored like an array with the one key "0". */
export interface Variable {
  kind: 'text' | 'indexed' | 'associative';
  values: Map<string, string>;
  isExported?: boolean;
  isReadOnly?: boolean;
  isInteger?: boolean;
}

export const namePattern = '[A-Za-z_]\\w*';

const wholeName = new RegExp(`^${namePattern}$`);

export const isVariableName = (text: string): boolean => wholeName.test(text);

/** The global variables, and those of the running functions. */
export class Variables {
  private constructor(private readonly scopes: Map<string, Variable>[]) {}

  static fromEnvironment(environment: Readonly<Record<string, string | undefined>>): Variables {
    const variables = new Variables([new Map()]);
    for (const [name, value] of Object.entries(environment)) {
      if (value !== undefined) variables.export(name, value);
    }
    return variables;
  }

  copy(): Variables {
    const copyScope = (scope: Map<string, Variable>) =>
      new Map([...scope].map(([name, variable]) => [name, { ...variable, values: new Map(variable.values) }]));
    return new Variables(this.scopes.map(copyScope));
  }

  find(name: string): Variable | undefined {
    return this.scopeOf(name)?.get(name);
  }

  get(name: string, key = '0'): string | undefined {
    return this.find(name)?.values.get(key);
  }

  /** The keys and values of a variable, in bash's order for an indexed array. */
  entries(name: string): [key: string, value: string][] {
    const variable = this.find(name);
    const entries = [...(variable?.values ?? [])];
    return variable?.kind === 'indexed' ? entries.sort(([first], [second]) => Number(first) - Number(second)) : entries;
  }

  /** The index after the last element of an indexed array. */
  nextIndex(name: string): number {
    return Number(this.entries(name).at(-1)?.[0] ?? -1) + 1;
  }

  /** Returns a variable in order to change it. A new one is global. @throws FatalError */
  change(name: string): Variable {
    const variable = this.find(name) ?? addVariable(this.scopes[0]!, name);
    if (variable.isReadOnly) throw new FatalError(`${name}: readonly variable`);
    return variable;
  }

  set(name: string, value: string, key?: string): void {
    const variable = this.change(name);
    if (key !== undefined && variable.kind === 'text') variable.kind = 'indexed';
    variable.values.set(key ?? '0', value);
  }

  setList(name: string, values: readonly string[]): void {
    const variable = this.change(name);
    variable.kind = 'indexed';
    variable.values = new Map(values.map((value, index) => [String(index), value]));
  }

  export(name: string, value: string): void {
    this.set(name, value);
    this.change(name).isExported = true;
  }

  unset(name: string): void {
    this.scopeOf(name)?.delete(name);
  }

  /** Creates a variable in the innermost scope, unless it exists there. */
  makeLocal(name: string): Variable {
    const scope = this.scopes.at(-1)!;
    const isExported = this.find(name)?.isExported ?? false;
    return scope.get(name) ?? Object.assign(addVariable(scope, name), { isExported });
  }

  async inNewScope<T>(action: () => Promise<T>): Promise<T> {
    this.scopes.push(new Map());
    try {
      return await action();
    } finally {
      this.scopes.pop();
    }
  }

  names(): string[] {
    return [...new Set(this.scopes.flatMap((scope) => [...scope.keys()]))].sort();
  }

  /** The exported variables. */
  environment(): Record<string, string> {
    const entries: [string, string][] = [];
    for (const name of this.names()) {
      const { isExported, kind, values } = this.find(name)!;
      if (isExported && kind === 'text' && values.has('0')) entries.push([name, values.get('0')!]);
    }
    return Object.fromEntries(entries);
  }

  private scopeOf(name: string): Map<string, Variable> | undefined {
    return this.scopes.findLast((scope) => scope.has(name));
  }
}

function addVariable(scope: Map<string, Variable>, name: string): Variable {
  const variable: Variable = { kind: 'text', values: new Map() };
  scope.set(name, variable);
  return variable;
}
