import type { JavaException } from '../../base/jvm/exception';
import type { Reading } from './reading';

/** A line that a tool prints, without its line end. */
export interface OutputLine {
  readonly stream: 'stdout' | 'stderr';
  readonly text: string;
  /** The tool prints this line without a line end, with `printf`. */
  readonly unterminated?: true;
}

/**
 * The result of reading a tool's arguments. In every case `lines` are printed first, in order.
 *
 * - ok: the command runs.
 * - usage: the tool ends with a usage text, a version, or a one-line error message.
 * - error: the real tool throws, and each tool shows exceptions in its own way. `thrownIn` is 'options' if the
 *   exception comes from reading and checking the arguments. It is 'command' if the real tool reads the bad value
 *   only later, during its work. Tools catch these two in different places.
 */
export type ParseOutcome<O> = { readonly reading?: Reading } & (
  | { readonly kind: 'ok'; readonly lines: readonly OutputLine[]; readonly options: O }
  | {
      readonly kind: 'usage';
      readonly lines: readonly OutputLine[];
      readonly exitCode: number;
      /** The message among the lines. Undefined for the help and the version. */
      readonly refusal?: string | undefined;
      readonly client?: CreatedClient | undefined;
    }
  | ParseError
);

/** The exception with which the real tool ends. */
export interface ParseError extends JavaException {
  readonly kind: 'error';
  readonly lines: readonly OutputLine[];
  readonly thrownIn: 'options' | 'command';
  readonly client?: CreatedClient | undefined;
}

/** The connection options of a tool that can use brokers or, since KIP-919, controllers. */
export interface BootstrapOptions {
  readonly bootstrapServer: string | undefined;
  readonly bootstrapController?: string | undefined;
  readonly commandConfig: string | undefined;
}

/** The admin client that the real tool creates before it finds a mistake in another option. */
export interface CreatedClient {
  readonly options: BootstrapOptions;
  readonly linesBefore: readonly OutputLine[];
  readonly thrownIn: ParseError['thrownIn'];
}
