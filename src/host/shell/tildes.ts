import { shellPath } from './shellPaths';
import type { ShellState } from './shellState';
import { literal, type Word, type WordPart } from './syntax';

/** Where a tilde stands for a folder. In a `value`, as in `PATH=~/a:~/b`, it also does after each colon. */
const tildePlaces = {
  word: /^(~[^/:]*)/,
  value: /(?<=^|:)(~[^/:]*)/,
  assignment: /(?<=^[^=]*=|:)(~[^/:]*)/,
} as const;
const afterColon = /(?<=:)(~[^/:]*)/;

/** Replaces `~`, `~user`, `~+` and `~-`. */
export function expandTildes(state: ShellState, word: Word, kind: keyof typeof tildePlaces): Word {
  return word.flatMap((part, index): WordPart[] => {
    if (part.type === 'Parameter' && kind !== 'word' && /[-+]/.test(part.operator ?? '')) {
      return [{ ...part, operands: part.operands.map((operand) => expandTildes(state, operand, 'value')) }];
    }
    if (part.type !== 'Literal' || !part.value.includes('~') || (index > 0 && kind === 'word')) return [part];
    const texts = part.value.split(index === 0 ? tildePlaces[kind] : afterColon);
    return texts.map((text, position) => {
      const goesOnInNextPart = index < word.length - 1 && texts[position + 1] === '';
      const folder = position % 2 === 1 && !goesOnInNextPart ? folderOf(state, text.slice(1)) : undefined;
      return folder === undefined ? literal(text) : { type: 'Quoted', value: shellPath(state.system, folder) };
    });
  });
}

function folderOf({ variables, system: { user } }: ShellState, name: string): string | undefined {
  if (name === '') return variables.get('HOME') ?? user.homeFolder;
  if (name === '+') return variables.get('PWD');
  if (name === '-') return variables.get('OLDPWD');
  if (name === user.name) return user.homeFolder;
  return name === 'root' ? '/root' : undefined;
}
