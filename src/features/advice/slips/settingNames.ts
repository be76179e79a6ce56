import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import { nearestWord } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { formatterPropertyNames } from '../../../kafka/tools/console-consumer/formatter';
import { readerPropertyNames } from '../../../kafka/tools/console-producer/lineReader';
import { versions } from '../../../kafka/tools/console-producer/versions';
import { readTable } from '../explain/glossary/entries';
import { clientSettings } from '../explain/glossary/readers';
import type { Call } from './call';
import { jobOfSetting } from './jobs';
import { type Level, optionOfLevel, type TypedSetting } from './settingPlaces';
import { type Situation, type Slip, withGuess } from './slip';
import { millisecondsIn } from './values';

const owners = {
  topic: 'a topic',
  producer: 'a producer',
  consumer: 'a consumer',
  broker: 'a broker',
  reader: "the console producer's reader",
  formatter: "the console consumer's formatter",
  'other-entity': 'a user, a client id or a group',
} as const satisfies Record<Level, string>;

/** All clients have these settings, although the table of `explain` lacks them. */
const ofAllClients = ['bootstrap.servers', 'security.protocol'];
/** A client may have a setting with such a name, also if we know it only of a broker or of the other client. */
const sharedName = /^(?:ssl|sasl|security|compression|metrics?|connections|socket|client|fetch|config)\.|serializer$/;
/** A listener or a deserializer gets the settings with its prefix. */
const prefixedName = /^(?:listener\.name|\w+\.deserializer)\./;
/** An unknown name may be right for a client, so only a very near one counts as misspelt. */
const maxClientDifference = 2;

export function settingNames(level: Level, { id, toolVersion }: Profile, packageFolder: string): readonly string[] {
  if (level === 'reader') return readerPropertyNames(versions[toolVersion].readerMessageStyle);
  if (level === 'formatter') return formatterPropertyNames;
  if (level === 'producer' || level === 'consumer') {
    const all = [...clientSettings(readTable(packageFolder, 'settings'), toolVersion, id).values()];
    const own = all.filter(({ clients }) => clients.includes(level)).map(({ name }) => name);
    return [...own, ...ofAllClients, ...(level === 'producer' ? ['compression.type'] : [])];
  }
  const { topic, broker, dynamicOnlyBroker, group, clientMetrics, quotas } = configCatalog(id);
  const others = [group, clientMetrics, ...Object.values(quotas)];
  const tables = { topic: [topic], broker: [broker, dynamicOnlyBroker], 'other-entity': others }[level];
  return tables.flatMap((table) => [...(table?.keys() ?? [])]);
}

/** The slip in a name that its level does not have. */
export function settingNameSlip(call: Call, setting: TypedSetting, situation: Situation): Slip | undefined {
  const { level, name, value, option, changedTo } = setting;
  const namesOf = (each: Level, profile = call.profile) => settingNames(each, profile, situation.packageFolder);
  const isClient = level === 'producer' || level === 'consumer';
  if (prefixedName.test(name)) return undefined;
  const known = namesOf(level);
  if (known.includes(name)) return undefined;
  if (level === 'other-entity') {
    // Each logger and each mechanism of SCRAM is a name here too.
    const nearest = situation.hasFailed && !name.startsWith('SCRAM') ? nearestWord(name, known) : undefined;
    const text = withGuess(['{0} is no setting of {1}.', name, [owners[level]]], nearest);
    return nearest ? { text, mended: changedTo(nearest, value) } : undefined;
  }
  const effect = level === 'topic' ? undefined : 'ignored';
  const job = level === 'topic' ? jobOfSetting(call, name, value, option) : undefined;
  if (job) return job;

  const levels = (Object.keys(owners) as Level[]).filter((each) => namesOf(each).includes(name));
  const owner = levels.find((each) => optionOfLevel(call, each)) ?? levels[0];
  if (owner && isClient && sharedName.test(name)) return undefined;
  let fact: Phrase = ['{0} is no setting of {1}.', name, [owners[level]]];
  if (owner) fact = ['{0} is a setting of {1}, not of {2}.', name, [owners[owner]], [owners[level]]];
  if (effect) fact = ['{0} It has no effect here.', fact];

  const twin = twinAtLevel(setting, call.profile);
  if (twin) return { text: ['{0} Use {1}.', fact, twin.name], effect, mended: changedTo(twin.name, twin.value) };
  const rightOption = owner && optionOfLevel(call, owner);
  if (rightOption) {
    const mended = call.replacing(option, `--${rightOption}`, option.value);
    return { text: ['{0} Use {1}.', fact, `--${rightOption}`], effect, mended };
  }
  if (owner) return { text: fact, effect };
  if (Object.values(profiles).some((profile) => namesOf(level, profile).includes(name)))
    return { text: ['Kafka {0} has no setting {1}.', call.profile.kafkaVersion, name], effect };
  const nearest = nearestWord(name, known, isClient ? maxClientDifference : undefined) ?? onlyLongerName(name, known);
  if (nearest === undefined) return isClient ? undefined : { text: fact, effect };
  return { text: withGuess(fact, nearest), effect, mended: changedTo(nearest, value) };
}

/** The only name that has all the words of a shorter one, such as min.insync.replicas for min.isr. */
function onlyLongerName(name: string, known: readonly string[]): string | undefined {
  const parts = name
    .toLowerCase()
    .replace(/\bisr\b/, 'insync')
    .split(/[-._]/);
  const longer = known.filter((each) => parts.every((part) => each.split('.').includes(part)));
  return longer.length === 1 ? longer[0] : undefined;
}

/** The same setting as a topic or a running broker takes it: under the name of its level, and in milliseconds. */
export function twinAtLevel(
  { level, name: typedName, value: typedValue }: TypedSetting,
  { id }: Profile,
): Pick<TypedSetting, 'name' | 'value'> | undefined {
  if (level !== 'topic' && level !== 'broker') return undefined;
  const unit = /\.(seconds|minutes|hours|days)$/.exec(typedName)?.[1];
  const inMs = unit ? typedName.replace(/\w+$/, 'ms') : typedName;
  const value = unit && typedValue ? String(millisecondsIn(typedValue + unit) ?? typedValue) : typedValue;
  const row = [...configCatalog(id).topic.values()].find((each) => [each.name, each.brokerConfigName].includes(inMs));
  const name = level === 'topic' ? row?.name : row?.brokerConfigName;
  return name === undefined || name === typedName ? undefined : { name, value };
}
