import type { Message } from '../../base/text/phrase';
import type { StorageProblem } from '../../host/browser/saving/guardedStorage';
import { downloadExport, withFailureNotice } from '../files/transfers';
import { showNotice } from '../page/notices';
import { storageProblem } from './keeper';

const problemTexts: Readonly<Record<StorageProblem, Message>> = {
  full: ["The browser's storage is full, so your latest work is not saved. Download it before you close this tab."],
  blocked: ['The browser does not let this page save your work. Download it before you close this tab.'],
  newer: [
    'A newer version of this page uses the storage, so this tab cannot save. Download your work before you close it.',
  ],
};

/** Tells the user when saving fails, and when it works again. */
export function announceStorageProblems(): void {
  const id = 'storage';
  const action = { label: ['Download the cluster'], run: () => withFailureNotice(downloadExport()) } as const;
  storageProblem.subscribe((problem) => {
    if (problem) showNotice({ id, kind: 'problem', text: problemTexts[problem], action });
    else showNotice({ id, kind: 'info', text: ['Saving works again. All your work is saved.'] });
  });
}
