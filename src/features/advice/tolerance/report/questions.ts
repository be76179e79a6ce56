import type { Cell } from '../search/answer';
import type { GivenRacks } from '../survey/places';
import { type FailureKind, type Goal, goals } from '../terms';

/** A place in the table. */
export type Question = Pick<Cell, 'kind' | 'goal'>;

/** The options that select rows and columns. */
export interface Selection extends GivenRacks {
  readonly kind?: FailureKind;
  readonly goal?: Goal;
  readonly script?: Goal;
  readonly require?: number;
}

/** Says which numbers the options ask about. */
export class Questions {
  /** An option for racks or goals is given, so reads and cut racks count like the other numbers. */
  private readonly asksForAll: boolean;

  constructor(readonly options: Selection) {
    const { racks, controllerRacks, goal, kind, script } = options;
    this.asksForAll = Boolean(racks ?? controllerRacks ?? goal) || kind === 'rack-cut' || script === 'read';
  }

  /** The numbers to find. */
  toAnswer(kinds: readonly FailureKind[]): readonly Question[] {
    const all = kinds.flatMap((kind) => goals.map((goal) => ({ kind, goal })));
    return this.options.script ? all.filter(this.mayBeTold) : all;
  }

  readonly isAsked = ({ kind, goal }: Question): boolean =>
    kind === (this.options.kind ?? kind) && goal === (this.options.script ?? this.options.goal ?? goal);

  /** The accident is about writes, and has no cut rack, unless an option asks for that. */
  readonly mayBeTold = (question: Question): boolean =>
    (this.asksForAll || (question.kind !== 'rack-cut' && question.goal !== 'read')) && this.isAsked(question);

  /** The failures that the cluster should survive. No layout keeps one cut from stopping some clients. */
  wantedCount(question: Question): number {
    const usualCount = question.kind === 'any' && question.goal !== 'lose' ? 0 : 1;
    return this.isRequired(question) ? Math.max(usualCount, this.options.require ?? 0) : usualCount;
  }

  /** The kind that `--require` judges. */
  get requiredKind(): FailureKind {
    return this.options.kind ?? 'crash';
  }

  readonly isRequired = ({ kind, goal }: Question): boolean =>
    kind === this.requiredKind && (this.options.goal ? goal === this.options.goal : goal !== 'read');
}
