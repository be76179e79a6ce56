import type { JavaException } from '../../../base/jvm/exception';
import type { Phrase } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { Call, Words } from './call';
import type { Correction } from './correction';

/** One mistake in a typed command. */
export interface Slip {
  /** Whole sentences. They must be enough without `mended`, which is not always shown. */
  readonly text: Phrase;
  /** The command without this slip, if there is one clear correction. */
  readonly mended?: Correction | undefined;
  /** A command that only reads, and shows what the learner needs. */
  readonly otherWay?: Words | undefined;
  /** Kafka ignores the slip, or the slip keeps the tool from connecting. By default, Kafka refuses it. */
  readonly effect?: 'ignored' | 'no-connection' | undefined;
}

export interface Situation {
  /** Undefined in a drill, which gives nothing about its cluster away. */
  readonly view: StoredCluster | undefined;
  readonly hasFailed: boolean;
  /** See `CommandResult`. */
  readonly exception: JavaException | undefined;
  /** The history's offset when the tool began. */
  readonly firstOffset: number;
  readonly unreadFile: string | undefined;
  readonly packageFolder: string;
}

/** Yields what may be wrong with a call, the most likely slip first. */
export type SlipFinder = (call: Call, situation: Situation) => Iterable<Slip> | AsyncIterable<Slip>;

export const withGuess = (fact: Phrase, guess: string | undefined): Phrase =>
  guess === undefined ? fact : ['{0} Did you mean {1}?', fact, guess];

/** For a name that may well mean something else. */
export const withSimilar = (fact: Phrase, name: string | undefined): Phrase =>
  name === undefined ? fact : ['{0} Similar: {1}.', fact, name];
