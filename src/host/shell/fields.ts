import { patternRegex, quotePattern } from '../../base/patterns';
import type { Context } from './context';
import { LineError } from './errors';
import { matchingPaths } from './matchingPaths';
import type { ShellState } from './shellState';
import { whileMatching } from './timeLimit';

/** A part of an expanded word. */
export interface Piece {
  /**
   * 'quoted' is used as it is. 'literal' is a pattern. 'expanded' is split, and is a pattern.
   * 'boundary' separates the elements of "$@".
   */
  readonly kind: 'quoted' | 'literal' | 'expanded' | 'boundary';
  readonly text: string;
}

/** The joined text of the pieces, without their kinds. */
export const textOf = (pieces: readonly Piece[]): string => pieces.map(({ text }) => text).join('');

const isPattern = ({ kind }: Piece): boolean => kind === 'literal' || kind === 'expanded';

/** The pieces as a pattern, in which quoted characters are not special. */
export function patternOf(pieces: readonly Piece[]): string {
  return pieces.map((piece) => (isPattern(piece) ? piece.text : quotePattern(piece.text))).join('');
}

/** Whether a text matches a pattern of `case` or `[[ ... ]]`. */
export function matchesPattern({ options }: ShellState, pieces: readonly Piece[], text: string): boolean {
  const pattern = patternOf(pieces);
  return whileMatching(pattern, text, () =>
    patternRegex(pattern, { ignoresCase: options.has('nocasematch') }).test(text),
  );
}

/** The sources of regular expressions for IFS: its white space, and one whole separator between two fields. */
export function separatorsOf({ variables }: ShellState): { readonly blank: string; readonly separator: string } {
  const characters = variables.get('IFS') ?? ' \t\n';
  const blank = `[${characters.replace(/[^ \t\n]/g, '')}]`;
  const other = `[${characters.replace(/[ \t\n]/g, '').replace(/[\\\]^-]/g, '\\$&')}]`;
  return { blank, separator: `${blank}*${other}${blank}*|${blank}+` };
}

/** The arguments that the pieces of one word give, after splitting them and matching file names. */
export function fieldsOf(context: Context, pieces: readonly Piece[], matchesOnDisks: boolean): string[] {
  const { state } = context;
  return split(state, pieces).flatMap((field) => {
    const mayMatch =
      field.some((piece) => isPattern(piece) && /[*?[(]/.test(piece.text)) && !state.options.has('noglob');
    const paths = mayMatch ? matchingPaths(context, patternOf(field), matchesOnDisks) : undefined;
    if (paths?.length === 0 && state.options.has('failglob')) throw new LineError(`no match: ${textOf(field)}`);
    return paths && (paths.length > 0 || state.options.has('nullglob')) ? paths : [textOf(field)];
  });
}

function split(state: ShellState, pieces: readonly Piece[]): Piece[][] {
  const fields: Piece[][] = [];
  let field: Piece[] = [];
  const endField = (mayBeEmpty: boolean) => {
    if (field.length > 0 || mayBeEmpty) fields.push(field);
    field = [];
  };
  for (const piece of pieces) {
    if (piece.kind === 'boundary') endField(/^[^ \t\n]/.test(state.variables.get('IFS') ?? ''));
    else if (piece.kind !== 'expanded') field.push(piece);
    else {
      for (const [index, text] of piece.text.split(new RegExp(`(${separatorsOf(state).separator})`, 'u')).entries()) {
        const isSeparator = index % 2 === 1;
        if (isSeparator) endField(/[^ \t\n]/.test(text));
        else if (text !== '') field.push({ kind: 'expanded', text });
      }
    }
  }
  endField(false);
  return fields;
}
