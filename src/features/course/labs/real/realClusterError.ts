import { PhraseError } from '../../../../base/text/phrase';

/** A problem of a real cluster, its tools or its client. The message is one line for the user. */
export class RealClusterError extends PhraseError {}
