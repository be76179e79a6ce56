/** The answers to what a new user guesses. */
export const firstGuessSentences = {} as const;
