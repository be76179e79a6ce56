import { jsonValueOf } from '../../../../base/schemas';
import type { Phrase } from '../../../../base/text/phrase';
import { simpleCommandsOf } from '../../../../base/text/typedWords';
import type { Exercise } from '../format/exercise';

const settingName = /(?<![\w.-])(?:[a-z]+(?:\.[a-z]+)+|acks)(?==)/g;

/** The hint for an exercise whose author wrote none: the names of its settings, and its JSON without the values. */
export function hardPartOf({ solution, shows = '', answer = [] }: Exercise): readonly Phrase[] {
  const text = [...solution, shows].join('\n');
  const deleted = [...text.matchAll(/--delete-config[ ='"]+([\w.,]+)/g)].flatMap(([, names]) => names!.split(','));
  const settings = [...new Set([...(text.match(settingName) ?? []), ...deleted])]
    .filter((name) => !answer.join().includes(name))
    .map((name) => `\`${name}\``);
  const shapes = solution.flatMap((command) => {
    const candidates = [...simpleCommandsOf(command).flat(), ...(/\{.*\}/s.exec(command) ?? [])];
    const values = candidates.filter((word) => word.startsWith('{')).map((word) => jsonValueOf(word));
    return values.filter((value) => value !== undefined).map((value) => shapeOfJson(value));
  });
  return [
    ...(settings.length > 0 ? [['Look at {0}.', settings.join(', ')] as const] : []),
    ...[...new Set(shapes)].map((shape): Phrase => ['The JSON has this shape: {0}', `\`${shape}\``]),
  ];
}

function shapeOfJson(value: unknown): string {
  if (Array.isArray(value)) return `[${shapeOfJson(value[0])}]`;
  if (typeof value !== 'object' || value === null) return typeof value === 'string' ? '"..."' : '...';
  const fields = Object.entries(value).map(([key, each]) => `"${key}":${key === 'version' ? each : shapeOfJson(each)}`);
  return `{${fields.join()}}`;
}
