import type { Profile, ProfileId } from '../../../../base/profiles/profile';
import { type Translations, translationOf } from '../../../../base/text/language';
import type { Phrase } from '../../../../base/text/phrase';
import type { ExplainPrinter, Row } from '../printer';

/** What settings mean in Kafka, as in fixtures/explain/meanings.yaml. */
export interface Meaning extends Translations<string> {
  /** `*` in a name stands for any text. */
  readonly names: readonly string[];
  readonly text: string;
  readonly profiles?: readonly ProfileId[];
  /** Set if only this mode uses the settings. */
  readonly mode?: Profile['mode'];
  readonly ofClients?: true;
}

type Text = Translations<string> & { readonly text?: string };

/** The texts about a setting, in one language. */
export interface SettingTexts {
  /** What the setting means in Kafka. */
  readonly meaning: string;
  /** Set if the cluster's mode does not use the setting. */
  readonly onlyInMode?: Profile['mode'];
  readonly effect: Phrase;
}

const otherModeTexts = {
  kraft: 'It applies to KRaft, but this cluster uses ZooKeeper.',
  zookeeper: 'It applies to ZooKeeper mode, but this cluster uses KRaft.',
} as const;

const noEffect: Phrase = ['It has no effect in this simulation. Kafka Lab only validates, stores and shows it.'];

/** The first entry for any of these names. */
export function findMeaning(
  meanings: readonly Meaning[],
  names: readonly string[],
  profile: ProfileId,
  owner: 'client' | 'node',
): Meaning | undefined {
  return meanings.find(
    (each) =>
      (each.ofClients ? 'client' : 'node') === owner &&
      (each.profiles?.includes(profile) ?? true) &&
      names.some((name) => namePattern(each.names).test(name)),
  );
}

/** Matches the names of settings. `*` in a pattern stands for any text. */
export function namePattern(patterns: readonly string[]): RegExp {
  return new RegExp(`^(?:${patterns.join('|').replaceAll('.', '\\.').replaceAll('*', '.*')})$`);
}

/** @param effect describes the effect in the simulation. Without a `meaning`, it describes Kafka too */
export function settingTexts(
  meaning: (Text & Pick<Meaning, 'mode'>) | undefined,
  effect: (Text & { readonly except?: Text }) | undefined,
  { mode }: Profile,
  language: string,
): SettingTexts {
  const textOf = (entry: Text | undefined) => entry && (translationOf(entry, language) ?? entry.text);
  const [meaningText, effectText] = [textOf(meaning), textOf(effect)];
  const isSameAsKafka = effectText !== undefined && (meaningText ?? effectText) === effectText;
  const exceptText = textOf(effect?.except);
  const follows: Phrase = exceptText
    ? ['The simulation follows this setting, with an exception. {0}', exceptText]
    : ['The simulation follows this setting.'];
  return {
    meaning: meaningText ?? effectText ?? '',
    ...(meaning?.mode !== undefined && meaning.mode !== mode && { onlyInMode: meaning.mode }),
    effect: isSameAsKafka ? follows : (effectText ?? noEffect),
  };
}

/** Prints a setting's meaning in Kafka, then its facts, and then its effect in the simulation. */
export function printSetting(printer: ExplainPrinter, name: string, texts: SettingTexts, facts: readonly Row[]): void {
  printer.printHeading(name);
  printer.printMarkdown(texts.meaning);
  if (texts.onlyInMode) printer.printMarkdown([otherModeTexts[texts.onlyInMode]]);
  printer.printTable([...facts, { label: ['Effect'], text: texts.effect }]);
}
