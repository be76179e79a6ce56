import type { Result } from '../../base/result';
import { type Phrase, PhraseError, verbatim } from '../../base/text/phrase';
import type { FailureKind } from '../../features/advice/tolerance/terms';
import type { CliContext } from '../../features/common/command/context';
import { asCommand, type Place } from '../worker/serviceCommand';
import type { AccidentFilm, AccidentRequest } from './accidentFilm';

/** The fields of `kafka-lab tolerance --format json` that the guide shows. Null means more than `searchedUpTo`. */
export interface FailureCounts {
  readonly kinds: Partial<
    Record<FailureKind, { stopsWrites: number | null; losesRecord: number | null; searchedUpTo: number }>
  >;
  readonly unknowns: readonly string[];
}

/** The engine's service `accidents`. It only reads the user's cluster, and never uses a terminal. */
export class AccidentService {
  count(place: Place, partition: string): Promise<Result<FailureCounts, Phrase>> {
    return asCommand(place, async (context) => JSON.parse(await tolerance(context, partition, '--format=json')).data);
  }

  film(place: Place, request: AccidentRequest, language: string): Promise<Result<AccidentFilm, Phrase>> {
    return asCommand(place, async (context) => {
      const { filmAccident } = await import('./accidentFilm');
      return filmAccident({ ...context, chosenLanguage: language }, request);
    });
  }
}

/** @throws PhraseError if the command fails */
async function tolerance(context: CliContext, ...words: readonly string[]): Promise<string> {
  const { texts, exitCode } = await context.runCaptured('kafka-lab', ['tolerance', ...words]);
  const printed = texts.flatMap(({ stream, text }) => (stream === (exitCode === 0 ? 1 : 2) ? text : [])).join('');
  if (exitCode !== 0) throw new PhraseError(verbatim(printed.trim()));
  return printed;
}
