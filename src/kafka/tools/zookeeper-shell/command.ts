import type { Waiting } from '../../../base/waiting';
import type { ZooKeeperClient } from '../../clients/zooKeeper';
import type { CommonsLine, CommonsOptions, OptionGroup } from '../../parsing/commonsCli';

/** The `args` of a command's line start with the command's name. */
export interface ShellCommand {
  /** The text after the command's name in usage messages, such as "[-s] path". */
  readonly usage: string;
  /** The options by letter. True means that the option has a value. */
  readonly options: CommonsOptions;
  /** Minimum number of words, including the command's name. With fewer the shell prints the usage. */
  readonly minWordsWithName: number;
  /** Options that exclude each other. */
  readonly optionGroup?: OptionGroup;
  /**
   * The command accepts one more word after the path, and prints a deprecation warning. With 'watch', the word means
   * the option -w. With 'version', as in "delete path 3", the word is ignored.
   */
  readonly deprecatedArgument?: 'watch' | 'version';
  /** The shell passes the arguments to the command without parsing or checking them. */
  readonly skipsParsing?: true;
  run(shell: Shell, line: CommonsLine): Waiting<void>;
}

/** Differences between ZooKeeper's releases. */
export interface ShellRelease {
  readonly commands: Readonly<Record<string, ShellCommand>>;
  /** `get` prints Java's exceptions. Later releases print a message instead. */
  readonly printsExceptionsInGet: boolean;
  /** `ls -s` prints a line end after the list of children. If false, that line end follows the znode's metadata. */
  readonly printsNewlineBeforeStatInLs: boolean;
  /** The message for a client without permission (NoAuth). */
  readonly noAuthMessage: string;
  /** The shell logs an exit code other than 0 (ServiceUtils.requestSystemExit). */
  readonly logsExit: boolean;
  /** The client logs a warning if a local port refuses the connection. */
  readonly logsRefusedConnections: boolean;
  /** The end of the client's warning about a failed connection. */
  readonly reconnectMessage: string;
}

/** 'data' and 'children' fire once. 'recursive' is a persistent watch that includes all znodes below the path. */
export type WatchKind = 'data' | 'children' | 'persistent' | 'recursive';

/** The functions of a running shell that its commands can use. */
export interface Shell {
  readonly release: ShellRelease;
  out(line: string): void;
  /** Like `out`, without a line end. */
  write(text: string): void;
  err(line: string): void;
  /** Like `err`, for a command that has not done its job. */
  fail(line: string): void;
  /**
   * Returns the client. Throws a ShellFailure if no server answers.
   * @param path appears in the error message
   * @param command `get` passes its name, because its error message differs (see `printsExceptionsInGet`)
   */
  clientOrThrow(path: string, command?: 'get'): Waiting<ZooKeeperClient>;
  /** Ends the ZooKeeper session. The shell keeps running. */
  close(): void;
  /** Ends the session, because the server has refused an authentication. */
  failAuthentication(): void;
  watch(path: string, kind: WatchKind): Waiting<void>;
  /** Removes watches. Returns whether there were any. */
  unwatch(path: string, kinds: readonly WatchKind[]): boolean;
  /** The paths of this session's ephemeral znodes that start with `prefix`. */
  ephemerals(prefix: string): Waiting<readonly string[]>;
}
