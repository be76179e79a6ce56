import type { Phrase } from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { NodeKind } from './knownNames';
import type { NotFoundError } from './notFoundError';
import type { Pattern, Value, ValueKind } from './pattern';
import type { RealView } from './realView';

/** A property that a check can read. In "orders-0 leader 2", the subject is orders-0 and the aspect is its leader. */
export interface Aspect<S> {
  /** The type of the aspect's value, such as a number, a list or a text. */
  readonly kind: ValueKind;
  /** Set if an argument follows the aspect's name, as "retention.ms" in "topic orders config retention.ms 1000". */
  readonly argument?: 'required' | 'optional';
  /** The name of the value in messages, such as "leader of orders-0". */
  label(subject: S, argument: string): Phrase;
  /** The label is a plural, such as "replicas of orders-0". */
  readonly isPlural?: true;
  /** The number falls only if data is destroyed, so a learner cannot repair a value that is too high. */
  readonly onlyGrows?: boolean;
  /** Replaces the usual message if the check's pattern is "some" or "none". */
  someOrNoneMessage?(subject: S, value: Value, hasPassed: boolean): Phrase;
  /** Replaces the usual message if a check fails because the number is too high. */
  tooHighMessage?(view: StoredCluster, argument: string): Phrase;
  /** What the ids in the value name. The default is brokers. */
  readonly nodeKind?: NodeKind;
  /** Set if the value is always one of these words. */
  readonly words?: readonly string[];
  /** Needed if `read` accepts a name that the cluster has never had. @throws NotFoundError for such a name */
  requireKnownSubject?(view: StoredCluster, subject: S): void;
  /** Reads the value from the simulated cluster. @throws NotFoundError */
  read(view: StoredCluster, subject: S, argument: string): Value;
  /** Reads the value from a real cluster. Not set if clients cannot see it. @throws NotFoundError, ValueUnavailable */
  readFromRealCluster?(cluster: RealView, subject: S, argument: string): Promise<Value>;
  /** Why the value does not match the pattern. */
  explainFailure?(view: StoredCluster, subject: S, pattern: Pattern, argument: string): readonly Phrase[];
  /** The error for a check that fails because the subject does not exist. `view` is undefined for a real cluster. */
  notFoundError?(view: StoredCluster | undefined, subject: S): NotFoundError;
}

/**
 * The aspects of one kind of subject. A word in `states` is short for an aspect and its value: "broker 2 stopped" means
 * "broker 2 process stopped".
 */
export interface SubjectKind<S> {
  readonly aspects: Readonly<Record<string, Aspect<S>>>;
  readonly states: Readonly<Record<string, { readonly aspect: string; readonly value: string }>>;
}

/** "topic orders exists", "znode /a gone": for subjects with an aspect `existence`, which is "there" or "gone". */
export const existenceStates = {
  exists: { aspect: 'existence', value: 'there' },
  gone: { aspect: 'existence', value: 'gone' },
} as const;
