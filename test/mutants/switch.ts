// The copy of the project has this file in src. Stryker's code calls its two functions at the place of each mutant.
// They use files in the folder FOLDER, because tests also run the program in other processes.

interface Job {
  readonly number: number;
  readonly mutants: readonly string[];
  readonly isOverdue?: true;
}

/** An endless loop never lets the event loop run, so the job is also read after this many calls. */
const callsBetweenReads = 1000;

let jobNumber = -1;
let calls = 0;
let isFresh = false;
let active = new Set<string>();
let reached = new Set<string>();

/** Whether the mutant is switched on. The file `reached` collects the mutants that have run. */
export function stryMutAct_9fa48(id: string): boolean {
  if (!isFresh || ++calls % callsBetweenReads === 0) readJob();
  if (!active.has(id)) return false;
  if (!reached.has(id)) process.getBuiltinModule('fs').appendFileSync('FOLDER/reached', `${id}\n`);
  reached.add(id);
  return true;
}

/** Stryker's counter of coverage, which we do not need. */
export function stryCov_9fa48(): void {}

function readJob(): void {
  // No new job can begin while synchronous code runs.
  if (!isFresh) void Promise.resolve().then(() => (isFresh = false));
  isFresh = true;
  const job = JSON.parse(process.getBuiltinModule('fs').readFileSync('FOLDER/job', 'utf8')) as Job;
  if (job.isOverdue) throw new Error('The test takes too long');
  if (job.number === jobNumber) return;
  jobNumber = job.number;
  active = new Set(job.mutants);
  reached = new Set();
}
