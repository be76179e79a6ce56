import { addNothing, type EntryParser, type Output } from './entryParser';

/** The first part excludes a time of day. */
const offsetLine = /^(?!\s*\d\d:\d\d:\d\d\s*$)\s*([\w.-]+):(\d{1,9}):(\d{0,15})\s*$/;

/** A parser for the lines of `kafka-get-offsets`. They have end offsets, unless the command asks for another time. */
export function offsetParser({ cluster: { offsets }, command }: Output): EntryParser {
  const time = command.options.get('--time') ?? 'latest';
  const isEarliest = time === '-2' || time === 'earliest';
  const isLatest = time === '-1' || time === 'latest';
  return {
    isFirstLine: (line) => offsetLine.test(line),
    read(lines) {
      const [, topic, partition, offset] = offsetLine.exec(lines.join('\n')) ?? [];
      if (offset === undefined) return undefined;
      // The tool prints an empty offset if it has found none.
      if (offset === '' || !(isEarliest || isLatest)) return addNothing;
      return () => offsets[isEarliest ? 'earliest' : 'latest'].set(`${topic}-${partition}`, Number(offset));
    },
  };
}
