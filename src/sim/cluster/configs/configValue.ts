import type { JavaException } from '../../../base/jvm/exception';
import { javaTrim } from '../../../base/jvm/javaTrim';
import {
  javaDoubleText,
  type ParsedNumber,
  parseJavaDouble,
  parseJavaInt,
  parseJavaLong,
  parseJavaShort,
} from '../../../base/jvm/numbers';
import type { ConfigDefinition, ConfigTable } from '../../../base/profiles/configs/configDefinition';
import { parseSetting } from '../../../base/profiles/settingValues';
import { err, ok, type Result } from '../../../base/result';
import { type ConfigValue, checkConfigValue } from './checkConfigValue';
import { blame, invalidValue } from './configFailure';

/** Unparsed values by name, from server.properties or dynamic configurations. */
export type ConfigTexts = ReadonlyMap<string, string>;

type ParsedConfig = Result<ConfigValue, JavaException<string>>;

/** We cannot load Java classes. So every name in one of Kafka's or Java's packages counts as an existing class. */
export function isKnownClass(name: string): boolean {
  return /^(?:org\.apache\.kafka|kafka|javax?)\.[\w.$]+$/.test(name);
}

/** `ConfigDef.parseType` without the validator. */
function parseConfigType(definition: ConfigDefinition, text: string): ParsedConfig {
  const { name, type } = definition;
  const trimmed = javaTrim(text);
  const number = (parsed: ParsedNumber<number | bigint>): ParsedConfig =>
    parsed.ok ? parsed : err(invalidValue(name, text, `Not a number of type ${type}`));
  switch (type) {
    case 'BOOLEAN':
      if (/^(?:true|false)$/i.test(trimmed)) return ok(parseSetting.boolean(text));
      return err(invalidValue(name, text, 'Expected value to be either true or false'));
    case 'INT':
      return number(parseJavaInt(trimmed));
    case 'SHORT':
      return number(parseJavaShort(trimmed));
    case 'LONG':
      return number(parseJavaLong(trimmed));
    case 'DOUBLE':
      return number(parseJavaDouble(trimmed));
    case 'LIST':
      return ok(parseSetting.list(text));
    case 'CLASS':
      return isKnownClass(trimmed) ? ok(trimmed) : err(invalidValue(name, text, `Class ${text} could not be found.`));
    case 'STRING':
    case 'PASSWORD':
      return ok(trimmed);
  }
}

/** `ConfigDef.parseValue`: parses and checks the text. If there is no text, it parses the default. */
export function parseConfig(definition: ConfigDefinition, text: string | undefined): ParsedConfig {
  const raw = text ?? definition.defaultValue;
  const parsed = raw === null ? ok(null) : parseConfigType(definition, raw);
  // The defaults are valid, so they need no check.
  if (!parsed.ok || text === undefined) return parsed;
  const normalized = definition.validator?.kind === 'distinctList' ? withoutDuplicates(parsed.value) : parsed.value;
  const error = checkConfigValue(definition, normalized);
  return error === undefined ? ok(normalized) : err(error);
}

/** Since KIP-1161 (our profile 4.3), a broker removes duplicate list items and logs a warning. */
function withoutDuplicates(parsed: ConfigValue): ConfigValue {
  return typeof parsed === 'object' && parsed !== null ? [...new Set(parsed)] : parsed;
}

/**
 * `ConfigDef.parse`: parses the configurations of the table, in its order, up to the first error. Other names are
 * ignored.
 */
export function parseConfigs(
  table: ConfigTable,
  texts: ConfigTexts,
): Result<ReadonlyMap<string, ConfigValue>, JavaException<string>> {
  const values = new Map<string, ConfigValue>();
  for (const definition of table.values()) {
    const parsed = parseConfig(definition, texts.get(definition.name));
    if (!parsed.ok) return err(blame(parsed.error, definition.name));
    values.set(definition.name, parsed.value);
  }
  return ok(values);
}

/** Formats a parsed value as text (`ConfigDef.convertToString`). */
export function configText(definition: ConfigDefinition, parsed: ConfigValue): string | null {
  if (parsed === null) return null;
  if (typeof parsed === 'object') return parsed.join(',');
  return definition.type === 'DOUBLE' ? javaDoubleText(parsed as number) : String(parsed);
}

/** Parsed values by name. A getter throws if the value has another type, which is a bug of the caller. */
export class ConfigValues {
  /** @param get returns null if the configuration has no value, or if the release does not know it */
  constructor(readonly get: (name: string) => ConfigValue) {}

  has(name: string): boolean {
    return this.get(name) !== null;
  }

  int(name: string): number {
    const value = this.get(name);
    if (typeof value !== 'number') throw new TypeError(`${name} is not an INT`);
    return value;
  }

  long(name: string): bigint {
    const value = this.get(name);
    if (typeof value !== 'bigint') throw new TypeError(`${name} is not a LONG`);
    return value;
  }

  list(name: string): readonly string[] {
    const value = this.get(name);
    if (typeof value !== 'object' || value === null) throw new TypeError(`${name} is not a LIST`);
    return value;
  }
}
