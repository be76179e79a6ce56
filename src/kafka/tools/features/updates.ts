import { metadataVersionNamed, versionBeforeKraft } from '../../../base/profiles/metadataVersions';
import type { UpgradeType } from '../../../base/protocol/fields';
import type { FeatureUpdate } from '../../clients/admin/features';
import { defaultLevels, parseFeatureLevel, throwUnknownVersion } from '../featureMapping';
import { exitError } from '../thrown';
import type { ToolCall, ToolOutput } from '../tool';
import type { FeaturesOptions } from './options';
import { versions } from './versions';

export type UpdateOptions = FeaturesOptions & { command: 'upgrade' | 'downgrade' | 'disable' };

/** The updates for upgrade, downgrade and disable (FeatureCommand.handleUpgradeOrDowngrade, handleDisable). */
export function requestedUpdates(context: ToolCall & ToolOutput, options: UpdateOptions): readonly FeatureUpdate[] {
  const { profile } = context;
  // --metadata sets only metadata.version. --release-version also sets the other features to that release's defaults.
  const { command, metadata, releaseVersion } = options;
  const downgradeType = options.unsafe ? 'unsafe-downgrade' : 'safe-downgrade';
  const type: UpgradeType = command === 'upgrade' ? 'upgrade' : downgradeType;
  if (releaseVersion !== undefined && (metadata !== undefined || options.features.length > 0))
    throw exitError('Can not specify `release-version` with other feature flags.');
  const updates = new Map<string, FeatureUpdate>();
  if (releaseVersion !== undefined) {
    const version = metadataVersionNamed(profile, releaseVersion) ?? throwUnknownVersion(profile, releaseVersion);
    for (const [name, level] of [
      ['metadata.version', version.level] as const,
      ...defaultLevels(profile, version.level),
    ]) {
      // Level 0 disables a feature, which an upgrade may not do.
      if (type !== 'upgrade' || level > 0) updates.set(name, featureUpdate(name, level, type));
    }
  }
  if (metadata !== undefined) {
    if (versions[profile.toolVersion].deprecatesMetadata)
      context.out(' `metadata` flag is deprecated and may be removed in a future release.');
    const version = metadataVersionNamed(profile, metadata);
    if (!version && versionBeforeKraft(profile, metadata) === undefined) throwUnknownVersion(profile, metadata);
    // A version from before KRaft has the level -1, which `featureUpdate` refuses.
    updates.set('metadata.version', featureUpdate('metadata.version', version?.level ?? -1, type));
  }
  for (const text of options.features) {
    const { name, level } = command === 'disable' ? { name: text, level: 0 } : parseFeatureLevel(text);
    if (updates.has(name)) throw exitError(`Feature ${name} was specified more than once.`);
    updates.set(name, featureUpdate(name, level, type));
  }
  return [...updates.values()];
}

/** Checks an update like the client's class (org.apache.kafka.clients.admin.FeatureUpdate). */
function featureUpdate(name: string, level: number, type: UpgradeType): FeatureUpdate {
  if (level === 0 && type === 'upgrade')
    throw exitError(
      'The upgradeType flag should be set to SAFE_DOWNGRADE or UNSAFE_DOWNGRADE when the provided maxVersionLevel:0 ' +
        'is < 1.',
    );
  if (level < 0) throw exitError('Cannot specify a negative version level.');
  return { name, level, type };
}
