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
}

/** Says which numbers the options ask about. */
export class Questions {
  /** An option for racks or goals is given, so reads and cut racks count like the other numbers. */
  private readonly asksForAll: boolean;

  constructor(private readonly options: Selection) {
    const { racks, controllerRacks, goal, kind, script } = options;
    this.asksForAll = Boolean(racks ?? controllerRacks ?? goal) || kind === 'rack-cut' || script === 'read';
  }

  /** The numbers to find. @param mayShowAll the output is no pipe, of which users keep snapshots */
  toAnswer(kinds: readonly FailureKind[], mayShowAll: boolean): readonly Question[] {
    const all = kinds.flatMap((kind) => goals.map((goal) => ({ kind, goal })));
    if (this.options.script) return all.filter(this.mayBeTold);
    return mayShowAll ? all : all.filter(this.counts);
  }

  /** Whether a number counts for the accident and the advice. They are the same in a pipe and on a terminal. */
  readonly counts = ({ kind, goal }: Question): boolean => this.asksForAll || (kind !== 'rack-cut' && goal !== 'read');

  readonly mayBeAdvised = (question: Question): boolean =>
    this.counts(question) && question.goal === (this.options.script ?? this.options.goal ?? question.goal);

  readonly mayBeTold = (question: Question): boolean =>
    this.mayBeAdvised(question) && question.kind === (this.options.kind ?? question.kind);

  /** The kind that `--require` judges. */
  get requiredKind(): FailureKind {
    return this.options.kind ?? 'crash';
  }

  readonly isRequired = ({ kind, goal }: Question): boolean =>
    kind === this.requiredKind && (this.options.goal ? goal === this.options.goal : goal !== 'read');
}
