import { openChannel } from './openChannel';

// A sleeping process holds a Web Lock, which the browser releases even if the tab crashes. So a command in another tab
// knows that a consumer still runs. A page on plain HTTP has no Web Locks. There the process sends heartbeats instead.

const lockPrefix = 'kafka-lab process ';
const heartbeatMs = 500;
/** How long a heartbeat shows that its process runs, ms. */
const heartbeatLifeMs = 10_000;

let sleepingElsewhere: ReadonlySet<string> = new Set();
/** For each process that sends heartbeats: until when it counts as running. */
const runningUntilMs = new Map<string, number>();
let channel: BroadcastChannel | undefined;

/** Call this at the start of the worker, so that it has heard the heartbeats before its first command. */
export function listenToOtherTabs(): void {
  if (navigator.locks) return;
  channel = openChannel('kafka-lab processes');
  channel?.addEventListener('message', ({ data }) => runningUntilMs.set(data.identity, data.untilMs));
}

/** Tells other tabs that a process runs, until `ended` settles. */
export function announceProcess(identity: string, ended: Promise<unknown>): void {
  globalThis.navigator?.locks?.request(lockPrefix + identity, () => ended).catch(() => undefined);
  if (!channel) return;
  const beat = () => channel?.postMessage({ identity, untilMs: Date.now() + heartbeatLifeMs });
  const timer = setInterval(beat, heartbeatMs);
  beat();
  ended.finally(() => {
    clearInterval(timer);
    channel?.postMessage({ identity, untilMs: 0 });
  });
}

export async function findAnnouncedProcesses(): Promise<void> {
  const locks = await globalThis.navigator?.locks?.query().catch(() => undefined);
  sleepingElsewhere = new Set(locks?.held?.map(({ name }) => name ?? ''));
  for (const [identity, untilMs] of runningUntilMs) if (untilMs < Date.now()) runningUntilMs.delete(identity);
}

/** Whether `findAnnouncedProcesses` has found this process. */
export function isAnnounced(identity: string): boolean {
  return sleepingElsewhere.has(lockPrefix + identity) || runningUntilMs.has(identity);
}
