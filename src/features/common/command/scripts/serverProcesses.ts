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
