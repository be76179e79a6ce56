import { explain } from './explain/explain';
import type { Output } from './judge';
import { ledger } from './ledger';
import { report } from './report/report';
import { status } from './status/status';

/** The list of all kinds of sentence that the search judges. */
export const outputs = { report, status, ledger, explain } satisfies Record<string, Output>;
