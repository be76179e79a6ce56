import { replayedReleaseMeta } from '../../src/base/oldEffects';
import { openStore } from '../../src/storage/store/sqliteStore';

/** From now on, commands have the effects on this cluster that they have in the replay of a release's file. */
export function followRelease(clusterFile: string, release: string): void {
  const store = openStore(clusterFile);
  store.setMeta(replayedReleaseMeta, release);
  store.close();
}
