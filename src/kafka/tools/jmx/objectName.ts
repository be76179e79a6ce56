import { compileJavaPattern } from '../../../base/jvm/pattern';
import { err, ok, type Result } from '../../../base/result';
import type { JmxName } from '../../../sim/metrics/metric';

/** A parsed object name or query (javax.management.ObjectName). */
export interface ObjectQuery {
  readonly text: string;
  readonly isPattern: boolean;
  readonly matches: (name: JmxName) => boolean;
}

/** Parses a name like `new ObjectName(text)`. The error is the message of a MalformedObjectNameException. */
export function parseObjectName(text: string): Result<ObjectQuery, string> {
  const colon = text.indexOf(':');
  if (colon < 0 && text.includes('=')) return err('Domain part must be specified');
  const domain = colon < 0 ? text : text.slice(0, colon);
  const properties = colon < 0 ? '' : text.slice(colon + 1);
  if (properties === '') return err('Key properties cannot be empty');
  const keyPatterns = new Map<string, string>();
  let allowsMoreKeys = false;
  const pieces = properties.split(',');
  for (const [index, property] of pieces.entries()) {
    if (property === '*') {
      if (allowsMoreKeys) return err("Cannot have several '*' characters in pattern property list");
      allowsMoreKeys = true;
      continue;
    }
    if (property.startsWith('*')) return err("Invalid character found after '*': end of name or ',' expected");
    if (property === '') {
      const isLast = index > 0 && index === pieces.length - 1;
      return err(isLast ? 'Invalid ending comma' : "Invalid character ',' in key part of property");
    }
    const equalsIndex = property.indexOf('=');
    const key = equalsIndex < 0 ? property : property.slice(0, equalsIndex);
    const badKeyChar = /[*?,:\n]/.exec(key);
    if (badKeyChar) return err(`Invalid character '${badKeyChar[0]}' in key part of property`);
    if (equalsIndex < 0) return err('Unterminated key property part');
    if (key === '') return err('Invalid key (empty)');
    const value = property.slice(equalsIndex + 1);
    const badValueChar = value.startsWith('"') ? null : /[=:"\n]/.exec(value);
    if (badValueChar) return err(`Invalid character '${badValueChar[0]}' in value part of property`);
    if (keyPatterns.has(key)) return err(`key \`${key}' already defined`);
    keyPatterns.set(key, value);
  }
  const matchesDomain = wildcardMatcher(domain);
  const valueMatchers = [...keyPatterns].map(([key, value]) => [key, wildcardMatcher(value)] as const);
  return ok({
    text,
    isPattern: allowsMoreKeys || /[*?]/.test(domain) || [...keyPatterns.values()].some((value) => /[*?]/.test(value)),
    matches: ({ domain: nameDomain, keys }) => {
      const properties = new Map(keys);
      const hasAll = valueMatchers.every(
        ([key, matchesValue]) => properties.has(key) && matchesValue(properties.get(key)!),
      );
      return matchesDomain(nameDomain) && hasAll && (allowsMoreKeys || properties.size === keyPatterns.size);
    },
  });
}

function wildcardMatcher(pattern: string): (text: string) => boolean {
  if (!/[*?]/.test(pattern)) return (text) => text === pattern;
  const source = pattern
    .replaceAll(/[\\^$.|+()[\]{}]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  // JavaScript's own engine needs exponential time for many wildcards.
  const compiled = compileJavaPattern(`(?s)${source}`);
  return compiled.ok ? compiled.value.matches : () => false;
}
