/** The units that each kind of work counts. A unit takes roughly a microsecond. */
export const workUnitsPer = {
  hashIteration: 1,
  /** An SQL statement, or a row of the history. */
  storeAccess: 5,
  cachedRead: 0.5,
  request: 50,
  timerSearch: 50,
  record: 5,
  byte: 0.01,
  comparison: 0.03,
  patternInstruction: 0.1,
} as const;

/** Counts the work of a stranger's commands (`host/process/replayBudget`), or watches the time of a test. */
export interface WorkBudget {
  /** Counts work at a place that must not fail. The next `spend` reports an exceeded limit. */
  add(units: number): void;
  /** @throws TranslatedCommandError, from the first exceeded limit on at each call */
  spend(units: number): void;
  /** A wait that lets the process notice signals, if the command has worked for long without one. */
  dueBreak?(): (() => Promise<void>) | undefined;
}

let lookUp: () => WorkBudget | undefined = () => undefined;

/** It takes a function, because only some commands of a process have a budget. */
export function setBudgetLookUp(newLookUp: typeof lookUp): void {
  lookUp = newLookUp;
}

/** The budget of the running command. The user's own commands have none. */
export function currentBudget(): WorkBudget | undefined {
  return lookUp();
}

/** Counts work before it starts. @throws TranslatedCommandError if the running command's budget is used up */
export function spendWork(units: number): void {
  lookUp()?.spend(units);
}
