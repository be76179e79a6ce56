import { expose } from 'comlink';
import { kafkaLabPart, usePartScripts } from '../../host/browser/parts';
import { startEngine } from './engine';

const entry = {
  keepPart: kafkaLabPart,
  /** Starts the engine, which then answers the calls on `port`. */
  async start(port: MessagePort, partScripts: Readonly<Record<string, string>>): Promise<void> {
    usePartScripts(partScripts);
    expose(await startEngine(), port);
  },
};

/** What the page can call in a new worker. */
export type WorkerEntry = typeof entry;

expose(entry);
