import { compareTexts } from '../../../base/compareTexts';
import { type JavaException, throwableText } from '../../../base/jvm/exception';
import { metadataVersionText } from '../../../base/profiles/metadataVersions';
import type { Profile } from '../../../base/profiles/profile';
import type { Waiting } from '../../../base/waiting';
import {
  describeFeatures,
  type FeatureMetadata,
  type FeatureUpdate,
  updateFeatures,
} from '../../clients/admin/features';
import type { AdminClient } from '../../clients/adminClient';
import { CallFailed } from '../../clients/callFailures';
import { exceptionOf } from '../../clients/exceptions';
import { openAdminFor } from '../adminSession';
import { failUncaught } from '../failures';
import { featureDependencies, versionMapping } from '../featureMapping';
import { getOrExecutionException } from '../futureCalls';
import { printLines } from '../output';
import { runCommand } from '../runCommand';
import { exitError } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { toolsVersions } from '../versions';
import { type FeaturesOptions, parseFeaturesOptions } from './options';
import { requestedUpdates, type UpdateOptions } from './updates';
import { versions } from './versions';

/** kafka-features (kafka.admin.FeatureCommand in 2.8, org.apache.kafka.tools.FeatureCommand since). */
export const features: Tool<BasicContext> = (context) => {
  const parsed = parseFeaturesOptions(context.argv, context.profile);
  return runCommand(context, parsed, (options) => run(context, options), fail);
};

function* run(context: BasicContext, options: FeaturesOptions): Waiting<void> {
  const { profile } = context;
  if (options.command === 'version-mapping')
    return printLines(context, versionMapping(profile, options.releaseVersion));
  if (options.command === 'feature-dependencies')
    return printLines(context, featureDependencies(profile, options.features));
  const admin = openAdminFor(context, options);
  switch (options.command) {
    case 'upgrade-all':
    case 'downgrade-all':
      // Only Kafka 2.8 has these commands. It has no feature that can be changed, so the tool only reads the features.
      yield* getOrExecutionException(() => describeFeatures(admin));
      return;
    case 'describe': {
      const { nodeId } = options;
      if (nodeId !== undefined && nodeId < 0) throw exitError(`Invalid node id ${nodeId}: must be non-negative.`);
      const metadata = yield* getOrExecutionException(() => describeFeatures(admin, nodeId));
      return printLines(context, describedFeatures(profile, metadata));
    }
    default:
      yield* update(context, admin, options);
  }
}

function* update(context: ToolCall & ToolOutput, admin: AdminClient, options: UpdateOptions): Waiting<void> {
  const { command, dryRun } = options;
  const updates = requestedUpdates(context, options);
  if (updates.length === 0) throw exitError(`You must specify at least one feature to ${command}`);
  const errors = yield* sendUpdates(admin, updates, dryRun);
  for (const { name, level } of [...updates].sort((a, b) => compareTexts(a.name, b.name))) {
    const message = errors.get(name);
    const target = command === 'disable' ? `disable ${name}` : `${command} ${name} to ${level}`;
    const done = command === 'disable' ? 'disabled.' : `${command}d to ${level}.`;
    if (message !== undefined) context.out(`${dryRun ? 'Can not' : 'Could not'} ${target}. ${message}`);
    else context.out(`${name}${dryRun ? ' can be ' : ' was '}${done}`);
  }
  if (errors.size > 0) throw exitError(`${errors.size} out of ${updates.length} operation(s) failed.`);
}

/**
 * Returns the error message of each failed update, by feature; null if the exception has no message. If the whole call
 * fails, all updates get the message of that exception.
 */
function* sendUpdates(
  admin: AdminClient,
  updates: readonly FeatureUpdate[],
  dryRun: boolean,
): Waiting<ReadonlyMap<string, string | null>> {
  try {
    const failed = [...(yield* updateFeatures(admin, updates, dryRun))].filter(
      ([, { errorCode }]) => errorCode !== 'NONE',
    );
    return new Map(failed.map(([name, failure]) => [name, exceptionOf(failure).message]));
  } catch (error) {
    if (!(error instanceof CallFailed)) throw error;
    return new Map(updates.map(({ name }) => [name, error.thrown.message]));
  }
}

/**
 * Prints the message of an exception in one line. The Scala tool of 2.8 prints the stack trace instead. That tool does
 * not catch exceptions while it reads its options, so the JVM prints those.
 */
function fail(context: ToolCall & ToolOutput, thrown: JavaException, thrownIn: 'options' | 'command'): number {
  const isScala = toolsVersions[context.profile.toolVersion].uncaughtPrintedBy === 'jvm';
  if (isScala && thrownIn === 'options') return failUncaught(context, thrown);
  if (isScala) context.err('');
  context.err(isScala ? `Error encountered when executing command: ${throwableText(thrown)}` : String(thrown.message));
  return 1;
}

/** The output of `describe`, sorted by feature (FeatureCommand.handleDescribe). */
function describedFeatures(profile: Profile, { supported, finalized, epoch }: FeatureMetadata): readonly string[] {
  const { widths, separator } = versions[profile.toolVersion].columns;
  return [...supported.keys()].sort().map((name) => {
    const text = (level: number) => (name === 'metadata.version' ? metadataVersionText(profile, level) : String(level));
    const { min, max } = supported.get(name)!;
    const cells: readonly (readonly [label: string, value: string])[] = [
      ['Feature', name],
      ['SupportedMinVersion', text(min)],
      ['SupportedMaxVersion', text(max)],
      ['FinalizedVersionLevel', text(finalized.get(name) ?? 0)],
      ['Epoch', epoch === null ? '-' : String(epoch)],
    ];
    return cells.map(([label, value], column) => `${label}: ${value.padEnd(widths[column] ?? 0)}`).join(separator);
  });
}
