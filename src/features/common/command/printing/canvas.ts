import { loadPaint, type Paint } from '../../../../base/text/paint';
import type { Translator } from '../../../../base/text/phrase';
import type { CliContext } from '../context';
import { userTranslator } from '../language';

/** What a function needs to format text for the terminal: colours, language and width. */
export interface Canvas {
  readonly paint: Paint;
  readonly translate: Translator;
  /** Longest line, in columns; undefined for no limit. */
  readonly columns?: number | undefined;
  /** The screen is narrow, so tables leave out the least important columns and shorten the others. */
  readonly isNarrow?: boolean;
}

/** The canvas for a command's terminal, in the user's language. */
export async function terminalCanvas(context: CliContext): Promise<Canvas> {
  return { paint: await loadPaint(context.colour), translate: userTranslator(context), columns: context.columns };
}
