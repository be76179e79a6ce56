import { translatorFor } from '../../../base/text/language';
import { type Phrase, type Translator, withSentences } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentCommand } from '../../../host/process/commandState';
import { activityIn } from '../activity/current';
import type { CliContext } from './context';

/**
 * The text of a phrase in the user's language. A phrase that is a plain string is the same in all languages. To
 * translate many phrases, use `userTranslator`.
 */
export function localized(context: CliContext, phrase: Phrase): string {
  return typeof phrase === 'string' ? phrase : userTranslator(context)(phrase);
}

export function userTranslator(context: CliContext): Translator {
  const translate = translatorFor(userLanguage(context));
  const { replacedSentences } = context;
  return replacedSentences ? (phrase) => translate(withSentences(phrase, replacedSentences)) : translate;
}

/** The language of --lang, or else of the activity, of `shell --lang`, or of the locale. */
export function userLanguage(context: CliContext): string {
  return (
    context.chosenLanguage ??
    languageOfActivity(context) ??
    currentCommand().environment.KAFKA_LAB_PROMPT_LANG ??
    context.language ??
    'en'
  );
}

function languageOfActivity(context: CliContext): string | undefined {
  // Without a working directory there is none. Commands that need the directory report the error themselves.
  return unlessFailed(() => activityIn(context.home).language());
}
