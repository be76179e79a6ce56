import { translatorFor } from '../../base/text/language';
import type { Translator } from '../../base/text/phrase';
import { unlessFailed } from '../../base/unlessFailed';
import { Observable } from './observable';
import { loadSentences } from './sentences';

/** A choice that the browser remembers. If its storage is blocked, the choice lasts as long as the tab. */
export function rememberedChoice<T extends string | number>(
  name: string,
  choices: readonly T[],
  fallback: T,
): Observable<T> {
  const key = `kafka-lab.${name}`;
  const stored = withStorage((storage) => storage.getItem(key));
  const choice = new Observable(choices.find((each) => String(each) === stored) ?? fallback);
  choice.subscribe((value) => withStorage((storage) => storage.setItem(key, String(value))));
  return choice;
}

/** Uses the browser's small storage. Returns undefined if that is blocked or full. */
export function withStorage<T>(use: (storage: Storage) => T): T | undefined {
  return unlessFailed(() => use(localStorage));
}

const languages = ['en', 'ko'] as const;

export type Language = (typeof languages)[number];

function browserLanguage(): Language {
  for (const tag of navigator.languages) {
    const known = languages.find((code) => code === tag.split('-')[0]);
    if (known) return known;
  }
  return 'en';
}

/** Changes when the sentences of the chosen language have arrived. */
class LanguageChoice extends Observable<Language> {
  constructor(private readonly chosen: Observable<Language>) {
    super(chosen.value);
  }

  override set(code: Language): void {
    this.chosen.set(code);
    loadSentences(code).then(() => code === this.chosen.value && super.set(code));
  }
}

export const language: Observable<Language> = new LanguageChoice(
  rememberedChoice('language', languages, browserLanguage()),
);

/** Translates into the present language. The whole frame is rendered again when the language changes. */
export const translate: Translator = (phrase) => translatorFor(language.value)(phrase);

/** The colours that the user can choose. With 'auto' the page follows the system. */
export const themes = ['auto', 'light', 'dark'] as const;

/** The colours that the user chose. */
export const theme = rememberedChoice('theme', themes, 'auto');

const systemPrefersDark = matchMedia('(prefers-color-scheme: dark)');

/** Whether the page is dark now. Its listeners can read the new colours from the document's style. */
export const isDark = new Observable(false);

function applyToDocument(): void {
  document.documentElement.lang = language.value;
  document.documentElement.dataset.theme = theme.value;
  isDark.set(theme.value === 'auto' ? systemPrefersDark.matches : theme.value === 'dark');
}

applyToDocument();
language.subscribe(applyToDocument);
theme.subscribe(applyToDocument);
systemPrefersDark.addEventListener('change', applyToDocument);
