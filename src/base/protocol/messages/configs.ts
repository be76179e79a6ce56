import { type Definitions, errorFields, lazyList, list, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const describeConfigsResource = {
  resourceType: 'resourceType',
  resourceName: 'string',
  configurationKeys: '[]string?',
} as const;
export type DescribeConfigsResource = ValuesOf<typeof describeConfigsResource>;

const describeConfigsResourceResult = {
  name: 'string',
  value: 'string?',
  readOnly: 'bool',
  isDefault: 'bool@0',
  configSource: 'configSource!@1+=-1',
  isSensitive: 'bool',
  synonyms: list({ name: 'string', value: 'string?', source: 'configSource' }).with('@1+'),
  configType: 'int8@3+',
  documentation: 'string@3+?',
} as const;
export type DescribeConfigsResourceResult = ValuesOf<typeof describeConfigsResourceResult>;

const describeConfigsResult = {
  ...errorFields,
  resourceType: 'resourceType',
  resourceName: 'string',
  configs: list(describeConfigsResourceResult),
} as const;
export type DescribeConfigsResult = ValuesOf<typeof describeConfigsResult>;

const componentData = { entityType: 'string', matchType: 'quotaMatch', match: 'string?' } as const;
export type ComponentData = ValuesOf<typeof componentData>;

const entityData = { entityType: 'string', entityName: 'string?' } as const;
export type EntityData = ValuesOf<typeof entityData>;

// Version 0 lists only client metrics, which have the resource type 16.
const configResource = { resourceName: 'string', resourceType: 'resourceType!@1+=16' } as const;
export type ConfigResource = ValuesOf<typeof configResource>;

const alterConfigsResponse = {
  throttleTimeMs: 'int32',
  responses: list({ ...errorFields, resourceType: 'resourceType', resourceName: 'string' }),
} as const;

/** Configurations and quotas. */
export const configMessages = {
  DescribeConfigs: {
    key: 32,
    flexibleFrom: 4,
    request: { resources: list(describeConfigsResource), includeSynonyms: 'bool@1+', includeDocumentation: 'bool@3+' },
    response: { throttleTimeMs: 'int32', results: lazyList(describeConfigsResult) },
  },
  /** Replaces all dynamic configurations of the resources. Up to 3.9, kafka-configs sends it for brokers. */
  AlterConfigs: {
    key: 33,
    flexibleFrom: 2,
    request: {
      resources: list({
        resourceType: 'resourceType',
        resourceName: 'string',
        configs: list({ name: 'string', value: 'string?' }),
      }),
      validateOnly: 'bool',
    },
    response: alterConfigsResponse,
  },
  /** Sets or deletes single configurations. It can also add items to a list value, or remove them. */
  IncrementalAlterConfigs: {
    key: 44,
    flexibleFrom: 1,
    request: {
      resources: list({
        resourceType: 'resourceType',
        resourceName: 'string',
        configs: list({ name: 'string', configOperation: 'configOperation', value: 'string?' }),
      }),
      validateOnly: 'bool',
    },
    response: alterConfigsResponse,
  },
  /** With `strict`, an entity must have exactly the types in `components` (ClientQuotaFilter.containsOnly). */
  DescribeClientQuotas: {
    key: 48,
    flexibleFrom: 1,
    request: { components: list(componentData), strict: 'bool' },
    response: {
      throttleTimeMs: 'int32',
      ...errorFields,
      entries: list({ entity: list(entityData), values: list({ key: 'string', value: 'float64' }) }).with('?'),
    },
  },
  AlterClientQuotas: {
    key: 49,
    flexibleFrom: 1,
    request: {
      entries: list({ entity: list(entityData), ops: list({ key: 'string', value: 'float64', remove: 'bool' }) }),
      validateOnly: 'bool',
    },
    response: {
      throttleTimeMs: 'int32',
      entries: list({ ...errorFields, entity: list(entityData) }),
    },
  },
  /** An empty `resourceTypes` means all types. */
  ListConfigResources: {
    key: 74,
    flexibleFrom: 0,
    request: { resourceTypes: '[]resourceType!@1+' },
    response: { throttleTimeMs: 'int32', errorCode: 'error', configResources: list(configResource) },
  },
} as const satisfies Definitions;

export type IncrementalAlterConfigsRequest = ValuesOf<typeof configMessages.IncrementalAlterConfigs.request>;
