import type { StoredCluster } from '../../model/storedCluster';
import type { Phrase } from '../../text/phrase';
import type { Missing } from './missing';
import type { Pattern, Value, ValueKind } from './pattern';
import type { RealView } from './realView';

/** One property of a subject that checks can read. */
export interface Aspect<S> {
  readonly kind: ValueKind;
  /** Whether another word follows, such as the name of a configuration or a partition. */
  readonly argument?: 'required' | 'optional';
  /** The name of the value, such as "leader of orders-0". */
  says(subject: S, argument: string): Phrase;
  /** The name of the value is a plural, such as "replicas of orders-0". */
  readonly isPlural?: true;
  /** A whole sentence for checks with the pattern "some" or "none". */
  sentence?(subject: S, value: Value): Phrase;
  /** @throws Missing */
  read(view: StoredCluster, subject: S, argument: string): Value;
  /** Reads the value from a real cluster. Not set if clients cannot see it. @throws Missing, ValueUnavailable */
  ask?(cluster: RealView, subject: S, argument: string): Promise<Value>;
  /** Why the value does not match the pattern. */
  why?(view: StoredCluster, subject: S, pattern: Pattern, argument: string): readonly Phrase[];
  /** The error if the value is "gone" and should not be. */
  absence?(view: StoredCluster | undefined, subject: S): Missing;
}

/** The aspects of one kind of subject. `states` are shortcuts for an aspect and its value: "broker 2 stopped". */
export interface SubjectKind<S> {
  readonly aspects: Readonly<Record<string, Aspect<S>>>;
  readonly states: Readonly<Record<string, { readonly aspect: string; readonly value: string }>>;
}

/** "topic orders exists", "znode /a gone": for subjects with an aspect `existence`, which is "there" or "gone". */
export const existenceStates = {
  exists: { aspect: 'existence', value: 'there' },
  gone: { aspect: 'existence', value: 'gone' },
} as const;
