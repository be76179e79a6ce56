/**
 * A line of the README's story, with the simulated clock. On a live one, the times differ. A script there also races
 * with the preferred election that a new controller holds after 5 s, which has passed before a reader types on.
 */
export const withSimulatedClock = (line) => line.replace('--seed 7', '--seed 7 --clock manual');
