/** The short forms of the views on a terminal. */
export const viewSentences = {} as const;
