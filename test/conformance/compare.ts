import { condense, isCause } from '../../src/features/course/labs/masks/condense';
import { maskOutput } from '../../src/features/course/labs/masks/masks';
import { topicsPlacedAtRandom } from '../../src/features/course/labs/masks/placedAtRandom';
import { RandomIds } from '../../src/features/course/labs/masks/randomIds';
import { deprecationOfScript } from '../../src/kafka/tools/broker-api-versions/script';
import { type ChanceAnswer, chanceAnswers } from './chance';
import { everyWarningIn, withEachWarningOnce } from './connectionWarnings';
import { knownDifferences } from './knownDifferences';
import { type Command, commandsOf, type Transcript } from './transcript';

/** The answer to a command, either recorded or to be compared. */
export type Answer = Pick<Command, 'out' | 'err' | 'endsLine'> & { readonly exitCode: number | 'timeout' | null };

export interface Difference {
  readonly command: string;
  readonly stream: 'stdout' | 'stderr' | 'warnings' | 'line end' | 'exit code';
  readonly real: string;
  readonly simulator: string;
}

/**
 * Compares the answers to the commands of one recording, in order. It ignores the parts that are random in real Kafka:
 * `maskOutput` hides those of all recordings, and `chanceAnswers` lists those of single recordings. `condense` removes
 * stack frames and shortens usage texts, as the recorder does.
 */
export class Comparison {
  private readonly realIds = new RandomIds();
  private readonly otherIds = new RandomIds();
  private isIsrOrderRandom = false;
  private hasControllerMoved = false;
  private readonly randomlyPlacedTopics: ReadonlySet<string>;
  private readonly comparesCauses: boolean;
  /** The commands of a recording that repeats each, to show which warnings chance allows. Otherwise empty. */
  private readonly samplesOfWarnings: readonly Command[];

  /** @param recording its name with the profile, such as `3.9-zk/members`, to find its random parts in chance.ts */
  constructor(
    transcript: Transcript,
    private readonly recording = '',
  ) {
    this.randomlyPlacedTopics = topicsPlacedAtRandom(commandsOf(transcript));
    this.comparesCauses = transcript.hasCauses;
    this.samplesOfWarnings = recording.endsWith('/one-server-down') ? commandsOf(transcript) : [];
  }

  /** Handles a fault of the recording. It makes more parts of the following answers random. */
  fault(verb: string, words: readonly string[]): void {
    if (verb === 'start' && words.length > 1) this.isIsrOrderRandom = true;
    if (['stop', 'kill', 'killnow', 'pause', 'power-off'].includes(verb)) this.hasControllerMoved = true;
  }

  /** @returns the differences, except random ones */
  compare(command: Command, other: Answer): readonly Difference[] {
    const { text, flags } = command;
    if (flags.has('skip')) return [];
    const randomness = {
      command: text,
      isIsrOrderRandom: this.isIsrOrderRandom || flags.has('isr-set'),
      isControllerRandom: this.hasControllerMoved,
      randomlyPlacedTopics: this.randomlyPlacedTopics,
    };
    const differences: Difference[] = [];
    const differ = (stream: Difference['stream'], real: string, simulator: string) => {
      if (real !== simulator) differences.push({ command: text, stream, real, simulator });
    };
    const randomPartsOfCommand = [...chanceAnswers, ...knownDifferences].filter(
      (each) => each.in.some((name) => name === this.recording) && each.command.test(text),
    );
    const isAboutAddresses = this.recording.includes('/addresses');
    const comparedLines = (lines: readonly string[]) =>
      // The recorder starts Java directly, so no recording has what Kafka's script prints before that.
      lines.filter((line) => line !== deprecationOfScript && (this.comparesCauses || !isCause(line)));
    const read = (lines: readonly string[], { exitCode }: Answer, ids: RandomIds) =>
      randomPartsOfCommand
        .reduce<readonly string[]>(
          withoutRandomPart,
          maskOutput(condense(comparedLines(isAboutAddresses ? withEachWarningOnce(lines) : lines)), {
            ...randomness,
            exitCode,
            ids,
          }),
        )
        .join('\n');
    for (const [stream, name] of [
      ['out', 'stdout'],
      ['err', 'stderr'],
    ] as const)
      differ(name, read(command[stream], command, this.realIds), read(other[stream], other, this.otherIds));
    const samples = this.samplesOfWarnings.filter((each) => each.text === text).map(({ err }) => everyWarningIn(err));
    if (samples.length > 0 && !samples.includes(everyWarningIn(other.err)))
      differ('warnings', [...new Set(samples)].join('\nor\n'), everyWarningIn(other.err));
    differ('line end', String(command.endsLine), String(other.endsLine));
    differ('exit code', String(command.exitCode), String(other.exitCode));
    return differences;
  }
}

/** Replaces `pattern` with the text `by`. Without a pattern, the whole output is random, so no line remains. */
function withoutRandomPart(lines: readonly string[], { pattern, replacement: by }: ChanceAnswer): readonly string[] {
  return pattern === undefined ? [] : lines.map((line) => line.replace(pattern, by!));
}

/**
 * Whether a command is skipped: it reads a broker's disk (a path with "../"), sleeps, runs under `timeout`, was ended
 * by a timeout, or uses a tool that the release lacks.
 */
export function isSkipped({ text, err, exitCode }: Command): boolean {
  return (
    text.includes('../') ||
    /\bsleep +[\d$]/.test(text) ||
    text.startsWith('timeout') ||
    exitCode === 'timeout' ||
    (exitCode === 127 && err.some((line) => line.includes('command not found')))
  );
}

/**
 * The differences between two runs of a scenario.
 * @param recording as for Comparison
 */
export function differencesBetween(first: Transcript, second: Transcript, recording = ''): readonly Difference[] {
  const comparison = new Comparison({ ...first, hasCauses: first.hasCauses && second.hasCauses }, recording);
  return first.steps.flatMap((step, index): readonly Difference[] => {
    if (step.kind === 'fault') {
      comparison.fault(step.verb, step.words);
      return [];
    }
    const other = second.steps[index];
    if (other?.kind !== 'command' || other.text !== step.text)
      return [{ command: step.text, stream: 'stdout', real: step.text, simulator: '(another step)' }];
    return isSkipped(step) ? [] : comparison.compare(step, other);
  });
}
