import { unlessFailed } from '../../base/unlessFailed';
import type { UserFile } from './fileService';

/** The unsaved text of the editor. It belongs to one tab, and outlasts a reload. */
export interface EditorDraft {
  /** Undefined for a new file. */
  readonly file: Pick<UserFile, 'name' | 'path'> | undefined;
  /** The file's text when the editor opened. */
  readonly savedText: string;
  readonly text: string;
  /** The name that the user has typed for a new file. */
  readonly name: string;
}

const key = 'kafka-lab.draft';

export function storedDraft(): EditorDraft | undefined {
  return unlessFailed(() => JSON.parse(sessionStorage[key]) as EditorDraft);
}

/** Keeps a draft, and lets the browser ask before the tab closes. Returns a function that ends both. */
export function keepDraft(draft: EditorDraft): () => void {
  const ask = (event: Event) => event.preventDefault();
  addEventListener('beforeunload', ask);
  unlessFailed(() => sessionStorage.setItem(key, JSON.stringify(draft)));
  return () => {
    removeEventListener('beforeunload', ask);
    unlessFailed(() => sessionStorage.removeItem(key));
  };
}
