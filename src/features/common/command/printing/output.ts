import { keptWhole } from '../../../../base/text/fitLine';
import type { Phrase } from '../../../../base/text/phrase';
import type { CliContext } from '../context';
import { localized } from '../language';

export interface FormatOption {
  readonly format: 'text' | 'json';
}

/** Prints a phrase in the user's language. On a narrow terminal, the line is wrapped between words. */
export function printWrapped(context: CliContext, phrase: Phrase): void {
  context.out(localized(context, phrase));
}

/** Prints a line of code or data, which is never wrapped. */
export function printCode(context: CliContext, line: string): void {
  context.out(keptWhole(line));
}
