import { InvalidArgumentError } from 'commander';

/** Returns a parser for a whole number between `least` and `most`. */
export function wholeNumber(least: number, most = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= least && value <= most) return value;
    const end = most === Number.MAX_SAFE_INTEGER ? '' : ` to ${most}`;
    throw new InvalidArgumentError(`Write a whole number from ${least}${end}.`);
  };
}

/** Parses a port, or a number that is added to ports. */
export const portNumber = wholeNumber(0, 65_535);
