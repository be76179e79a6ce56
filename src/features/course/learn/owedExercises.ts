import type { ListedLab } from '../labs/catalog/listedLab';
import type { Card, StoredRound } from '../practice/round/practiceFile';
import { skippedExercises } from '../practice/round/skippedOffers';

/** The ids of the exercises of finished labs that the learner has not played, in the order of the course. */
export interface OwedExercises {
  /** Also those whose offer the learner has skipped. */
  readonly unplayed: readonly string[];
  readonly ofLatestLab: readonly string[];
  readonly older: readonly string[];
}

export function owedExercises(
  home: string,
  labs: readonly ListedLab[],
  latest: ListedLab | undefined,
  cards: readonly Card[],
): OwedExercises {
  const taught = labs.filter(({ state }) => state === 'done').flatMap(({ lab }) => lab.exercises ?? []);
  const unplayed = [...new Set(taught)].filter((id) => !cards.some(({ key }) => key === id));
  const skipped = skippedExercises(home);
  const owed = unplayed.filter((id) => !skipped.includes(id));
  const ofLatestLab = owed.filter((id) => latest?.lab.exercises?.includes(id));
  return { unplayed, ofLatestLab, older: owed.filter((id) => !ofLatestLab.includes(id)) };
}

/** Whether the rest of a round is owed from older labs. A new round may replace it, because that rest stays owed. */
export function hasOnlyOlderLeft({ items }: StoredRound, { older }: OwedExercises): boolean {
  const left = items.filter(({ isDone }) => !isDone);
  return left.length > 0 && left.every(({ key }) => older.includes(key));
}
