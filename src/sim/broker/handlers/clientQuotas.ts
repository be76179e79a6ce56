import { compareTexts } from '../../../base/compareTexts';
import { failure, noError } from '../../../base/protocol/errors';
import type { ComponentData, EntityData } from '../../../base/protocol/messages/configs';
import { validateQuotas } from '../../cluster/configs/validateQuotas';
import { catalogOf } from '../../cluster/nodeConfigs';
import type { QuotaEntity } from '../../model/users';
import { readZnode } from '../../model/znodeUse';
import type { Handler } from '../handler';

/** DescribeClientQuotas: the quotas of matching entities. With `strict`, an entity must have only the listed types. */
export const describeClientQuotasHandler: Handler<'DescribeClientQuotas'> = {
  answeredBy: 'receiving-node-read-only', // The node that receives the request answers it, and changes nothing.
  answer: (view, { components, strict }) => {
    readZnode(view);
    return {
      errorCode: 'NONE',
      errorMessage: null,
      entries: view.controller.users
        .quotas(
          view,
          (entity) =>
            (!strict || Object.keys(entity).length === components.length) &&
            components.every((component) => matches(entity, component)),
        )
        .map(({ entity, values }) => ({
          entity: Object.entries(entity).map(([entityType, entityName]) => ({ entityType, entityName })),
          values: values.map(([key, value]) => ({ key, value })),
        })),
    };
  },
};

/** An entity maps each of its types, such as "user", to a name. The name null stands for the type's default entity. */
function matches(entity: QuotaEntity, { entityType, matchType, match }: ComponentData): boolean {
  if (!(entityType in entity)) return false;
  return matchType === 'any' || entity[entityType] === (matchType === 'default' ? null : match);
}

/** AlterClientQuotas, with a result for each entity. */
export const alterClientQuotasHandler: Handler<'AlterClientQuotas'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  errorResponse: (_view, { entries }, failed) => ({ entries: entries.map(({ entity }) => ({ entity, ...failed })) }),
  answer: (turn, { entries, validateOnly }) => ({
    entries: entries.map(({ entity, ops }) => {
      readZnode(turn);
      const changes = new Map(ops.map(({ key, value, remove }) => [key, remove ? null : value]));
      if (changes.size < ops.length && catalogOf(turn).rules.refusesRepeatedQuotas) {
        const parts = Object.entries(entityOf(entity)).map(([type, name]) => `${type}=${name}`);
        const message = `Ignoring duplicate entity ClientQuotaEntity(entries={${parts.join(', ')}})`;
        return { entity, ...failure('INVALID_REQUEST', message) };
      }
      const error = validateQuotas(catalogOf(turn), entityOf(entity), changes);
      if (error || validateOnly) return { entity, ...(error ?? noError) };
      for (const [key, value] of changes)
        turn.emit({ type: 'ClientQuotaRecord', entity: entityOf(entity), key, value });
      return { entity, errorCode: 'NONE', errorMessage: null };
    }),
  }),
};

/** Sorts the types, so that an entity is always stored as the same text. */
function entityOf(parts: readonly EntityData[]): QuotaEntity {
  const sorted = [...parts].sort((a, b) => compareTexts(a.entityType, b.entityType));
  return Object.fromEntries(sorted.map(({ entityType, entityName }) => [entityType, entityName]));
}
