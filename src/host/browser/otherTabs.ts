// A sleeping process holds a Web Lock, which the browser releases even if the tab crashes. So a command in another tab
// knows that a consumer still runs. Without Web Locks, each tab knows only its own processes.

const lockPrefix = 'kafka-lab process ';

let sleepingElsewhere: ReadonlySet<string> = new Set();

/** Tells other tabs that a process runs, until `ended` settles. */
export function announceProcess(identity: string, ended: Promise<unknown>): void {
  globalThis.navigator?.locks?.request(lockPrefix + identity, () => ended).catch(() => undefined);
}

/** Asks the browser which processes are announced now. */
export async function findAnnouncedProcesses(): Promise<void> {
  const locks = await globalThis.navigator?.locks?.query().catch(() => undefined);
  sleepingElsewhere = new Set(locks?.held?.map(({ name }) => name ?? ''));
}

/** Whether `findAnnouncedProcesses` has found this process. */
export function isAnnounced(identity: string): boolean {
  return sleepingElsewhere.has(lockPrefix + identity);
}
