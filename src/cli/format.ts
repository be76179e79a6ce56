import { Option } from 'commander';
import { wrapLine } from '../text/columns';
import type { CliContext } from './context';

export interface FormatOption {
  readonly format: 'text' | 'json';
}

/** The option `--format` of every command that reads. */
export function formatOption(): Option {
  return new Option('--format <format>', 'text for people, json for scripts').choices(['text', 'json']).default('text');
}

/** Help that ends with an example. */
export function example(...lines: readonly string[]): string {
  return `\n${lines.length > 1 ? 'Examples' : 'Example'}:\n${lines.map((line) => `  ${line}`).join('\n')}`;
}

/** Prints a sentence. On a narrow terminal, it is wrapped between words. */
export function say(context: CliContext, sentence: string): void {
  for (const line of wrapLine(sentence, context.columns ?? Number.POSITIVE_INFINITY)) context.out(line);
}
