import { expose, type Remote } from 'comlink';
import { kafkaLabPart, usePartScripts } from '../../host/browser/parts';
import type { KeeperLink } from '../../host/browser/saving/fileKeeper';
import { startEngine } from './engine';

const entry = {
  keepPart: kafkaLabPart,
  /** Starts the engine, which then answers the calls on `port`. */
  async start(port: MessagePort, partScripts: Readonly<Record<string, string>>, keeper: KeeperLink): Promise<void> {
    usePartScripts(partScripts);
    expose(await startEngine(keeper as Remote<KeeperLink>), port);
  },
};

/** What the page can call in a new worker. */
export type WorkerEntry = typeof entry;

expose(entry);
