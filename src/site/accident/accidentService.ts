import type { Result } from '../../base/result';
import { type Phrase, PhraseError, verbatim } from '../../base/text/phrase';
import type { CliContext } from '../../features/command/context';
import type { FailureKind } from '../../features/tolerance/terms';
import type { FilmPart } from '../../features/web/film';
import { asCommand, type Place } from '../worker/serviceCommand';

/** The fields of `kafka-lab tolerance --format json` that the guide shows. Null means more than `searchedUpTo`. */
export interface FailureCounts {
  readonly kinds: Partial<
    Record<FailureKind, { stopsWrites: number | null; losesRecord: number | null; searchedUpTo: number }>
  >;
  readonly unknowns: readonly string[];
}

/** Without a kind, it is the shortest accident of any kind. */
export interface AccidentRequest {
  /** Such as "orders-0". */
  readonly partition: string;
  readonly goal: 'stop' | 'lose';
  readonly kind?: FailureKind;
}

export interface AccidentFilm {
  readonly settings: Phrase;
  /** Which brokers of the cluster those of the film stand for, if their ids differ. */
  readonly naming: Phrase | undefined;
  /** The headlines of its frames tell the story. */
  readonly film: FilmPart;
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
