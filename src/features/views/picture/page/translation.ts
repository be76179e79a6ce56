import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { english, type Translator } from '../../../../base/text/phrase';

/** Gives the reader's language to all parts of the picture. */
export const Translation = createContext<Translator>(english);

/** Returns the translator for the reader's language, and renders the component again when the language changes. */
export function useTranslate(): Translator {
  return useContext(Translation);
}
