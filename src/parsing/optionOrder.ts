import { javaHashOrder, javaStringHash } from '../jvm/hashOrder';
import { scalaTrieOrder } from '../jvm/scalaOrder';

/** `hashCode` of a joptsimple option without an optional argument: the hash of the list of its names. */
const optionHash = (name: string): number => (31 + javaStringHash(name)) | 0;

/**
 * The iteration order of a Scala immutable set that once contained five or more options. The first wrong option in this
 * order is reported.
 */
export function scalaOptionOrder<N extends string>(names: readonly N[]): readonly N[] {
  return scalaTrieOrder(names, optionHash);
}

/** The order of a `java.util.HashSet` of options, or of a `HashMap` keyed by the lists of their names. */
export function javaOptionOrder<N extends string>(names: readonly N[]): readonly N[] {
  return javaHashOrder(names, optionHash);
}
