import { proxy, type Remote, transfer, wrap } from 'comlink';
import type { PartLoader } from '../../host/browser/parts';
import type { Engine } from '../worker/engine';
import type { WorkerEntry } from '../worker/main';
import { loadPart } from './parts';

/** The engine as the page sees it: every method returns a promise. Wrap a callback in comlink's `proxy`. */
export type RemoteEngine = Remote<Engine>;

interface Connection {
  readonly engine: RemoteEngine;
  readonly worker: Promise<Worker>;
}

const startListeners = new Set<(engine: RemoteEngine) => void>();
let connection: Connection | undefined;
let workerAddress: Promise<string> | undefined;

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
  connection?.worker.then((worker) => worker.terminate());
  connection = undefined;
  for (const listener of [...startListeners]) listener(engine());
}

function connect(): Connection {
  // The channel keeps the calls until the worker listens.
  const { port1, port2 } = new MessageChannel();
  return { engine: wrap<Engine>(port1), worker: startWorker(port2) };
}

async function startWorker(port: MessagePort): Promise<Worker> {
  // A worker from a blob inherits the page's content security policy, and it also starts from a file on disk.
  workerAddress ??= loadPart('worker').then((code) =>
    URL.createObjectURL(new Blob([code], { type: 'text/javascript' })),
  );
  const worker = new Worker(await workerAddress);
  const sendPart: PartLoader = async (name) => {
    const bytes = await loadPart(name);
    return transfer(bytes, [bytes.buffer]);
  };
  wrap<WorkerEntry>(worker).start(transfer(port, [port]), proxy(sendPart));
  return worker;
}

// Tests and the browser's console reach the engine through this name.
Object.assign(globalThis, { kafkaLabEngine: engine });
