import { javaHashOrder, javaStringHash, quotaEntityHash } from '../../../base/jvm/hashOrder';
import type { ComponentData } from '../../../base/protocol/messages/configs';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { throwIfFailed } from '../callFailures';

/**
 * The entity of a quota (org.apache.kafka.common.quota.ClientQuotaEntity). The keys are the entity types 'user',
 * 'client-id' and 'ip', and the values are names. A null name is the default entity.
 */
export type QuotaEntity = Readonly<Record<string, string | null>>;

/** The quotas of one entity, in the order of a Java map. */
export interface ClientQuota {
  readonly entity: QuotaEntity;
  readonly values: ReadonlyMap<string, number>;
}

/** Selects entities of one type. `name` is an entity's name, null for the default entity, or undefined for all. */
export interface QuotaFilterComponent {
  readonly type: string;
  readonly name: string | null | undefined;
}

/**
 * Admin.describeClientQuotas, for entities with exactly these types (ClientQuotaFilter.containsOnly).
 * @throws CallFailed
 */
export function* describeClientQuotas(
  admin: AdminClient,
  components: readonly QuotaFilterComponent[],
  options: CallOptions = {},
): Waiting<readonly ClientQuota[]> {
  const request = { components: components.map(componentData), strict: true };
  const described = yield* admin.call('describeClientQuotas', 'DescribeClientQuotas', request, options);
  throwIfFailed(described);
  const quotas = (described.entries ?? []).map(({ entity, values }) => ({
    entity: Object.fromEntries(entity.map(({ entityType, entityName }) => [entityType, entityName])),
    values: new Map(
      javaHashOrder(values, ({ key }) => javaStringHash(key), values.length).map(({ key, value }) => [key, value]),
    ),
  }));
  return javaHashOrder(quotas, ({ entity }) => quotaEntityHash(entity), /* initialCapacity */ quotas.length);
}

/**
 * Admin.alterClientQuotas of one entity.
 * @param changes new values; null removes one
 * @throws CallFailed
 */
export function* alterClientQuotas(
  admin: AdminClient,
  entity: QuotaEntity,
  changes: Iterable<readonly [string, number | null]>,
  options: CallOptions = {},
): Waiting<void> {
  const entry = {
    entity: Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName })),
    ops: Array.from(changes, ([key, value]) => ({ key, value: value ?? 0, remove: value === null })),
  };
  const request = { entries: [entry], validateOnly: false };
  const { entries } = yield* admin.call('alterClientQuotas', 'AlterClientQuotas', request, options);
  throwIfFailed(entries[0]);
}

function componentData({ type, name }: QuotaFilterComponent): ComponentData {
  if (name === undefined) return { entityType: type, matchType: 'any', match: null };
  return { entityType: type, matchType: name === null ? 'default' : 'exact', match: name };
}
