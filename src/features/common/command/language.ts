import { translatorFor } from '../../../base/text/language';
import { english, type Phrase, type Translator, withSentences } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { activityIn, currentActivity } from '../activity/current';
import type { CliContext, CommandStreams } from './context';
import { withShortWords } from './hints/promptWords';
import { isAtPrompt } from './hints/shellOffer';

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
  return (phrase) => {
    const allowed = replacedSentences ? withSentences(phrase, replacedSentences) : phrase;
    const mayShorten = typeof allowed === 'object' && isAtPrompt() && context.streams.isTerminal(1);
    return translate(mayShorten ? withShortWords(allowed) : allowed);
  };
}

/** The language of --lang, or else of the activity, of `shell --lang`, or of the locale. */
export function userLanguage(context: CliContext): string {
  return (
    context.chosenLanguage ??
    languageOfActivity(context) ??
    context.invocation.environment.KAFKA_LAB_PROMPT_LANG ??
    context.language ??
    'en'
  );
}

/** A command that has its own --lang, such as `lab start`, leaves `chosenLanguage` of its context unset. */
export function useLanguageForNotices({ streams }: CliContext, language: string | undefined): void {
  streams.notices.language = language;
}

/** Translates our own lines on standard error without a context, as in Kafka's tools. A pipe gets English. */
export function terminalTranslator(streams: CommandStreams): Translator {
  if (!streams.isTerminal(2)) return english;
  return (phrase) => {
    const { environment } = streams.invocation;
    const language =
      streams.notices.language ?? unlessFailed(() => currentActivity().language()) ?? environment.KAFKA_LAB_PROMPT_LANG;
    return translatorFor(language ?? streams.language)(typeof phrase === 'number' ? phrase : withShortWords(phrase));
  };
}

function languageOfActivity(context: CliContext): string | undefined {
  // Without a working directory there is none. Commands that need the directory report the error themselves.
  return unlessFailed(() => activityIn(context.home).language());
}
