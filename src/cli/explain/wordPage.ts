import { frontsIn, shippedFolder } from '../../labs/labShelf';
import { translationOf } from '../../text/language';
import { joined, type Phrase } from '../../text/phrase';
import type { Change, ConfigFacts, Scope } from './configFacts';
import { holdingFor, spellingsOf, type Word } from './entries';
import type { Page, Row } from './page';
import { readerRow, type SettingsReader } from './readers';
import type { Setting } from './setting';

/** The answer about a term, also for `--format json`. */
export interface WordAnswer {
  readonly word: string;
  readonly title: string;
  readonly text: string;
  /** Commands that show it here. Empty if the release does not have it. */
  readonly see: readonly string[];
  readonly more: readonly string[];
  /** The id and title of the lab that teaches it. */
  readonly lab?: { readonly id: string; readonly title: string } | undefined;
  /** A profile that has it, if this cluster's does not. */
  readonly seenIn?: string;
}

/** The answer about a term, in a language and for the cluster of this folder. */
export function wordAnswer(found: readonly Word[], setting: Setting, language: string): WordAnswer {
  const entry = holdingFor(found, setting.profile.id)!;
  const { title, text } = translationOf(entry, language) ?? entry;
  const isHere = entry.profiles?.includes(setting.profile.id) ?? true;
  return {
    word: entry.word,
    title,
    text: setting.filled(text),
    see: isHere ? setting.runnable(entry.see) : [],
    more: entry.more,
    ...(!isHere && { seenIn: entry.profiles!.at(-1)! }),
  };
}

/** The first lab of the package that teaches a term. */
export function labOf(word: Word, installedAt: string, language: string): WordAnswer['lab'] {
  const isIt = spellingsOf(word);
  const lab = frontsIn(shippedFolder(installedAt), language).find(({ teaches }) => teaches.flat().some(isIt));
  return lab && { id: lab.id, title: lab.title };
}

/** Prints the answer about a term. */
export function printWord(page: Page, { title, text, see, more, lab, seenIn }: WordAnswer, setting: Setting): void {
  page.heading(title);
  page.prose(text);
  if (seenIn !== undefined)
    page.prose([
      'This cluster runs Kafka {0}, which does not have this. To see it: {1}',
      setting.profile.kafkaVersion,
      `kafka-lab init --profile ${seenIn}`,
    ]);
  if (see.length > 0) {
    page.heading(['See it:']);
    page.commands(see);
  }
  if (lab) page.prose(['A lab about it, "{0}": {1}', lab.title, `kafka-lab lab start ${lab.id}`]);
  if (more.length > 0) page.prose(['More: {0}', more.join(', ')]);
}

/** The value of a configuration for the brokers and topics of this cluster. Passwords are not shown. */
export function valueHere({ name, places }: ConfigFacts, setting: Setting): string | undefined {
  const isShown = places.some(({ scope, type }) => (scope === 'broker' || scope === 'topic') && type !== 'PASSWORD');
  return isShown ? setting.value(name) : undefined;
}

const scopes = {
  topic: 'a topic',
  broker: 'brokers',
  group: 'a consumer group',
  'client-metrics': 'client metrics',
  user: "a user's quota",
  client: "a client's quota",
  ip: "an address's quota",
} as const satisfies Readonly<Record<Scope, string>>;
const changes = {
  dynamic: 'changeable without a restart, for all brokers or for one',
  'dynamic-per-broker': 'changeable without a restart, for one broker at a time',
  restart: 'in server.properties, read at the start',
} as const satisfies Readonly<Record<Change, string>>;
/** For a setting that is stored but has no effect. */
export const decidesNothing = 'It has no effect in this simulation. Kafka Lab only validates, stores and shows it.';

/** Prints the facts about a configuration. */
export function printConfig(
  page: Page,
  facts: ConfigFacts,
  setting: Setting,
  language: string,
  reader: SettingsReader | undefined,
): void {
  const { name, places, standsInFor, decides } = facts;
  const values = [
    ...new Set(places.map(({ defaultValue }) => (defaultValue === null ? page.tell(['none']) : shown(defaultValue)))),
  ];
  const rows: Row[] = [{ label: ['Default'], text: values.join(' / '), isValue: true }];
  const here = valueHere(facts, setting);
  if (here !== undefined) rows.push({ label: ['Here'], text: shown(here), isValue: true });
  for (const { scope, change, fallsBackTo } of places) {
    const more: readonly Phrase[] = [
      ...(change ? [[changes[change]] as const] : []),
      ...(fallsBackTo !== undefined && fallsBackTo !== name
        ? [["if it is not set, the brokers' {0} applies", fallsBackTo] as const]
        : []),
      ...(scope === 'broker' && standsInFor.length > 0
        ? [['for topics that have no {0} of their own', standsInFor.join(', ')] as const]
        : []),
    ];
    rows.push({ label: ['Scope'], text: joined([[scopes[scope]], ...more])! });
  }
  if (reader) rows.push(readerRow(reader));
  const decided = decides && (translationOf(decides, language) ?? decides.text);
  rows.push({ label: ['Decides'], text: decided ?? [decidesNothing] });
  page.heading(name);
  page.table(rows);
}

const shown = (value: string) => (value === '' ? '""' : value);
