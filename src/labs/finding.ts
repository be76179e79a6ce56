/** A problem of a lab, with the lines of a difference if there is one. */
export interface Finding {
  readonly line: number;
  readonly message: string;
  readonly lines: readonly string[];
}
