import type { Output } from './judge';
import { report } from './report/report';

/** The list of all kinds of sentence that the search judges. */
export const outputs = { report } satisfies Record<string, Output>;
