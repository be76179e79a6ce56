import { invalidValue } from './invalidValue';

/** Returns a parser for a whole number between `min` and `max`. */
export function wholeNumber(min: number, max = Number.MAX_SAFE_INTEGER): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (/^\d+$/.test(text) && value >= min && value <= max) return value;
    if (max === Number.MAX_SAFE_INTEGER) throw invalidValue(['Write a whole number, {0} or greater.', min]);
    throw invalidValue(['Write a whole number from {0} to {1}.', min, max]);
  };
}

/** Parses a port, or a number that is added to ports. */
export const portNumber = wholeNumber(0, 65_535);
