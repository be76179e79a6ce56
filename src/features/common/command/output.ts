import { wrapLine } from '../../../base/text/columns';
import type { Phrase } from '../../../base/text/phrase';
import type { CliContext } from './context';
import { localized } from './language';

export interface FormatOption {
  readonly format: 'text' | 'json';
}

/** Prints a phrase in the user's language. On a narrow terminal, the line is wrapped between words. */
export function printWrapped(context: CliContext, phrase: Phrase): void {
  const columns = context.columns ?? Number.POSITIVE_INFINITY;
  for (const line of wrapLine(localized(context, phrase), columns)) context.out(line);
}
