import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Profile } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import { nearestSpelling } from '../../../base/text/nearestWord';
import type { Phrase } from '../../../base/text/phrase';
import { formatterPropertyNames } from '../../../kafka/tools/console-consumer/formatter';
import { readerPropertyNames } from '../../../kafka/tools/console-producer/lineReader';
import { versions } from '../../../kafka/tools/console-producer/versions';
import { readTable } from '../explain/glossary/entries';
import { clientSettings } from '../explain/glossary/readers';
import type { Call } from './call';
import { type Correction, certain, guessed, withKnownName } from './correction';
import { jobOfSetting } from './jobs';
import { type Level, optionOfLevel, type TypedSetting } from './settingPlaces';
import { type Situation, type Slip, withGuess, withSimilar } from './slip';
import { amountIn, baseUnitOf, unitNamed } from './units';
import { numberRule } from './values';

const owners = {
  topic: 'a topic',
  producer: 'a producer',
  consumer: 'a consumer',
  broker: 'a broker',
  reader: "the console producer's reader",
  formatter: "the console consumer's formatter",
  'other-entity': 'a user, a client id or a group',
} as const satisfies Record<Level, string>;

const ofBothClients = `auto.include.jmx.reporter bootstrap.resolve.timeout.ms bootstrap.servers client.dns.lookup
  config.providers connections.max.idle.ms enable.metrics.push interceptor.classes metadata.cluster.check.enable
  metadata.recovery.rebootstrap.trigger.ms metadata.recovery.strategy metric.reporters metrics.num.samples
  metrics.recording.level metrics.sample.window.ms receive.buffer.bytes security.protocol security.providers
  send.buffer.bytes socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms`;

/** The clients' settings, of any release, that the table of `explain` lacks. A test compares them with Kafka's. */
const otherClientSettings = {
  producer: `${ofBothClients} buffer.memory.allocation.strategy client.rack compression.gzip.level compression.lz4.level
    compression.type compression.zstd.level internal.auto.downgrade.txn.commit key.serializer partitioner.rack.aware
    transaction.two.phase.commit.enable value.serializer`,
  consumer: `${ofBothClients} check.crcs fetch.max.bytes internal.leave.group.on.close
    internal.throw.on.fetch.stable.offset.unsupported key.deserializer share.acknowledgement.mode share.acquire.mode
    value.deserializer`,
} as const;

/** A client may have any setting with such a name. */
const securityName = /^(?:ssl|sasl)\./;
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
    return [...own, ...otherClientSettings[level].split(/\s+/)];
  }
  const { topic, broker, dynamicOnlyBroker, group, clientMetrics, quotas } = configCatalog(id);
  const others = [group, clientMetrics, ...Object.values(quotas)];
  const tables = { topic: [topic], broker: [broker, dynamicOnlyBroker], 'other-entity': others }[level];
  return tables.flatMap((table) => [...(table?.keys() ?? [])]);
}

/** The slip in a name that its level does not have. */
export function settingNameSlip(call: Call, setting: TypedSetting, situation: Situation): Slip | undefined {
  const { level, name, value, option } = setting;
  const namesOf = (each: Level, profile = call.profile) => settingNames(each, profile, situation.packageFolder);
  const isClient = level === 'producer' || level === 'consumer';
  if (prefixedName.test(name) || (isClient && securityName.test(name))) return undefined;
  const known = namesOf(level);
  if (known.includes(name)) return undefined;
  if (level === 'other-entity') {
    // Each logger and each mechanism of SCRAM is a name here too.
    const nearest = situation.hasFailed && !name.startsWith('SCRAM') ? nearestSpelling(name, known) : undefined;
    return nearest ? nearNameSlip(['{0} is no setting of {1}.', name, [owners[level]]], setting, nearest) : undefined;
  }
  const effect = level === 'topic' ? undefined : 'ignored';
  const job = level === 'topic' ? jobOfSetting(call, name, value, option) : undefined;
  if (job) return job;

  const levels = (Object.keys(owners) as Level[]).filter((each) => namesOf(each).includes(name));
  const owner = levels.find((each) => optionOfLevel(call, each)) ?? levels[0];
  let fact: Phrase = ['{0} is no setting of {1}.', name, [owners[level]]];
  if (owner) fact = ['{0} is a setting of {1}, not of {2}.', name, [owners[owner]], [owners[level]]];
  if (effect) fact = ['{0} It has no effect here.', fact];

  const twin = twinAtLevel(setting, call.profile);
  if (twin) return { text: ['{0} Use {1}.', fact, twin.name], effect, mended: twin.mended };
  const rightOption = owner && optionOfLevel(call, owner);
  if (rightOption) {
    const mended = certain(call.replacing(option, `--${rightOption}`, option.value));
    return { text: ['{0} Use {1}.', fact, `--${rightOption}`], effect, mended };
  }
  if (owner) return { text: fact, effect };
  if (Object.values(profiles).some((profile) => namesOf(level, profile).includes(name)))
    return { text: ['Kafka {0} has no setting {1}.', call.profile.kafkaVersion, name], effect };
  const nearest =
    nearestSpelling(name, known, isClient ? maxClientDifference : undefined) ?? onlyLongerName(name, known);
  if (nearest === undefined) return isClient ? undefined : { text: fact, effect };
  return { ...nearNameSlip(fact, setting, nearest), effect };
}

/** A setting with the opposite meaning is worth knowing, but the note neither guesses nor offers it. */
function nearNameSlip(fact: Phrase, { name, value, changedTo }: TypedSetting, nearest: string): Slip {
  const mended = withKnownName(name, nearest, changedTo(nearest, value));
  if (mended) return { text: withGuess(fact, nearest), mended };
  const text = withSimilar(fact, nearest);
  return { text: baseUnitOf(nearest) ? ['{0} {1}', text, numberRule(nearest)] : text };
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

/** The same setting as a topic or a running broker takes it: under the name of its level, and in Kafka's unit. */
export function twinAtLevel(
  { level, name: typedName, value, changedTo }: TypedSetting,
  { id }: Profile,
): { readonly name: string; readonly mended: Correction | undefined } | undefined {
  if (level !== 'topic' && level !== 'broker') return undefined;
  // A single letter may also be a part of "ms".
  const [, stem, unitWord = ''] = /^(.+)\.(\w{2,})$/.exec(typedName) ?? [];
  const unit = unitNamed(unitWord);
  const inBaseUnit = unit ? `${stem}.${unit.base}` : typedName;
  const rows = [...configCatalog(id).topic.values()];
  const row = rows.find((each) => [each.name, each.brokerConfigName].includes(inBaseUnit));
  const name = level === 'topic' ? row?.name : row?.brokerConfigName;
  if (name === undefined || name === typedName) return undefined;
  // For a broker, the name of a topic's setting may mean that the learner has chosen the wrong entity.
  const correction = level === 'broker' && name !== inBaseUnit ? guessed : certain;
  if (!unit || unit.factor === 1 || value === undefined || value === '-1')
    return { name, mended: correction(changedTo(name, value)) };
  const amount = amountIn(unit.base, value + unitWord);
  return { name, mended: amount === undefined ? undefined : correction(changedTo(name, String(amount))) };
}
