// The public types of the package. The build publishes this file, and replaces its only import with the list of ids.
import type { ProfileId } from '../../../base/profiles/profile';

/** Kafka's version and mode. */
export type Profile = ProfileId;

/** The language of kafka-lab's own output. Kafka's tools always print English. */
export type Language = 'en' | 'ko';

/** The options of `kafka-lab init`, and the defaults for `run` and `shell`. */
export interface ClusterOptions {
  /** Kafka's version and mode, such as '2.8-zk' or '4.3-kraft'. */
  readonly profile?: Profile;
  /** Fixes the random choices, such as ids and the placement of replicas. Default: 7, unless the clock is live. */
  readonly seed?: number | bigint;
  /** The number of brokers. Default: 3. */
  readonly brokers?: number;
  /** The id of the first broker, such as 0 or 1001. Default: 1. */
  readonly firstId?: number;
  /** The cluster has no node. Start each one with `kafka-server-start -daemon`. */
  readonly empty?: boolean;
  /** The number of KRaft controllers. Default: 3. */
  readonly controllers?: number;
  /** KRaft: every broker is also a controller. */
  readonly combined?: boolean;
  /** KRaft: voters can be added and removed. */
  readonly dynamicQuorum?: boolean;
  /**
   * A live clock follows the wall clock. 'manual' and 'script' both select the simulated clock, which is the default.
   * It moves only when something waits, so each run gives the same output.
   */
  readonly clock?: 'live' | 'manual' | 'script';
  /** The time zone of the output, such as 'Asia/Seoul'. Default: UTC, or your own with a live clock. */
  readonly timeZone?: string;
  /** Further names for this computer, as in /etc/hosts. The simulated tools and brokers resolve them. */
  readonly hostName?: string | readonly string[];
  /** Lines for the server.properties of every broker. In a value, {id} is the broker's id and {port} its port. */
  readonly brokerConfig?: Readonly<Record<string, string | number | boolean>>;
  /** The path of a Docker Compose file. Its containers are simulated, and `run` accepts `docker` commands for them. */
  readonly compose?: string;
  /** Loads a file that `kafka-lab export` wrote. */
  readonly from?: string;
  /** Copies a real cluster: HOST:PORT of a broker, or files with the output of `kafka-topics --describe` and others. */
  readonly like?: string | readonly string[];
  /** With `like`: a client.properties for TLS and SASL. */
  readonly commandConfig?: string;
  /** With `like`: replaces the names of topics and groups. */
  readonly anonymous?: boolean;
  /** The language of all commands on this cluster. Default: 'en', whatever the locale. */
  readonly language?: Language;
  /** `run` and `shell` throw a `CommandError` if the exit code is not 0. Default: true. */
  readonly throwOnFailure?: boolean;
  /** The `stderr` of each command ends with the report of what it has changed. Default: false. */
  readonly report?: boolean;
}

export interface RunOptions {
  /** The command's standard input. Default: empty. */
  readonly input?: string | Uint8Array;
  /** Default: the language of the cluster. */
  readonly language?: Language;
  /** `run` throws a `CommandError` if the exit code is not 0. Default: the option of the cluster. */
  readonly throwOnFailure?: boolean;
}

export interface ShellOptions extends RunOptions {
  /** The script's `$1` and the following. */
  readonly args?: readonly (string | number)[];
  /** Variables for the script. It gets none of the computer's. */
  readonly env?: Readonly<Record<string, string | number | undefined>>;
  /** The real time after which the script is stopped and the promise is rejected. Default: 30000. */
  readonly timeoutMs?: number;
}

export interface RunResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

/** What `run` and `shell` throw after a failure. */
export interface CommandError extends Error, RunResult {
  readonly name: 'CommandError';
  readonly command: string;
}

export interface ServeOptions {
  /** The clock's mode from now on. Default: 'live', because a real client needs its timeouts to expire. */
  readonly clock?: 'live' | 'manual' | 'script';
}

/** The method for `await using`. It is left out if the user's TypeScript settings have no `Symbol.asyncDispose`. */
type Disposal = SymbolConstructor extends { readonly asyncDispose: infer Key }
  ? Record<Key & symbol, () => Promise<void>>
  : object;

/** A simulated cluster in a temporary folder. Its methods run one after the other, in the order of their calls. */
export interface Cluster extends Disposal {
  /**
   * Runs kafka-lab or one of Kafka's tools. A command that fails throws a `CommandError`, unless `throwOnFailure` is
   * false. The promise is always rejected if the command cannot start, for example because the line has a pipe.
   * @param command a line with quotes as in a shell, or its words
   */
  run(command: string | readonly (string | number)[], options?: RunOptions): Promise<RunResult>;
  /**
   * Runs a script in kafka-lab's own shell, which has the language of bash, and programs such as grep, awk and jq. The
   * script sees none of the computer's files. Its own files stay until `close`. `sleep` moves the cluster's clock.
   * @param script the text of the script, or the bytes of its file
   */
  shell(script: string | Uint8Array, options?: ShellOptions): Promise<RunResult>;
  /**
   * Variables with which a program finds kafka-lab and Kafka's tools on its PATH, and they use this cluster. Pass
   * `{ ...process.env, ...cluster.env }` to the program. Reading it after `close` throws.
   */
  readonly env: Readonly<Record<string, string>>;
  /** Opens the brokers' ports for real Kafka clients. Returns each broker's address, such as 'localhost:14092'. */
  serve(options?: ServeOptions): Promise<string[]>;
  /** Closes the ports and deletes the cluster. `await using` calls it at the end of the block. */
  close(): Promise<void>;
}
