import type { PartitionAnswer } from '../../../src/features/advice/explain/partition/partition';
import type { Fates, Probe, Status } from './probe';
import type { Verdicts } from './verdicts';
import type { Walk } from './walks';

/** What a judge gets: a cluster after a walk, and what kafka-lab says about it. */
export interface Hearing extends Pick<Verdicts, 'expect' | 'skip' | 'watch'> {
  readonly walk: Walk;
  /** The records of the judged partition, and the cluster's time, after each line of the walk. */
  readonly afterLines: readonly { readonly fates: Fates; readonly nowMs: number }[];
  /** All judges share this cluster, so they act only on copies. */
  readonly cluster: Probe;
  readonly status: Status;
}

export interface PartitionHearing extends Hearing {
  /** The answer of `explain` about the judged partition. */
  readonly answer: PartitionAnswer;
}

export async function runRepair({ expect }: Hearing, copy: Probe, commands: readonly (readonly string[])[]) {
  for (const words of commands) {
    const { exitCode, err } = await copy.run(words.map((word) => word.replaceAll(' ', '␠')).join(' '));
    expect('a command of a repair succeeds', exitCode === 0, [words.join(' '), err]);
  }
}
