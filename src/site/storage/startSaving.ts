import { proxy, type Remote } from 'comlink';
import { homeFolder, homePlace } from '../../host/browser/browserHost';
import { listenToOtherTabs } from '../../host/browser/otherTabs';
import type { KeeperLink } from '../../host/browser/saving/fileKeeper';
import { SavingHooks } from '../../host/browser/saving/savingHooks';
import { runProcess, useSchedulerHooks, wakeSleepers } from '../../host/browser/scheduler';
import type { MemoryVfs } from '../../host/browser/sqlite/memoryVfs';
import type { MemoryFiles } from '../../host/memory/memoryFiles';

/** Loads the user's folder in the worker, and saves its changes from now on. */
export async function startSaving(files: MemoryFiles, vfs: MemoryVfs, page: Remote<KeeperLink>): Promise<void> {
  listenToOtherTabs();
  const hooks = new SavingHooks({
    files,
    vfs,
    folder: homeFolder,
    keeper: {
      load: (onRequest) => page.load(proxy(onRequest)),
      acquire: () => page.acquire(),
      save: (changes) => page.save(changes),
      release: () => page.release(),
    },
    runEmptyProcess: () => runProcess(homePlace, wakeSleepers),
  });
  useSchedulerHooks(hooks);
  await hooks.load();
}
