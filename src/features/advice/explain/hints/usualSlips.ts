import { configCatalog } from '../../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../../base/profiles/profile';
import { nearestWord } from '../../../../base/text/nearestWord';
import type { Phrase } from '../../../../base/text/phrase';
import type { ToolRun } from '../../../common/command/toolWatcher';
import { configNames } from '../glossary/configFacts';
import { readTable } from '../glossary/entries';
import { clientSettings } from '../glossary/readers';

// Notes for slips that Kafka's tools do not explain, or do not even report.

/** The values of the options that match, in both spellings: `--topic x` and `--topic=x`. */
function valuesOf(words: readonly string[], option: RegExp): readonly string[] {
  const values: string[] = [];
  let isValue = false;
  for (const word of words.flatMap((each) => /^(--[\w.-]+)=(.*)/s.exec(each)?.slice(1) ?? each)) {
    if (word.startsWith('--')) isValue = option.test(word);
    else if (isValue) values.push(word);
  }
  return values;
}

function settingNamesIn(words: readonly string[], option: RegExp): readonly string[] {
  return valuesOf(words, option)
    .flatMap((value) => value.replaceAll(/\[.*?\]/g, '').split(','))
    .map((pair) => pair.split('=')[0]!.trim());
}

/** Our table lacks some settings of clients, so only a very near name counts as misspelt. */
const maxClientDifference = 2;

/** Names the nearest setting for one that this release lacks. Brokers and clients accept such a name silently. */
export function misspeltSetting(packageFolder: string, words: ToolRun['words'], profile: Profile): Phrase | undefined {
  const isAboutNodes = words[0] === 'kafka-topics' || words[0] === 'kafka-configs';
  const names = isAboutNodes
    ? settingNamesIn(words, /^--(?:add-|delete-)?config$/)
    : settingNamesIn(words, /^--(?:producer|consumer|command)-prop(?:erty|s)$/);
  for (const name of names) {
    const nearest = isAboutNodes
      ? nearestOfNodes(name, words, profile)
      : nearestOfClients(name, packageFolder, profile);
    if (nearest !== undefined && nearest !== name)
      return ['{0} is not a setting here. Did you mean {1}?', name, nearest];
  }
  return undefined;
}

function nearestOfNodes(name: string, words: readonly string[], profile: Profile): string | undefined {
  const isOfTopic = valuesOf(words, /^--topic$/).length > 0 || valuesOf(words, /^--entity-type$/).includes('topics');
  const { topic } = configCatalog(profile.id);
  const known = isOfTopic ? new Set(topic.keys()) : configNames(profile.id);
  if (known.has(name)) return name;
  const forTopics = [...topic.values()].find(({ brokerConfigName }) => brokerConfigName === name);
  return forTopics?.name ?? nearestWord(name, known);
}

function nearestOfClients(name: string, packageFolder: string, { toolVersion, id }: Profile): string | undefined {
  const known = clientSettings(readTable(packageFolder, 'settings'), toolVersion, id);
  return known.has(name) ? name : nearestWord(name, known.keys(), maxClientDifference);
}
