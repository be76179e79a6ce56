import { zeroUuid } from '../../../../base/protocol/fields';

/**
 * Ids that are not random: the zero id, and the cluster id of the real KRaft clusters on which we record the output of
 * Kafka's tools.
 */
const fixedIds: ReadonlySet<string> = new Set([zeroUuid, 'MkU3OEVBNTcwNTJENDM2Qg']);

/**
 * Replaces random ids by the placeholders id1, id2, ..., in the order of their first appearance. So the outputs of two
 * runs match if they repeat their ids at the same positions.
 */
export class RandomIds {
  private readonly placeholders = new Map<string, string>();

  /** The placeholder is padded to the id's length, so that a table's columns do not move. Fixed ids are unchanged. */
  placeholderFor(id: string): string {
    if (fixedIds.has(id)) return id;
    if (!this.placeholders.has(id)) this.placeholders.set(id, `id${this.placeholders.size + 1}`.padEnd(id.length, '_'));
    return this.placeholders.get(id)!;
  }
}
