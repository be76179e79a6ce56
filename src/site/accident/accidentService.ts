import type { Result } from '../../base/result';
import { translatorFor } from '../../base/text/language';
import { type Phrase, PhraseError, verbatim } from '../../base/text/phrase';
import { useAndClose } from '../../base/useAndClose';
import type { CliContext } from '../../features/command/context';
import type { FailureKind } from '../../features/tolerance/terms';
import { Film, type FilmPart } from '../../features/web/film';
import { inScratchFolder } from '../../host/files/scratchFolder';
import { LogTail } from '../../sim/nodeLogs/logTail';
import { clusterFileIn } from '../../storage/locations/clusterPaths';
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
  /** The settings, the story, and which brokers of the cluster those of the film stand for. */
  readonly sentences: readonly string[];
  readonly film: FilmPart;
}

/** The engine's service `accidents`. It only reads the user's cluster, and never uses a terminal. */
export class AccidentService {
  count(place: Place, partition: string): Promise<Result<FailureCounts, Phrase>> {
    return asCommand(place, async (context) => JSON.parse(await tolerance(context, partition, '--format=json')).data);
  }

  film(place: Place, request: AccidentRequest, language: string): Promise<Result<AccidentFilm, Phrase>> {
    const { partition, goal, kind } = request;
    const options = [`--script=${goal}`, `--lang=${language}`, ...(kind ? [`--kind=${kind}`] : [])];
    return asCommand(place, async (context) => {
      const { sentences, commands } = partsOfScript(await tolerance(context, partition, ...options));
      return { sentences, film: await filmOf(context, commands, language) };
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

/** Splits the output of `kafka-lab tolerance --script`. Its words need no quotes. */
export function partsOfScript(script: string): { sentences: readonly string[]; commands: readonly string[] } {
  const lines = script.split('\n').filter((line) => line !== '');
  const isCommand = (line: string) => !line.startsWith('#');
  return {
    // The last comment before the commands says how to run them.
    sentences: lines.slice(0, lines.findIndex(isCommand) - 1).map((line) => line.slice('# '.length)),
    commands: lines.filter(isCommand).map((line) => line.replace(/ \|\| .*/, '')),
  };
}

/** `tolerance` has tried the commands, and some of them must fail. So their exit codes are not checked again. */
function filmOf(context: CliContext, commands: readonly string[], language: string): Promise<FilmPart> {
  return inScratchFolder('accident', async (folder) => {
    for (const [name, ...argv] of commands.map((command) => command.split(' ')))
      await context.runCall({ folder, home: folder, name: name!, argv, input: new Uint8Array(), language });
    return useAndClose(new Film(undefined, translatorFor(language), new LogTail(context.packageFolder)), (film) => {
      const path = clusterFileIn(folder);
      const part = context.withCluster(path, (session) => session.read((view) => film.framesSinceLastCall(view)));
      return { ...part, frames: part.frames.filter(({ partitions }) => partitions.length > 0) };
    });
  });
}
