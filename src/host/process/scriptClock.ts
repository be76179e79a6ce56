/** The hidden command of kafka-lab behind `sleep` and `date` in a real bash. */
export const scriptClockCommand = 'script-clock';

/** With these exit codes, that command leaves a call to the computer's program. */
export const realProgramCodes = { otherClock: 98, onlyThisCall: 99 } as const;

/** The commands of kafka-lab after which a script may have another cluster, or a clock with another mode. */
export const mayChangeClockMode = /^(?:init|import|open|snapshot|reset|lab|drill|exam|clock|serve|undo|redo)$/;

/** This variable lists the files of the `timeout` programs around a command, the outermost first, as PATH does. */
export const timeoutsVariable = 'KAFKA_LAB_TIMEOUTS';
