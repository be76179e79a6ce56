import { korean } from '../../base/text/korean/sentences';
import { loadLibraryInPage } from './parts';

/**
 * Loads the sentences of a language. The build gives the page an empty table, because a reader of English does not
 * need them. If they cannot be loaded, the texts stay English until the next call.
 */
export async function loadSentences(language: string): Promise<void> {
  if (language !== 'ko' || Object.keys(korean).length > 0) return;
  const library = await loadLibraryInPage<{ readonly korean: object }>('korean').catch(() => undefined);
  Object.assign(korean, library?.korean);
}
