import type { CliContext } from '../context';

/** Wider text is hard to read. */
const maxColumns = 100;

/** The width at which a command wraps its prose. A pipe is never wrapped. */
export function proseColumns({ columns }: Pick<CliContext, 'columns'>, minColumns = 20): number {
  return columns === undefined
    ? Number.POSITIVE_INFINITY
    : Math.max(minColumns, Math.min(maxColumns, columns || maxColumns));
}
