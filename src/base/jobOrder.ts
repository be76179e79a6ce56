// With a simulated clock, one command of a script works at a time. Our own shell and a real one choose the next in the
// same way: by its readiness, and then by its place in the script. The clock moves only if no command is ready.

/**
 * Why a command can go on at the present time, in the order of priority:
 * - reading: it has handled its input so far, and the writers may have more
 * - woken: input, a signal or a change of the cluster has ended its wait
 * - ending: it has finished, and the line after it must see what the woken commands do
 * - starting: it has not used the cluster yet
 */
export const readinesses = ['reading', 'woken', 'ending', 'starting'] as const;

export type Readiness = (typeof readinesses)[number];

/** Input from outside of the script counts as complete for now if it is quiet for this real time, ms. */
export const quietInputMs = 1000;
