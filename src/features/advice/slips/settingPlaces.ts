import { splitAddConfig } from '../../../kafka/tools/configs/options';
import type { Call, OptionWithValue, Words } from './call';

/** Who reads a setting. The console producer has a reader for its lines, and the console consumer a formatter. */
export type Level = 'topic' | 'broker' | 'producer' | 'consumer' | 'reader' | 'formatter' | 'other-entity';

/** A setting on a command line. */
export interface TypedSetting {
  readonly level: Level;
  readonly option: OptionWithValue;
  readonly name: string;
  /** Undefined without an equals sign. */
  readonly value: string | undefined;
  /** The command line with another name or value here. */
  readonly changedTo: (name: string, value: string | undefined) => Words;
}

/** The kind of entity that kafka-configs works on. */
export function entityOf(call: Call): 'topic' | 'broker' | 'other-entity' | undefined {
  const type = call.value('entity-type');
  if (type === 'topics' || call.has('topic')) return 'topic';
  if (type === 'brokers' || call.has('broker', 'broker-defaults')) return 'broker';
  return type !== undefined || call.isAccepted ? 'other-entity' : undefined;
}

/** Undefined if the option takes no settings, or passes them to a class that we do not know. */
export function levelOfOption(call: Call, name: string): Level | undefined {
  const { tool } = call;
  if (tool === 'kafka-topics') return name === 'config' || name === 'delete-config' ? 'topic' : undefined;
  if (name === 'add-config' || name === 'delete-config') return entityOf(call);
  const client = (['producer', 'consumer'] as const).find((each) => tool.includes(each));
  if (/^(?:producer|consumer|command)-prop/.test(name)) return client;
  if (!client || !name.endsWith('property') || call.has('formatter', 'line-reader')) return undefined;
  return client === 'producer' ? 'reader' : 'formatter';
}

/** The option for settings of a level. A given one comes first, because a tool refuses two names for one option. */
export function optionOfLevel(call: Call, level: Level): string | undefined {
  const names = call.options.map(({ name }) => name).filter((name) => levelOfOption(call, name) === level);
  const current = names.find((name) => /^(?:command|reader|formatter)-/.test(name));
  return names.find((name) => call.has(name)) ?? current ?? names[0];
}

/** A tool overwrites these settings with the value of an option, or with that option's default. */
const overwrittenSettings = [
  ['kafka-console-producer', 'compression.type', 'compression-codec'],
  ['kafka-consumer-perf-test', 'group.id', 'group'],
  ['kafka-consumer-perf-test', 'max.partition.fetch.bytes', 'fetch-size'],
  ['kafka-consumer-perf-test', 'receive.buffer.bytes', 'socket-buffer-size'],
] as const;

export const overwritingOption = (call: Call, setting: string): string | undefined =>
  overwrittenSettings.find(([tool, name]) => tool === call.tool && name === setting)?.[2];

export function settingsOf(call: Call): readonly TypedSetting[] {
  return call.values().flatMap((option) => {
    const level = levelOfOption(call, option.name);
    if (!level) return [];
    const pairs = option.name.endsWith('-config') ? splitAddConfig(option.value) : [option.value];
    return pairs.map((pair, at) => {
      const [, name = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(pair)!;
      const changedTo = (newName: string, newValue: string | undefined) =>
        call.withValue(option, pairs.with(at, newValue === undefined ? newName : `${newName}=${newValue}`).join(','));
      return { level, option, name: name.trim(), value, changedTo };
    });
  });
}
