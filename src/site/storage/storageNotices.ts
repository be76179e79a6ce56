import type { Message } from '../../base/text/phrase';
import type { StorageProblem } from '../../host/browser/saving/guardedStorage';
import { downloadExport, withFailureNotice } from '../files/transfers';
import { showNotice } from '../page/notices';
import { onCommandEnd } from '../terminal/page/openTerminals';
import { storageProblem } from './keeper';

const problemTexts: Readonly<Record<StorageProblem, Message>> = {
  full: ["The browser's storage is full, so your latest work is not saved. Download it before you close this tab."],
  blocked: ['The browser does not let this page save your work. Download it before you close this tab.'],
  newer: [
    'A newer version of this page uses the storage, so this tab cannot save. Download your work before you close it.',
  ],
};

/** A browser may delete storage that is not persistent. Firefox asks the user, so this waits for a first command. */
function askForPersistentStorage(): void {
  const stop = onCommandEnd(() => {
    stop();
    // A page from a server without HTTPS has no `navigator.storage`.
    navigator.storage?.persist?.().catch(() => undefined);
  });
}

/** Asks the browser to keep the work. Tells the user when saving fails, and when it works again. */
export function announceStorageProblems(): void {
  askForPersistentStorage();
  const id = 'storage';
  const action = { label: ['Download the cluster'], run: () => withFailureNotice(downloadExport()) } as const;
  storageProblem.subscribe((problem) => {
    if (problem) showNotice({ id, kind: 'problem', text: problemTexts[problem], action });
    else showNotice({ id, kind: 'info', text: ['Saving works again. All your work is saved.'] });
  });
}
