import { illegalArgument } from '../../../base/jvm/exception';
import { javaHashMapOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import { scalaSetOrder, scalaSetText } from '../../../base/jvm/scalaOrder';
import type { ResultOf, Waiting } from '../../../base/waiting';
import { invalidConfiguration } from '../../../sim/cluster/configs/configFailure';
import { alterConfigs, incrementalAlterConfigs } from '../../clients/admin/configs';
import type { AdminClient } from '../../clients/adminClient';
import { getOrExecutionException } from '../futureCalls';
import { loadProperties } from '../inputFiles';
import { Thrown } from '../thrown';
import type { ToolCall, ToolOutput } from '../tool';
import { toolsVersions } from '../versions';
import type { ConfigsOptions } from './options';
import { quotaTypes } from './quotaNames';
import { configResource, resourceConfigs } from './resources';
import { alterQuotasOrPasswords } from './users';
import { versions } from './versions';

/** The timeout of the admin call itself, and how long the tool waits for its result in Future.get. */
const alterTimeouts = { timeoutMs: 30_000, futureTimeoutMs: 60_000 } as const;

type ConfigEntry = ResultOf<typeof resourceConfigs>[number];

interface Change {
  /** The value of --entity-type. It is a plural, such as 'topics'. */
  readonly type: string;
  /** The entity's name, or '' for the default entity. */
  readonly name: string;
  readonly added: ReadonlyMap<string, string>;
  readonly deleted: readonly string[];
}

/** Runs --alter. @throws Thrown */
export function* alter(context: ToolCall & ToolOutput, admin: AdminClient, options: ConfigsOptions): Waiting<void> {
  const added = configsToAdd(context, options);
  const messageFormat = added.get('message.format.version');
  const { messageFormatWarning } = toolsVersions[context.profile.toolVersion];
  if (messageFormatWarning && messageFormat !== undefined) context.out(messageFormatWarning(messageFormat));
  const [type] = options.entityTypes;
  const name = options.entityNames[0] ?? '';
  const change: Change = { type, name, added, deleted: options.deleteConfig };
  // The entity types with quotas are users, clients and IP addresses.
  if (type in quotaTypes) yield* alterQuotasOrPasswords(admin, options, added, versions[context.profile.toolVersion]);
  else yield* alterResource(context, admin, change);
  context.out(
    name === ''
      ? `Completed updating default config for ${type} in the cluster.`
      : `Completed updating config for ${type.slice(0, -1)} ${name}.`,
  );
}

function* alterResource(context: ToolCall, admin: AdminClient, change: Change): Waiting<void> {
  const { type, name, added, deleted } = change;
  const entries = (which: 'all' | 'dynamic') => resourceConfigs(context.profile, admin, type, name, which === 'all');
  if (type === 'broker-loggers') requireKnown([...deleted, ...added.keys()], yield* entries('all'), 'broker logger');
  const { checksDeletions, replacesAllBrokerConfigs } = versions[context.profile.toolVersion];
  // In some releases the tool refuses to delete a configuration that is not set.
  const mustBeSet = checksDeletions && type !== 'broker-loggers';
  const old = mustBeSet ? yield* entries('dynamic') : [];
  if (mustBeSet) requireKnown(deleted, old, 'config');
  if (replacesAllBrokerConfigs && type === 'brokers') yield* replaceBrokerConfigs(admin, change, old);
  else yield* alterIncrementally(admin, change);
}

function* alterIncrementally(admin: AdminClient, { type, name, added, deleted }: Change): Waiting<void> {
  // A null value deletes the configuration.
  const changes = [...added, ...deleted.map((key) => [key, null] as const)];
  yield* getOrExecutionException(() =>
    incrementalAlterConfigs(admin, configResource(type, name), changes, alterTimeouts),
  );
}

function requireKnown(names: readonly string[], entries: readonly ConfigEntry[], entryKind: string): void {
  const unknown = names.filter((name) => !entries.some((entry) => entry.name === name));
  if (unknown.length > 0) throw new Thrown(invalidConfiguration(`Invalid ${entryKind}(s): ${unknown.join()}`));
}

/**
 * Tools up to 3.9 replace all dynamic configurations of a broker at once. They cannot read sensitive values, so they
 * refuse a change that would lose one.
 */
function* replaceBrokerConfigs(admin: AdminClient, change: Change, old: readonly ConfigEntry[]): Waiting<void> {
  const { type, name, added, deleted } = change;
  const all = new Map<string, string | null>([...old.map((entry) => [entry.name, entry.value] as const), ...added]);
  for (const key of deleted) all.delete(key);
  const configs = new Map<string, string>();
  const sensitiveNames: string[] = [];
  for (const [key, value] of all) {
    // Brokers return null instead of a sensitive value.
    if (value === null) sensitiveNames.push(key);
    else configs.set(key, value);
  }
  if (sensitiveNames.length > 0) {
    const set = scalaSetText(scalaSetOrder(sensitiveNames, javaStringHash));
    const message = `All sensitive broker config entries must be specified for --alter, missing entries: ${set}`;
    throw new Thrown(invalidConfiguration(message));
  }
  yield* getOrExecutionException(() => alterConfigs(admin, configResource(type, name), configs, alterTimeouts));
}

/** The configurations from --add-config or --add-config-file. @throws Thrown for an invalid file */
export function configsToAdd(context: ToolCall, options: ConfigsOptions): ReadonlyMap<string, string> {
  const { addConfig, addConfigFile } = options;
  if (addConfigFile === undefined) return new Map(addConfig);
  const configs = loadProperties(context, addConfigFile);
  const { configNamePattern } = versions[context.profile.toolVersion];
  const invalid = javaHashMapOrder([...configs.keys()]).find((key) => configNamePattern?.test(key) === false);
  if (invalid !== undefined) throw new Thrown(illegalArgument(`Invalid character found for config key: ${invalid}`));
  return configs;
}
