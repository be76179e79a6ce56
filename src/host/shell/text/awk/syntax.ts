export type Expression =
  | { readonly kind: 'constant'; readonly value: string | number }
  | { readonly kind: 'pattern'; readonly source: string }
  | Place
  | { readonly kind: 'list'; readonly items: readonly Expression[] }
  | { readonly kind: 'in'; readonly keys: readonly Expression[]; readonly name: string }
  | { readonly kind: 'not'; readonly operand: Expression }
  /** The operator of a concatenation is a space. */
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  /** The operator is that before the equals sign. `givesOld` marks x++ and x--. */
  | {
      readonly kind: 'assign';
      readonly operator: string;
      readonly place: Place;
      readonly value: Expression;
      readonly givesOld?: true;
    }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly kind: 'getline'; readonly place: Place | undefined; readonly from: Redirection | undefined };

/** What can be assigned. */
export type Place =
  | { readonly kind: 'variable'; readonly name: string }
  | { readonly kind: 'element'; readonly name: string; readonly keys: readonly Expression[] }
  | { readonly kind: 'field'; readonly index: Expression };

/** A file or a command for `print` or `getline`. */
export interface Redirection {
  readonly operator: string;
  readonly target: Expression;
}

/** The statements that leave a loop, a record, a file, a function or the program. */
export type Jump = 'break' | 'continue' | 'next' | 'nextfile' | 'return' | 'exit';

export type Statement =
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | { readonly kind: 'expression'; readonly expression: Expression }
  | { readonly kind: 'print' | 'printf'; readonly args: readonly Expression[]; readonly to?: Redirection | undefined }
  | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly kind: 'loop';
      readonly test: Expression | undefined;
      readonly body: Statement;
      readonly step?: Expression | undefined;
      readonly testsAfter?: true;
    }
  | { readonly kind: 'each'; readonly place: Place; readonly name: string; readonly body: Statement }
  | { readonly kind: 'delete'; readonly name: string; readonly keys: readonly Expression[] | undefined }
  | { readonly kind: 'jump'; readonly jump: Jump; readonly value: Expression | undefined };

/** A pattern, or a range of two, with its action. */
export interface Rule {
  readonly start: Expression | undefined;
  readonly end: Expression | undefined;
  readonly action: Statement;
}

export interface Program {
  readonly begin: Statement[];
  readonly rules: Rule[];
  readonly end: Statement[];
  readonly functions: Map<string, { readonly parameters: readonly string[]; readonly body: Statement }>;
}

/** Whether an expression can be assigned. */
export const isPlace = (expression: Expression): expression is Place =>
  expression.kind === 'variable' || expression.kind === 'element' || expression.kind === 'field';
