import { PhraseError } from './phrase';

/** A file is neither UTF-8, nor UTF-16 with a byte order mark. */
export class UnknownEncoding extends PhraseError {
  constructor(path: string) {
    super([
      'The encoding of {0} is not UTF-8, or UTF-16 with a BOM. It may be "ANSI", such as CP949. Save the file as UTF-8',
      path,
    ]);
  }
}
