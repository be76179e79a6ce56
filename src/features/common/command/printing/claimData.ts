import { english, type Phrase } from '../../../../base/text/phrase';

const phraseFields = ['text', 'about'];
const phraseListFields = ['sentences', 'because', 'lastsBecause', 'notes', 'obstacles', 'unreachable', 'linkWarnings'];

/** Claims for `--format json`: the phrases in the fields above become English sentences, at any depth. */
export function inEnglish<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(inEnglish) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => {
    if (phraseListFields.includes(name)) return [name, (field as readonly Phrase[]).map(english)];
    return [name, phraseFields.includes(name) ? english(field) : inEnglish(field)];
  });
  return Object.fromEntries(fields);
}
