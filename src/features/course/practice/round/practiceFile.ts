import {
  array,
  boolean,
  check,
  type InferOutput,
  nullable,
  number,
  object,
  optional,
  picklist,
  pipe,
  record,
  string,
} from 'valibot';
import { profileIds } from '../../../../base/profiles/releases';
import { wholeNumber } from '../../../../base/schemas';
import { ClusterFileError, withFileErrors } from '../../../../host/files/fileErrors';
import { requireTrusted } from '../../../../host/files/ownership';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { makeTrustedFolder } from '../../../../storage/files/createCluster';
import { StateFile } from '../../../../storage/files/stateFile';
import { clusterFileIn, isLabId } from '../../../../storage/locations/clusterPaths';
import { practiceFile, practiceFolder } from '../../../../storage/locations/practiceFolder';

const cardSchema = object({
  key: string(),
  /** Null if the learner has learned the exercise. */
  dueMs: nullable(number()),
  rightInARow: wholeNumber(0),
  reviews: wholeNumber(0),
  /** The seed of the last try. */
  seed: wholeNumber(0),
});

/** An exercise of a round. It has the file's text, so a round outlasts an upgrade or a change of the file. */
const itemSchema = object({
  id: string(),
  subject: string(),
  key: string(),
  text: string(),
  seed: wholeNumber(0),
  profile: picklist(profileIds),
  values: record(string(), string()),
  hints: wholeNumber(0),
  /** The learner has skipped it, seen the solution or made a mistake. */
  isMissed: boolean(),
  isDone: boolean(),
  /** It is done, but the learner may try it after a skip or a reset. That try gets verdicts, and does not count. */
  isFreeTry: optional(boolean()),
});

const roundSchema = pipe(
  object({
    language: string(),
    /** The lab that was active before. */
    earlierLab: optional(pipe(string(), check(isLabId))),
    items: array(itemSchema),
    /** The keys of all exercises from which the items were drawn. */
    pool: optional(array(string())),
    position: wholeNumber(0),
    start: object({
      facts: record(string(), string()),
      values: optional(array(nullable(string()))),
      lastOffset: optional(number()),
    }),
  }),
  check(({ items, position }) => position < items.length),
);

const practiceSchema = object({ cards: array(cardSchema), round: optional(roundSchema) });

export type Card = InferOutput<typeof cardSchema>;
export type Item = InferOutput<typeof itemSchema>;
export type StoredRound = InferOutput<typeof roundSchema>;
type StoredPractice = InferOutput<typeof practiceSchema>;

/** @throws ClusterFileError */
export function readPractice(home: string): StoredPractice {
  const path = practiceFile(home);
  if (!fileSystem().exists(path)) return { cards: [] };
  requireTrusted(clusterFileIn(practiceFolder(home)), home);
  const { state = { cards: [] }, isDamaged } = new StateFile(path, practiceSchema);
  if (!isDamaged) return state;
  throw new ClusterFileError(['{0} is damaged. Repair it or move it away, then try again', path]);
}

/** @throws ClusterFileError */
export function writePractice(home: string, practice: StoredPractice): void {
  const path = practiceFile(home);
  makeTrustedFolder(practiceFolder(home));
  withFileErrors(path, 'written', () => replaceText(path, JSON.stringify(practice)));
}
