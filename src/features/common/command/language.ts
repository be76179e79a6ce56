import { translatorFor } from '../../../base/text/language';
import { type Phrase, type Translator, withSentences } from '../../../base/text/phrase';
import { unlessThrown } from '../../../base/unlessFailed';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { currentCommand } from '../../../host/process/commandState';
import { progressOfLab } from '../../../storage/files/labProgress';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { drillLabId, languageOfDrill } from '../../../storage/locations/drillFolder';
import { languageOfPractice, practiceLabId } from '../../../storage/locations/practiceFolder';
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

/** The language of --lang, or else of the active lab, of `shell --lang`, or of the locale. */
export function userLanguage(context: CliContext): string {
  return (
    context.chosenLanguage ??
    languageOfLab(context) ??
    currentCommand().environment.KAFKA_LAB_PROMPT_LANG ??
    context.language ??
    'en'
  );
}

function languageOfLab(context: CliContext): string | undefined {
  // Without a working directory there is no lab. Commands that need the directory report the error themselves.
  return unlessThrown(ClusterFileError, () => {
    const { home } = context;
    const id = activeLab(home);
    if (id === drillLabId) return languageOfDrill(home);
    if (id === practiceLabId) return languageOfPractice(home);
    return id === undefined ? undefined : progressOfLab(home, id)?.language;
  });
}
