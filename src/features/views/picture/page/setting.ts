import type { ActionHandler } from './menu';
import type { Shown } from './story';

/** What most parts of the picture need to draw themselves. */
export interface Setting {
  readonly shown: Shown;
  readonly onAction: ActionHandler;
  /** The clock of the shown cluster follows the wall clock. */
  readonly isClockRunning: boolean;
  /** A lab asks a question, so no label may predict or judge what happens. */
  readonly isQuestionOpen: boolean;
  /** The open question may ask what a leader does after it was cut off. */
  readonly hidesStaleLeaders: boolean;
  /** Says when a slow follower leaves the ISR. */
  readonly showsCountdown: boolean;
  /** What an open partition offers. Only the site can play an accident. */
  readonly partitionActions: readonly ('tolerance' | 'accident')[];
  /** The `LabSubject` of the current lab. */
  readonly subject: string | undefined;
}
