import { proxy, type Remote, transfer, wrap } from 'comlink';
import type { KeeperLink } from '../../host/browser/saving/fileKeeper';
import { keeper } from '../storage/keeper';
import type { Engine } from '../worker/engine';
import type { WorkerEntry } from '../worker/main';
import { showNotice } from './notices';
import { partAddress, partForWorker, partNames, partScripts } from './parts';

/** The engine as the page sees it: every method returns a promise. Wrap a callback in comlink's `proxy`. */
export type RemoteEngine = Remote<Engine>;

interface Connection {
  readonly engine: RemoteEngine;
  /** Undefined if it could not be created. */
  readonly worker: Promise<Worker | undefined>;
}

/** The late parts are loaded after this time, so that they do not compete with the first commands, ms. */
const latePartsDelayMs = 3000;

const startListeners = new Set<(engine: RemoteEngine) => void>();
let connection: Connection | undefined;

/** The running engine. Calls wait until it has started. Do not keep it, because a restart replaces it. */
export function engine(): RemoteEngine {
  connection ??= connect();
  return connection.engine;
}

/** Calls the listener now, and after each restart. Returns a function that removes it. */
export function onEngineStart(listener: (engine: RemoteEngine) => void): () => void {
  startListeners.add(listener);
  listener(engine());
  return () => void startListeners.delete(listener);
}

/** Kills all processes, and starts a new engine from the saved files. Calls of the old engine never return. */
export function restartEngine(): void {
  connection?.worker.then((worker) => worker?.terminate());
  connection = undefined;
  for (const listener of [...startListeners]) listener(engine());
}

function connect(): Connection {
  // The channel keeps the calls until the worker listens.
  const { port1, port2 } = new MessageChannel();
  const link = keeper.newLink();
  const worker = createWorker().catch(reportFailedStart);
  worker.then((created) => created && startEngine(created, port2, link)).catch(reportFailedStart);
  return { engine: wrap<Engine>(port1), worker };
}

async function createWorker(): Promise<Worker> {
  // A worker from a blob inherits the page's content security policy, and it also starts from a file on disk.
  return new Worker(await partAddress('worker'));
}

async function startEngine(worker: Worker, port: MessagePort, link: KeeperLink): Promise<void> {
  const entry = wrap<WorkerEntry>(worker);
  const handOver = async (name: string) => entry.keepPart(name, await partForWorker(name));
  const failed = new Promise((_, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message ?? 'Worker'));
  });
  const started = Promise.all(partNames('early').map(handOver)).then(() =>
    entry.start(transfer(port, [port]), partScripts(), proxy(link)),
  );
  await Promise.race([started, failed]);
  // With all parts, the tab keeps working without a network. If one fails now, the worker tries again when it needs it.
  setTimeout(() => Promise.allSettled(partNames('late').map(handOver)), latePartsDelayMs);
}

function reportFailedStart(error: unknown): undefined {
  const reason = error instanceof Error ? error.message : String(error);
  showNotice({
    id: 'start',
    kind: 'problem',
    text: ['kafka-lab could not start ({0}). Your saved work is unchanged.', reason],
    action: { label: ['Load the page again'], run: () => location.reload() },
  });
}

// Tests and the browser's console reach the engine through this name.
Object.assign(globalThis, { kafkaLabEngine: engine });
