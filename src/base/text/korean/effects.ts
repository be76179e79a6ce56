/** What a command has changed, and the drawing of a partition. */
export const effectSentences = {} as const;
