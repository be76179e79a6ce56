/** A problem of a lab, with the lines of a diff if there is one. */
export interface Finding {
  readonly line: number;
  readonly message: string;
  readonly lines: readonly string[];
}
