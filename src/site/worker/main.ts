import { expose } from 'comlink';
import type { PartLoader } from '../../host/browser/parts';
import { startEngine } from './engine';

const entry = {
  /** Starts the engine, which then answers the calls on `port`. */
  async start(port: MessagePort, loadPart: PartLoader): Promise<void> {
    expose(await startEngine(loadPart), port);
  },
};

/** What the page can call in a new worker. */
export type WorkerEntry = typeof entry;

expose(entry);
