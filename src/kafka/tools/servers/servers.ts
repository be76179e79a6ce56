import type { JavaException } from '../../../base/jvm/exception';
import type { Result } from '../../../base/result';

/** A call of kafka-server-start. */
export interface KafkaStart {
  /** The path as typed. */
  readonly file: string;
  /** The file's settings with the overrides, or the exception that occurred while they were read. */
  readonly settings: Result<ReadonlyMap<string, string>, JavaException>;
  readonly isDaemon: boolean;
}

/** The texts of the ZooKeeper release that comes with a Kafka release. */
export interface ZooKeeperTexts {
  readonly standaloneWarning: string;
  readonly logsExitCode: boolean;
}

/** A call of zookeeper-server-start. */
export interface ZooKeeperStart {
  readonly file: string;
  /** Undefined if the file cannot be read. */
  readonly settings: ReadonlyMap<string, string> | undefined;
  readonly isDaemon: boolean;
  readonly texts: ZooKeeperTexts;
}

/** The processes on the simulated computer, for Kafka's start and stop scripts. A returned number is an exit code. */
export interface Servers {
  /** Runs `format`, after the simulated disks have lost the directories that the user has removed. */
  formatDirs(paths: readonly string[], format: () => void): void;
  startKafka(start: KafkaStart): Promise<number>;
  /**
   * Sends the signal in the variable SIGNAL to the nodes whose properties are selected.
   * @returns undefined if no node has a process
   */
  stopKafka(isSelected: (properties: Readonly<Record<string, string>>) => boolean): Promise<number | undefined>;
  startZooKeeper(start: ZooKeeperStart): Promise<number>;
  /** @returns undefined if ZooKeeper does not run */
  stopZooKeeper(): number | undefined;
}
