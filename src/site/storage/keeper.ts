import { BrowserStorage } from '../../host/browser/saving/browserStorage';
import { FileKeeper } from '../../host/browser/saving/fileKeeper';
import type { StorageProblem } from '../../host/browser/saving/guardedStorage';
import { removeNotice, showNotice } from '../page/notices';
import { Observable } from '../page/observable';

/** Undefined while saving works. */
export const storageProblem = new Observable<StorageProblem | undefined>(undefined);

/** Keeps the files of this tab's engines. */
export const keeper = new FileKeeper(new BrowserStorage(), {
  onProblem: (problem) => storageProblem.set(problem),
  onLongWait: (isWaiting) => {
    const text = ['Another tab is running a command. This tab continues when that command has ended.'] as const;
    if (isWaiting) showNotice({ id: 'otherTab', kind: 'info', text });
    else removeNotice('otherTab');
  },
  onRescue: (folder) =>
    showNotice({
      id: folder,
      kind: 'problem',
      text: [
        'Another tab changed the same files before this tab could save them. The versions of this tab are in {0}.',
        `~/${folder}`,
      ],
    }),
});

addEventListener('pagehide', () => keeper.leave());
addEventListener('beforeunload', (event) => {
  if (keeper.hasUnsavedChanges) event.preventDefault();
});
