import { withoutListenerPrefix } from '../../../../base/profiles/configs/pluginConfigs';
import { profiles } from '../../../../base/profiles/profiles';
import type { Phrase } from '../../../../base/text/phrase';
import { suggested } from '../../../common/command/hints/suggestedCommand';
import type { ExplainPrinter } from '../printer';
import { configFacts, configNames } from './configFacts';
import { entryForProfile, findName, readTable } from './entries';
import type { ExampleCluster } from './exampleCluster';
import { findMeaning, printSetting, type SettingTexts, settingTexts } from './meanings';
import { NoEffectTable } from './noEffect';
import { clientSettingRows, clientSettings, kafkaClassThatReads } from './readers';
import { printLevels } from './settingLevels';
import { clusterValue, configRows, valuesInUse } from './termPage';

export interface SettingPage {
  /** The fields for `--format json`. */
  readonly data: object;
  print(printer: ExplainPrinter): void;
}

/** The pages for a name. There are two if nodes and clients have a setting of this name, and none if it is unknown. */
export function settingPages(
  packageFolder: string,
  cluster: ExampleCluster,
  spelling: string,
  language: string,
): readonly SettingPage[] {
  const question = { packageFolder, cluster, spelling, language };
  const pages = [nodePage(question), clientPage(question)].filter((page) => page !== undefined);
  // Words without a dot are terms, so the large table of meanings is not read for them.
  return pages.length > 0 || !spelling.includes('.') ? pages : meaningOnlyPages(question);
}

/** What a topic's setting does, in the first sentence of its meaning. It also says if that has no effect here. */
export function settingSummary(packageFolder: string, cluster: ExampleCluster, name: string, language: string): Phrase {
  const texts = nodePage({ packageFolder, cluster, spelling: name, language })?.texts;
  const [first = ''] = texts?.meaning.split(/(?<=\.) /) ?? [];
  const isSimulated = configFacts(cluster.profile.id, name, readTable(packageFolder, 'configs')).decides;
  return isSimulated || !texts ? first : ['{0} {1}', first, texts.effect];
}

interface Question {
  readonly packageFolder: string;
  readonly cluster: ExampleCluster;
  readonly spelling: string;
  readonly language: string;
}

/** A setting of a broker, a topic, a group or a quota. */
function nodePage(question: Question): (SettingPage & { readonly texts: SettingTexts }) | undefined {
  const { packageFolder, cluster, spelling, language } = question;
  const { profile } = cluster;
  const names = configNames(profile.id);
  const name = findName(names, spelling) ?? withoutListenerPrefix(spelling, (each) => names.has(each));
  if (name === undefined) return undefined;
  const facts = configFacts(profile.id, name, readTable(packageFolder, 'configs'));
  const synonyms = [name, ...facts.places.flatMap(({ fallsBackTo }) => fallsBackTo ?? [])];
  const meaning = findMeaning(readTable(packageFolder, 'meanings'), synonyms, profile.id, 'node');
  // A group's setting may have no entry of its own, while the brokers' setting has one.
  const described = entryForProfile(
    readTable(packageFolder, 'configs').filter(({ configs }) => configs.some((each) => synonyms.includes(each))),
    profile.id,
  );
  const texts = withKafkasEffect(
    settingTexts(meaning ?? described, facts.decides, profile, language),
    name,
    'node',
    question,
  );
  const reader = texts.onlyInMode
    ? undefined
    : kafkaClassThatReads(readTable(packageFolder, 'settings'), name, profile.id);
  const { effect: _, ...meaningData } = texts;
  const here = clusterValue(facts, cluster);
  const levels = here === undefined ? [] : cluster.levelsOf(facts);
  const controllerId = cluster.overrulingController(name)?.id;
  return {
    texts,
    // `here` is the setting's value in the user's cluster.
    data: {
      config: { ...facts, ...meaningData, here, ...valuesInUse(facts, cluster), reader, levels, controllerId },
    },
    print: (printer) => {
      printSetting(printer, name, texts, configRows(printer, facts, cluster, reader));
      printLevels(printer, name, levels, controllerId);
    },
  };
}

function clientPage(question: Question): SettingPage | undefined {
  const { packageFolder, spelling, language } = question;
  const { profile } = question.cluster;
  const settings = clientSettings(readTable(packageFolder, 'settings'), profile.toolVersion, profile.id);
  const setting = settings.get(findName(settings.keys(), spelling) ?? '');
  if (!setting) return undefined;
  const meaning = findMeaning(readTable(packageFolder, 'meanings'), [setting.name], profile.id, 'client');
  const texts = withKafkasEffect(
    settingTexts(meaning, setting.reader, profile, language),
    setting.name,
    'client',
    question,
  );
  return {
    data: { client: { ...setting, meaning: texts.meaning } },
    print: (printer) => printSetting(printer, setting.name, texts, clientSettingRows(setting)),
  };
}

/** For a setting without an effect, adds the sentence of its notice. */
function withKafkasEffect(
  texts: SettingTexts,
  name: string,
  owner: 'node' | 'client',
  question: Question,
): SettingTexts {
  const table = new NoEffectTable(question.packageFolder, question.cluster.profile);
  const subject = table.subjectOf(name, owner);
  if (subject === undefined) return texts;
  return {
    ...texts,
    effect: ['{0} {1}', texts.effect, table.text({ subject, name: `\`${name}\`` }, question.language)],
  };
}

/** A setting that this release does not define. It belongs to a plugin, to a client or to another release. */
function meaningOnlyPages({
  packageFolder,
  cluster: { profile },
  spelling,
  language,
}: Question): readonly SettingPage[] {
  const meanings = readTable(packageFolder, 'meanings');
  const otherProfile = Object.values(profiles).find(({ id }) => configNames(id).has(spelling));
  const meaning = otherProfile
    ? (findMeaning(meanings, [spelling], otherProfile.id, 'node') ??
      readTable(packageFolder, 'configs').find(({ configs }) => configs.includes(spelling)))
    : meanings.find(({ names }) => names.includes(spelling));
  if (!meaning) return [];
  const { meaning: text } = settingTexts(meaning, undefined, profile, language);
  const print = (printer: ExplainPrinter) => {
    printer.printHeading(spelling);
    printer.printMarkdown(text);
    printer.printMarkdown(
      otherProfile
        ? [
            'This cluster runs Kafka {0}, which does not have this. To see it: {1}',
            profile.kafkaVersion,
            suggested`kafka-lab init --profile ${otherProfile.id}`,
          ]
        : ['The simulation does not check logins or ACLs, and treats records only as bytes.'],
    );
  };
  return [
    {
      data: { config: { name: spelling, places: [], standsInFor: [], meaning: text, seenIn: otherProfile?.id } },
      print,
    },
  ];
}
