import type { ProcessState } from './cluster';

/** A node's process started, ended, froze or resumed at `sinceMs`. Kafka has no such record. */
export interface NodeProcessRecord {
  readonly type: 'NodeProcessRecord';
  readonly id: number;
  readonly process: ProcessState;
  readonly sinceMs: number;
  /** The process ended itself because its disks failed. For the cluster this is the same as 'killed'. */
  readonly hasExitedWithError?: true;
}
