import type { Content } from '../../base/content';
import type { Deadline } from '../../base/deadline';

/**
 * What a command does between two waits, with everything that it has read. The history has only the results of
 * commands. With the stretches, the commands can run again, also if they ran at the same time.
 */
export interface Stretch {
  /** The command line. Only the first stretch of a command has it, and the next five fields. */
  readonly words?: readonly string[];
  /** The value of KAFKA_LAB_FROM. */
  readonly from?: string;
  /** Standard input and output were a terminal. */
  readonly terminal?: true;
  /** The tool kept its rate in real time. Without this mark, it has moved the clock, even a live one. */
  readonly paced?: true;
  readonly deadline?: Deadline;
  /** The state of the cluster's random generator. */
  readonly random?: string;
  /** In a later stretch: the index of the command's first stretch. */
  readonly of?: number;
  /** The exit code of the signal that ended the wait before this stretch, such as 130 for Ctrl-C. */
  readonly signal?: number;
  /** The stretch has ended inside its nth wait for the clock, at this cluster time, because another job worked. */
  readonly gaveWay?: readonly [nthWait: number, atMs: number];
  /** From this stretch on, the command has waited in real time. */
  readonly realTime?: true;
  /** From this stretch on, a start or stop script has left its node to join or stop later. */
  readonly unawaited?: true;
  /** What has arrived on standard input. */
  readonly input?: Content;
  /** Standard input has ended. */
  readonly end?: true;
  /** The files that the command has read, by the path as it was typed. */
  readonly files?: Readonly<Record<string, Content>>;
  /** With a live clock: the cluster time (ms) at which the stretch's transactions began. They count from 0. */
  readonly times?: readonly (readonly [transaction: number, nowMs: number])[];
}

/** How a command has spent its time. That depends on its caller, which a replay does not have. */
export const paceMarks = ['paced', 'realTime', 'unawaited'] as const;

export type PaceMark = (typeof paceMarks)[number];

/** A stretch in the cluster's file. The table there is named `step`, and the field of a link `steps`. */
export interface StoredStretch extends Stretch {
  /** A stretch without a change is stored with the command's next change. The file had this many when it ran. */
  readonly after?: number;
}

/** The stored stretches never have more characters than this. */
export const maxStretchesSize = 500_000;

/**
 * The row of `meta` with the number of stored stretches and their size, such as "3 412". Undo restores it, so
 * stretches beyond that number are undone. A cluster without this row stores no stretches.
 */
export const stretchesMetaName = 'steps';
/** The value of that row in a new cluster. */
export const noStretchesYet = '0 0';
/** The value of that row after the stretches have exceeded `maxStretchesSize`. */
export const tooManyStretches = 'full';

/** The row `stretchesMetaName` after a server's start has replaced the cluster. */
export const stretchesLostInFreshStart = 'replaced';

/** Parses the row `stretchesMetaName`. Undefined if the cluster stores no stretches. */
export function stretchTotals(meta: string | undefined): { readonly count: number; readonly size: number } | undefined {
  const found = /^(\d+) (\d+)$/.exec(meta ?? '');
  return found ? { count: Number(found[1]), size: Number(found[2]) } : undefined;
}

/** The stretches in the order in which they ran. */
export function stretchesInOrder(stored: readonly StoredStretch[]): readonly Stretch[] {
  const lastPositionOf = new Map<number, number>();
  const ordered = stored
    .map(({ after, ...stretch }, id) => {
      // The stretches of one command keep their order.
      const command = stretch.of ?? id;
      const position = Math.max(after === undefined ? id : after - 0.5, lastPositionOf.get(command) ?? -1);
      lastPositionOf.set(command, position);
      return { stretch, id, position };
    })
    .sort((one, other) => one.position - other.position);
  const indexOfCommand = new Map<number, number>();
  const stretches: Stretch[] = [];
  for (const { stretch, id } of ordered) {
    const firstIndex = indexOfCommand.get(stretch.of ?? -1);
    if (stretch.words) {
      indexOfCommand.set(id, stretches.length);
      stretches.push(stretch);
    } else if (firstIndex !== undefined) stretches.push({ ...stretch, of: firstIndex });
  }
  return stretches;
}
