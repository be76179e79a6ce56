import { type CommandResult, meansCannotRun } from '../../base/text/commandResult';

// In a test, the exit code and the output of a command leave a lead in each pipe, variable and file that they reach.
// When the script branches on a value, its leads say which errors the script has seen. `leads.ts` follows the output,
// and `handling.ts` the exit code.

/** What the script has done about an error. It has 'overlooked' one if it branches on something that hides it. */
export type Handling = 'handled' | 'overlooked' | 'ignored';

/** The exit code, standard output or standard error. */
type Way = 'exit-code' | 1 | 2;

export interface Lead {
  readonly outcome: Outcome;
  readonly way: Way;
}

/** One run of a command that can have an error. It exists from the start, because `grep -q` may end first. */
export class Outcome {
  readonly leads = {
    'exit-code': { outcome: this, way: 'exit-code' },
    1: { outcome: this, way: 1 },
    2: { outcome: this, way: 2 },
  } as const;
  /** Undefined while the command runs. */
  exitCode: number | undefined;
  /** The results with problems. `docker exec` has one for each tool inside it. */
  failures: readonly CommandResult[] = [];
  /** The ways on which the script has branched. */
  readonly asked = new Set<Way>();
  /** By `|| true`, or by a later success after `&&`. */
  isWaived = false;
  /** It stands after `!`, in a statement of its own. */
  isMeantToFail = false;
  /** The script can still ask after the next command has replaced `$?`. */
  isKept = false;

  constructor(readonly words: readonly string[]) {}

  /** It has an error that the script has not handled so far, or may still get one. */
  get isOpen(): boolean {
    return this.exitCode === undefined || this.failures.some((each) => this.handlingOf(each) !== 'handled');
  }

  handlingOf({ exitCode, problems, errorStreams = [] }: CommandResult): Handling {
    if (problems.some(meansCannotRun)) return 'ignored';
    const { asked } = this;
    const isSeenOn = (way: Way) =>
      way === 'exit-code' ? exitCode !== 0 && this.exitCode !== 0 : exitCode !== 0 || errorStreams.includes(way);
    if (this.isWaived || [...asked].some(isSeenOn)) return 'handled';
    if (asked.size > 0) return 'overlooked';
    return this.isMeantToFail ? 'handled' : 'ignored';
  }
}

/** What one command of the script has read, and what its exit code stands for. */
export class Step {
  /** Those of the program that runs. */
  words: readonly string[] = [];
  /** From variables and substitutions. */
  readonly inputs: Lead[] = [];
  /** From `$?` and `PIPESTATUS`. They are in `inputs` too. */
  readonly exitCodes: Lead[] = [];
  /** Those of pipes and files. A writer may still add to them. */
  readonly sources = new Set<Set<Lead>>();
  /** For the parameters of a function or a script. */
  readonly byWord = new Map<string, readonly Lead[]>();
  exit: readonly Lead[] = [];
  /** That of the last `$(...)`. */
  substitutionExit: readonly Lead[] = [];
  hasPrinted = false;
  /** The command stands directly after `!`. */
  isNegated = false;
  /** It becomes an error when the command complains. */
  missingFile: { readonly message: string; readonly path: string | undefined } | undefined;

  get leadsRead(): readonly Lead[] {
    if (this.inputs.length + this.sources.size === 0) return this.inputs;
    const all = new Set([...this.inputs, ...[...this.sources].flatMap((each) => [...each])]);
    return [...all].filter(({ outcome }) => outcome.isOpen);
  }
}

/** The leads of `$?`, and of each element of `PIPESTATUS`. */
export interface LastExit {
  readonly leads: readonly Lead[];
  readonly ofPipeline: readonly (readonly Lead[])[];
}

/** The script branches on a value with these leads. */
export function ask(leads: readonly Lead[]): void {
  for (const { outcome, way } of leads) outcome.asked.add(way);
}
