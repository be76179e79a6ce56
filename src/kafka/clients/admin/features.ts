import { type Failure, noError } from '../../../base/protocol/errors';
import type { UpgradeType } from '../../../base/protocol/fields';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import { throwIfFailed } from '../callFailures';

/**
 * The features that nodes support and that the cluster has finalized (org.apache.kafka.clients.admin.FeatureMetadata),
 * with levels by feature.
 */
export interface FeatureMetadata {
  readonly supported: ReadonlyMap<string, { readonly min: number; readonly max: number }>;
  readonly finalized: ReadonlyMap<string, number>;
  /** The epoch of `finalized`. Null if the cluster reports none. */
  readonly epoch: number | null;
}

/** A feature's new level (org.apache.kafka.clients.admin.FeatureUpdate). */
export interface FeatureUpdate {
  readonly name: string;
  readonly level: number;
  readonly type: UpgradeType;
}

/** Admin.describeFeatures, from any node or the given one. @throws CallFailed */
export function* describeFeatures(admin: AdminClient, nodeId?: number): Waiting<FeatureMetadata> {
  const options = nodeId === undefined ? {} : { nodeId };
  const answer = yield* admin.call('describeFeatures', 'ApiVersions', {}, options);
  throwIfFailed({ errorCode: answer.errorCode, errorMessage: null });
  const { supportedFeatures = [], finalizedFeatures = [], finalizedFeaturesEpoch: epoch = -1 } = answer;
  return {
    supported: new Map(supportedFeatures.map((each) => [each.name, { min: each.minVersion, max: each.maxVersion }])),
    finalized: new Map(finalizedFeatures.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    epoch: epoch < 0 ? null : epoch,
  };
}

/**
 * Admin.updateFeatures, with a result for each feature. If the whole request fails, each feature gets that error.
 * @throws CallFailed if no answer arrives
 */
export function* updateFeatures(
  admin: AdminClient,
  updates: readonly FeatureUpdate[],
  validateOnly: boolean,
): Waiting<ReadonlyMap<string, Failure>> {
  const featureUpdates = updates.map(({ name, level, type }) => ({
    feature: name,
    maxVersionLevel: level,
    allowDowngrade: type !== 'upgrade',
    upgradeType: type,
  }));
  const request = { timeoutMs: admin.timeoutMs, featureUpdates, validateOnly };
  const { results = [], ...requestStatus } = yield* admin.call('updateFeatures', 'UpdateFeatures', request);
  const byName = new Map<string, Failure>(results.map((result) => [result.feature, result]));
  return new Map(
    updates.map(
      ({ name }) => [name, requestStatus.errorCode === 'NONE' ? (byName.get(name) ?? noError) : requestStatus] as const,
    ),
  );
}
