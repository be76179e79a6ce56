import type { ErrorCode } from '../errors';
import type { ConfigOperation, ConfigResourceType, ConfigSource, QuotaMatch } from '../fields';

export interface DescribeConfigsRequest {
  readonly resources: readonly DescribeConfigsResource[];
  readonly includeSynonyms?: boolean;
  readonly includeDocumentation?: boolean;
}

export interface DescribeConfigsResource {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly configurationKeys: readonly string[] | null;
}

/** The results are lazy. Iterate over them inside the transaction of the answer. */
export interface DescribeConfigsResponse {
  readonly throttleTimeMs?: number;
  readonly results: Iterable<DescribeConfigsResult>;
}

export interface DescribeConfigsResult {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly configs: readonly DescribeConfigsResourceResult[];
}

export interface DescribeConfigsResourceResult {
  readonly name: string;
  readonly value: string | null;
  readonly readOnly: boolean;
  readonly configSource: ConfigSource;
  readonly isSensitive: boolean;
  readonly synonyms?: readonly DescribeConfigsSynonym[];
}

export interface DescribeConfigsSynonym {
  readonly name: string;
  readonly value: string | null;
  readonly source: ConfigSource;
}

/** Replaces all dynamic configurations of the resources. Tools up to 3.9 send it for brokers. */
export interface AlterConfigsRequest {
  readonly resources: readonly AlterConfigsResource[];
  readonly validateOnly: boolean;
}

export interface AlterConfigsResource {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly configs: readonly AlterableConfig[];
}

export interface AlterableConfig {
  readonly name: string;
  readonly value: string | null;
}

export interface AlterConfigsResponse {
  readonly throttleTimeMs?: number;
  readonly responses: readonly AlterConfigsResourceResponse[];
}

export interface AlterConfigsResourceResponse {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
}

/** Changes single configurations: sets or deletes them, or changes a list. */
export interface IncrementalAlterConfigsRequest {
  readonly resources: readonly IncrementalAlterConfigsAlterConfigsResource[];
  readonly validateOnly: boolean;
}

export interface IncrementalAlterConfigsAlterConfigsResource {
  readonly resourceType: ConfigResourceType;
  readonly resourceName: string;
  readonly configs: readonly IncrementalAlterConfigsAlterableConfig[];
}

export interface IncrementalAlterConfigsAlterableConfig {
  readonly name: string;
  readonly configOperation: ConfigOperation;
  readonly value: string | null;
}

export interface IncrementalAlterConfigsResponse {
  readonly throttleTimeMs?: number;
  readonly responses: readonly AlterConfigsResourceResponse[];
}

/** Lists resources that have configurations. Without types, it lists all types. */
export interface ListConfigResourcesRequest {
  readonly resourceTypes: readonly ConfigResourceType[];
}

export interface ListConfigResourcesResponse {
  readonly throttleTimeMs?: number;
  readonly errorCode: ErrorCode;
  readonly configResources: readonly ConfigResource[];
}

export interface ConfigResource {
  readonly resourceName: string;
  readonly resourceType: ConfigResourceType;
}

/**
 * Quotas of the matching entities. `strict`: only entities with exactly these types (ClientQuotaFilter.containsOnly).
 */
export interface DescribeClientQuotasRequest {
  readonly components: readonly ComponentData[];
  readonly strict: boolean;
}

export interface ComponentData {
  readonly entityType: string;
  readonly matchType: QuotaMatch;
  readonly match: string | null;
}

export interface DescribeClientQuotasResponse {
  readonly throttleTimeMs?: number;
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly entries: readonly EntryData[] | null;
}

export interface EntryData {
  readonly entity: readonly EntityData[];
  readonly values: readonly ValueData[];
}

export interface EntityData {
  readonly entityType: string;
  readonly entityName: string | null;
}

export interface ValueData {
  readonly key: string;
  readonly value: number;
}

export interface AlterClientQuotasRequest {
  readonly entries: readonly AlterClientQuotasEntryData[];
  readonly validateOnly: boolean;
}

export interface AlterClientQuotasEntryData {
  readonly entity: readonly AlterClientQuotasEntityData[];
  readonly ops: readonly OpData[];
}

export interface AlterClientQuotasEntityData {
  readonly entityType: string;
  readonly entityName: string | null;
}

export interface OpData {
  readonly key: string;
  readonly value: number;
  readonly remove: boolean;
}

export interface AlterClientQuotasResponse {
  readonly throttleTimeMs?: number;
  readonly entries: readonly AlterClientQuotasResponseEntryData[];
}

export interface AlterClientQuotasResponseEntryData {
  readonly errorCode: ErrorCode;
  readonly errorMessage: string | null;
  readonly entity: readonly AlterClientQuotasEntityData[];
}
