import { InvalidArgumentError } from 'commander';

/** Returns a parser for a whole number between `min` and `max`. */
export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    const end = max === Number.MAX_SAFE_INTEGER ? '' : ` to ${max}`;
    throw new InvalidArgumentError(`Write a whole number from ${min}${end}.`);
  };
}

/** Parses a port, or a number that is added to ports. */
export const portNumber = wholeNumber(0, 65_535);
