import { configCatalog } from '../../../src/base/profiles/configs/configCatalog';
import type { ProfileId } from '../../../src/base/profiles/profile';

const repeatable = /config$|property$|^--entity-/;

/** Whether each option in a tool's help takes a value. */
export function optionsIn(help: string): Map<string, boolean> {
  const found = [...help.matchAll(/(?:^ {0,2}|, |\[)(--[a-z][\w.-]*)( [<[{A-Z])?/gm)];
  return new Map(found.map(([, name]) => [name, found.some(([, other, value]) => other === name && value)]));
}

/**
 * Recordings also have slips that Kafka accepts, such as an ignored word or an unknown setting. A well-formed command
 * has only full options with one value each, and settings of the right level.
 */
export function isWellFormed(words: readonly string[], options: Map<string, boolean>, profile: ProfileId): boolean {
  const { topic, broker, dynamicOnlyBroker } = configCatalog(profile);
  const tables = words.some((word) => /^(?:--topic|topics)$/.test(word)) ? [topic] : [broker, dynamicOnlyBroker];
  for (let index = 1; index < words.length; index++) {
    const option = words[index];
    if (!options.has(option) || (words.indexOf(option) < index && !repeatable.test(option))) return false;
    if (!options.get(option)) continue;
    const value = words[++index] ?? '';
    if (!/^(?!--)[!-~]+$/.test(value) || (option === '--bootstrap-server' && value.endsWith(','))) return false;
    if (option.endsWith('property') && !isUsualProperty(option, value)) return false;
    if (!/^--(?:add-|delete-)?config$/.test(option)) continue;
    const names = value.replace(/=(?:\[.*?\]|[^,]*)/g, '').split(',');
    if (!names.every((name) => tables.some((table) => table.has(name)))) return false;
  }
  return true;
}

function isUsualProperty(option: string, setting: string): boolean {
  return /^--(?:formatter-|reader-)?property$/.test(option)
    ? /^(?:print\.(?:key|value|offset|partition|timestamp|headers)|parse\.key)=true$|^key\.separator=/.test(setting)
    : /^(?:acks|retries|enable\.idempotence|client\.id|isolation\.level|[a-z.]+\.ms)=/.test(setting);
}
