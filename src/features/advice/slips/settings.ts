import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigDefinition } from '../../../base/profiles/configs/configDefinition';
import type { Phrase } from '../../../base/text/phrase';
import { parseConfig } from '../../../sim/cluster/configs/configValue';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import { readTable } from '../explain/glossary/entries';
import { kafkaClassThatReads } from '../explain/glossary/readers';
import { usesZooKeeper } from '../explain/hints/hintFacts';
import type { Call } from './call';
import { certain, guessed } from './correction';
import { settingNameSlip, twinAtLevel } from './settingNames';
import { overwritingOption, settingsOf, type TypedSetting } from './settingPlaces';
import type { Situation, Slip } from './slip';
import { restartWithSettings } from './staticSettings';
import { baseUnitOf } from './units';
import {
  certainly,
  clientChoices,
  slipOfValue,
  type WrongValue,
  wrongBoolean,
  wrongChoice,
  wrongNumber,
} from './values';

const maxInt = 2 ** 31 - 1;

export function* settingSlips(call: Call, situation: Situation): Iterable<Slip> {
  const settings = settingsOf(call);
  const [first, second] = call.values('add-config');
  if (first && second) {
    const rest = call.argv.toSpliced(second.at, second.valueAt - second.at + 1);
    const argv = rest.with(first.valueAt, `${rest[first.valueAt]},${second.value}`);
    yield { text: ['This tool takes --{0} only once.', second.name], mended: certain(call.withArgv(argv)) };
  }
  for (const [at, setting] of settings.entries()) {
    const slip = formSlip(call, setting, settings[at - 1]);
    if (slip) return yield slip;
  }
  for (const setting of settings.filter((each) => !isDeleted(each, situation))) {
    const slip =
      overwrittenSlip(call, setting) ??
      settingNameSlip(call, setting, situation) ??
      (situation.hasFailed ? updateModeSlip(call, setting, situation) : undefined) ??
      valueSlip(call, setting, situation);
    if (slip) return yield slip;
  }
  const ofReader = (name: string) => settings.find((each) => each.level === 'reader' && each.name === name);
  const separator = ofReader('key.separator');
  const { subject = {} } = situation.exception ?? {};
  const lacksSeparator = 'missingInLine' in subject && subject.missingInLine === 'key separator';
  if (separator && !ofReader('parse.key') && !call.has('reader-config')) {
    const mended = guessed(call.spliced(separator.option.at, 0, `--${separator.option.name}`, 'parse.key=true'));
    yield { text: ['Without parse.key=true, the records have no key.'], effect: 'ignored', mended };
  }
  if (lacksSeparator && !separator && !call.has('reader-config'))
    yield { text: ['A line needs a tab between key and value, unless key.separator names another text.'] };
}

/** To delete a wrong name that Kafka has stored is no slip. */
function isDeleted({ option, name }: TypedSetting, { view, hasFailed, firstOffset }: Situation): boolean {
  if (option.name !== 'delete-config' || hasFailed) return false;
  const changes = view && [...view.past.records({ type: 'ConfigRecord' })];
  const wasSet = changes?.some(
    ({ record, offset }) => offset < firstOffset && record.type === 'ConfigRecord' && record.name === name,
  );
  return wasSet ?? true;
}

/** A slip in the equals signs, commas and brackets. Each tool has its own rules for them. */
function formSlip(call: Call, setting: TypedSetting, previous: TypedSetting | undefined): Slip | undefined {
  const { option, name, value, changedTo } = setting;
  if (option.name === 'delete-config') {
    if (value === undefined) return undefined;
    return { text: ['--delete-config takes only names, without values.'], mended: guessed(changedTo(name, undefined)) };
  }
  if (value === undefined && previous?.option === option) {
    const isNumber = /^\d{3}$/.test(name);
    const lists = /=([^=,[]+(?:,[^=,]+(?=,|$))+)/g;
    const mended = option.value.replace(lists, (_, list: string) =>
      isNumber ? `=${list.replaceAll(',', '')}` : `=[${list}]`,
    );
    return {
      text: isNumber
        ? ['{0} takes a whole number.', previous.name]
        : ['A comma begins the next setting, so a list needs brackets.'],
      mended: mended === option.value ? undefined : certain(call.withValue(option, mended)),
    };
  }
  const effect = call.isAccepted ? 'ignored' : undefined;
  if (value === undefined) {
    const [, before, after] = /^([\w.]+)[: ] ?(.+)$/.exec(name) ?? [];
    return {
      text: ['A setting has the form NAME=VALUE.'],
      effect,
      mended: before ? certain(changedTo(before, after)) : undefined,
    };
  }
  // These values have settings of their own in them.
  if (/^sasl\.|jaas|^SCRAM/.test(name) || value.startsWith('[')) return undefined;
  const pairs = option.value.split(/(?<!=)[,; ]+(?=(?:acks|retries|\w+\.[\w.]+)=)/);
  if (pairs.length === 1 || !value.includes('=')) return undefined;
  if (option.name === 'add-config')
    return { text: ['Only a comma separates two settings.'], mended: certain(call.withValue(option, pairs.join(','))) };
  const text: Phrase = ['Kafka reads this as one setting.'];
  if (option.name === 'producer-props' || call.tool === 'kafka-producer-perf-test')
    return { text, mended: certain(call.spliced(option.valueAt, 1, ...pairs)) };
  const mended = certain(call.replacing(option, ...pairs.flatMap((pair) => [`--${option.name}`, pair])));
  return { text: ['{0} Each setting needs its own --{1}.', text, option.name], mended };
}

function overwrittenSlip(call: Call, { name, value = '', option }: TypedSetting): Slip | undefined {
  const own = overwritingOption(call, name);
  if (own === undefined || call.value(own) === value) return undefined;
  const mended = call.has(own) ? undefined : certain(call.replacing(option, `--${own}`, value));
  return { text: ['This tool takes {0} only from --{1}.', name, own], effect: 'ignored', mended };
}

function updateModeSlip(call: Call, setting: TypedSetting, { packageFolder, view }: Situation): Slip | undefined {
  const { level, name } = setting;
  if (level !== 'broker') return undefined;
  const { broker, dynamicBroker } = configCatalog(call.profile.id);
  if (dynamicBroker.perBroker.has(name) && call.has('entity-default', 'broker-defaults'))
    return { text: ['{0} has no default for the cluster. Set it for each broker.', name] };
  if (!broker.has(name) || dynamicBroker.names.includes(name)) return undefined;
  const reader = kafkaClassThatReads(readTable(packageFolder, 'settings'), name)?.node;
  // With ZooKeeper, the controller is one of the brokers.
  const isForController = reader === 'controller' && !usesZooKeeper(call.profile.id);
  const text: Phrase = isForController
    ? ['The controller reads {0} only from its properties file, so a change needs a restart of the controllers.', name]
    : ['A broker reads {0} only from server.properties, so a change needs a restart.', name];
  const twin = twinAtLevel(setting, call.profile);
  if (twin) return { text: ['{0} Use {1}.', text, twin.name], mended: twin.mended };
  if (isForController && view?.nodes().some(({ role }) => role === 'controller')) {
    const init = suggestedCommand(['kafka-lab', 'init', '--broker-config', `${name}=${setting.value ?? ''}`]);
    return { text: ['{0} Here, only a new cluster in another folder can have it: {1}', text, init] };
  }
  const restart = restartWithSettings(call, view);
  return restart ? { text: ['{0} {1}', text, restart] } : { text, otherWay: ['kafka-lab', 'explain', name] };
}

function valueSlip(call: Call, setting: TypedSetting, { hasFailed }: Situation): Slip | undefined {
  const { level, name, value, changedTo } = setting;
  if (value === undefined) return undefined;
  // The console tools take every other word for false.
  const isSwitch = (level === 'reader' || level === 'formatter') && /^(?:print|parse|ignore)\./.test(name);
  const wrong = isSwitch ? wrongBoolean(name, value.trim()) : hasFailed && refusedValue(call, setting, value.trim());
  if (!wrong) return undefined;
  return { ...slipOfValue(wrong, (meant) => changedTo(name, meant)), effect: isSwitch ? 'ignored' : undefined };
}

function refusedValue({ profile }: Call, { level, name, option }: TypedSetting, value: string): WrongValue | undefined {
  if (level === 'topic' || level === 'broker') {
    const catalog = configCatalog(profile.id);
    const definition = catalog[level].get(name) ?? catalog.dynamicOnlyBroker.get(name);
    const bare = value.replace(/^\[(.*)\]$/, '$1');
    if (option.name === 'config' && bare !== value)
      return { text: ['Only kafka-configs needs brackets around a list.'], meant: certainly(bare) };
    const wrong = definition && !parseConfig(definition, bare).ok ? wrongForCatalog(definition, bare) : undefined;
    return wrong?.meant && bare !== value
      ? { ...wrong, meant: { ...wrong.meant, value: `[${wrong.meant.value}]` } }
      : wrong;
  }
  const choices = clientChoices.get(name);
  if (choices) return value.startsWith('by_duration:') ? undefined : wrongChoice(name, value, choices);
  if (name.startsWith('enable.')) return wrongBoolean(name, value);
  return baseUnitOf(name) ? wrongNumber(name, value) : undefined;
}

function wrongForCatalog({ name, type, validator }: ConfigDefinition, value: string): WrongValue | undefined {
  if (type === 'BOOLEAN') return wrongBoolean(name, value);
  if (validator && 'values' in validator && validator.values.length > 0) {
    const items = type === 'LIST' ? value.split(',').map((item) => item.trim()) : [value];
    const at = items.findIndex((item) => !validator.values.includes(item));
    const wrong = at < 0 ? undefined : wrongChoice(name, items[at]!, validator.values);
    return (
      wrong && {
        ...wrong,
        meant: wrong.meant && { ...wrong.meant, value: items.with(at, wrong.meant.value).join(',') },
      }
    );
  }
  const wrong = ['INT', 'SHORT', 'LONG'].includes(type) ? wrongNumber(name, value) : undefined;
  if (type === 'INT' && Number(value) > maxInt) return { text: ['{0} can be at most {1}.', name, maxInt] };
  if (wrong || validator?.kind !== 'range' || !(Number(value) < validator.min!)) return wrong;
  return { text: ['{0} must be at least {1} in this release.', name, validator.min!] };
}
