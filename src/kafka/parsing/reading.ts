import type { ArgparseParser } from './argparseParser';
import type { JoptOption } from './joptOption';

/** An option on a command line, with the indexes of its words. In `--name=value`, both are the same. */
export interface GivenOption {
  readonly name: string;
  readonly at: number;
  readonly value?: string;
  readonly valueAt?: number;
}

export type Grammar = readonly JoptOption[] | ArgparseParser;

/** What a parser has made of each word, as far as it has come. Kafka has nothing like it. The hints need it. */
export interface Reading {
  readonly argv: readonly string[];
  readonly grammar: Grammar;
  /** The parser goes on after a word that it refuses. Its result then means nothing. */
  readonly skipsMistakes?: true;
  /** The subcommand by its full name, and the index of its word. */
  command?: { readonly name: string; readonly at: number };
  /** An option with several values is here once for each. */
  readonly given: GivenOption[];
  /** The indexes of the words that belong to no option. joptsimple ignores them, and argparse4j stops at the first. */
  readonly strayAt: number[];
  /** The index of the option that the parser does not know. */
  unknownAt?: number;
  /** An option names a Java class that cannot be loaded. */
  lacksClass?: true;
  /** The name of the option that lacks its value. */
  withoutValue?: string;
  /** Two given options that exclude each other. */
  conflict?: readonly [string, string];
}
