import type { Streams } from '../../../../host/terminal/streams';

/**
 * Whether the output goes to a pipe or a file. Users keep snapshots of such output, so it gets the text of earlier
 * releases and no new information. A text that is wrong or misleading is corrected there too.
 */
export function keepsOldText(output: { readonly columns?: number | undefined; readonly streams?: Streams }): boolean {
  // A terminal may report no width.
  return output.columns === undefined && !output.streams?.isTerminal(1);
}
