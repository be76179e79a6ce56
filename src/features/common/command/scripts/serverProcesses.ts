import { hasProcess } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';

// What Kafka's stop scripts and the built-in shell both know of a server's process.

export type SignalEffect = 'stop' | 'kill' | 'pause' | 'resume';

const signalEffects: readonly (readonly [RegExp, SignalEffect])[] = [
  [/^(?:TERM|15|INT|2|HUP|1)$/, 'stop'],
  [/^(?:KILL|9)$/, 'kill'],
  [/^STOP$/, 'pause'],
  [/^CONT$/, 'resume'],
];

/** @param signal a name without SIG, or a number */
export function effectOfSignal(signal: string): SignalEffect | undefined {
  return signalEffects.find(([names]) => names.test(signal))?.[1];
}

/** With -daemon, Kafka's script starts java through `nohup ... &`, so the node ignores HUP and INT. */
export function ignoresSignal(view: StoredCluster, id: number, signal: string): boolean {
  if (!/^(?:INT|2|HUP|1)$/.test(signal)) return false;
  let isDaemon = false;
  for (const { record, cause } of view.past.records({ type: 'NodeProcessRecord' })) {
    if (record.type !== 'NodeProcessRecord' || record.id !== id) continue;
    if (!hasProcess(record)) isDaemon = false;
    else if (cause.kind === 'command' && cause.words[0] === 'kafka-server-start')
      isDaemon = cause.words[1] === '-daemon';
  }
  return isDaemon;
}

/** The properties files with which kafka-server-start has started these nodes last, by their ids. */
export function startFilesOf(view: StoredCluster, ids: readonly number[]): ReadonlyMap<number, string> {
  const files = new Map<number, string>();
  for (const { record, cause } of view.past.records({ type: 'NodeProcessRecord' })) {
    if (record.type !== 'NodeProcessRecord' || !ids.includes(record.id) || cause.kind !== 'command') continue;
    const [name, ...argv] = cause.words;
    if (name === 'kafka-server-start') files.set(record.id, argv.find((word) => word !== '-daemon')!);
  }
  return files;
}
