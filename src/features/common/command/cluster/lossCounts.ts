import { countPhrase, type Phrase } from '../../../../base/text/phrase';

// Words for numbers of lost records, by the name of the partition.

export function totalOf(losses: ReadonlyMap<string, number>): number {
  return [...losses.values()].reduce((sum, count) => sum + count, 0);
}

export function placeOf(losses: ReadonlyMap<string, number>): Phrase {
  const [first = ''] = losses.keys();
  return losses.size === 1 ? first : countPhrase(losses.size, 'partition');
}
