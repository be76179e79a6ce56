import { mapOf, textOf, type YamlValue } from './yamlValues';

/** These may be a list of NAME or NAME=VALUE, or a map. */
const listOrMapKeys = [
  'environment',
  'labels',
  'depends_on',
  'networks',
  'extra_hosts',
  'sysctls',
  'annotations',
  'args',
];
const replacedKeys = ['command', 'entrypoint', 'test'];

/** A list of NAME=VALUE as a map. A map stays as it is. */
export function entriesOf(value: YamlValue | undefined, key: string): ReadonlyMap<string, YamlValue> {
  if (!value?.list) return mapOf(value, key);
  return new Map(
    value.list.map((item) => {
      const [, name, text] = /^([^=]*)(?:=(.*))?$/s.exec(textOf(item, 'NAME=VALUE') ?? '')!;
      return [name!, { line: item.line, ...(text !== undefined && { text }) }];
    }),
  );
}

/** The items of a list. A single value counts as a list with one item. */
export function itemsOf(value: YamlValue | undefined): readonly YamlValue[] {
  return value?.list ?? (value?.text ? [value] : []);
}

/** Merges a value of an override file, or of a service with `extends`, into its base, as Docker Compose does. */
export function merged(base: YamlValue | undefined, own: YamlValue, key = ''): YamlValue {
  if (!base || own.tag === '!override' || (replacedKeys.includes(key) && !own.map)) return own;
  const { line } = base;
  if (key === 'env_file') return { line, list: [...itemsOf(base), ...itemsOf(own)] };
  const isCollection = ({ list, map }: YamlValue) => Boolean(list ?? map);
  if (!isCollection(base) || own.text !== undefined) return own;
  if (!isCollection(own)) return base;
  if (listOrMapKeys.includes(key) || (base.map && own.map)) {
    const map = new Map(entriesOf(base, key));
    for (const [name, value] of entriesOf(own, key)) {
      if (value.tag === '!reset') map.delete(name);
      else map.set(name, merged(map.get(name), value, name));
    }
    return { line, map };
  }
  if (!base.list || !own.list) return own;
  // A later mount replaces an earlier one with the same target.
  const identity = (item: YamlValue) =>
    (key === 'volumes'
      ? (item.map?.get('target')?.text ?? /:(\/[^:]*)[^/]*$/.exec(item.text ?? '')?.[1])
      : item.text) ?? item;
  return { line, list: [...new Map([...base.list, ...own.list].map((item) => [identity(item), item])).values()] };
}

/** A value with other numbers for its lines. */
export function withLines(value: YamlValue, lineOf: (line: number) => number): YamlValue {
  const { list, map } = value;
  return {
    ...value,
    line: lineOf(value.line),
    ...(list && { list: list.map((each) => withLines(each, lineOf)) }),
    ...(map && { map: new Map([...map].map(([key, each]) => [key, withLines(each, lineOf)])) }),
  };
}
