/** What the command that opens the prompt adds to it. */
export interface PromptGuide {
  /** It runs before the first prompt, as if the user had typed it. */
  readonly firstLine?: string | undefined;
  /** The prompt ends when this returns false. */
  goesOn?(): boolean;
  /** May print an offer before a prompt. Returns whether it has, because an empty line then means `next`. */
  offer?(): boolean;
  /** The line to run in place of a typed one. */
  lineFor?(typed: string): string;
}

export type OpenPrompt = (guide: PromptGuide) => Promise<void>;
