import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Knowledge } from '../../../sim/model/knowledge';
import type { ClusterView } from '../../../sim/model/turn';
import type { SavedCluster } from './savedCluster';
import { differingSettings } from './unprovedSettings';

// A setting that the copy lacks makes every verdict "unknown", unless one of these two lists has it.

/** The settings that a rehearsal can do without. `unprovedSettings` and `oldFormatNames` check some of their values. */
const harmless: readonly RegExp[] = [
  // The copy gets these facts in another way, and knows whether it has read them.
  /^(?:broker\.id|node\.id|process\.roles|(?:metadata\.)?log\.dirs?|authorizer\..*)$/,
  /^controller\.quorum\.(?:voters|bootstrap\.servers|auto\.join\.enable)$/,
  // Addresses and security. The ISRs show that those of the leaders work.
  /^(?:advertised\.)?(?:host\.name|port)$|^zookeeper\.(?!metadata\.migration\.enable)|listener|ip\.overrides/,
  /^(?:security|sasl|principal|config\.providers)\b|ssl\.|password|secret|master\.key|^super\.users$|^allow\.everyone/,
  // Plugins that only watch, or that decide only about clients and new topics.
  /reporters$|^(?:kafka\.csv\.)?metrics\.|^(?:replica\.selector|client\.quota\.callback|create\.topic\.policy)\./,
  // Formats, the removal of old records, the tuning of tiered storage, and groups.
  /(?:protocol|format)\.version$|^(?:log\.)?(?:retention|segment|roll|cleaner)\.|^(?:group|offsets|share)\./,
  /^remote\.log\.(?!storage\.system\.enable)|^(?:rsm|rlmm)\.config\./,
];

/** The settings that can refuse or stop a reassignment, but do not matter if a broker stops. */
const onlyForPlans: readonly string[] = [
  'cordoned.log.dirs',
  'alter.config.policy.class.name',
  'remote.log.storage.system.enable',
];

/** Whether a setting may change the result of a rehearsal. */
export function mayMatter(name: string): boolean {
  return !harmless.some((pattern) => pattern.test(name));
}

/**
 * Compares the brokers of the copy with the original, and names the settings that it lacks and that may matter.
 * @param otherNames the settings of topics that the copy lacks
 */
export function droppedSettingsOf(
  view: ClusterView,
  cluster: SavedCluster,
  otherNames: Iterable<string>,
): Pick<Knowledge, 'droppedSettings' | 'droppedPlanSettings'> {
  const all = new Set([...otherNames, ...uncopiedNames(view, cluster), ...unprintedNames(view, cluster)]);
  const names = [
    ...new Set([...[...all].filter(mayMatter), ...differingSettings(cluster), ...oldFormatNames(cluster)]),
  ].sort();
  const droppedSettings = names.filter((name) => !onlyForPlans.includes(name));
  const droppedPlanSettings = names.filter((name) => onlyForPlans.includes(name));
  return {
    ...(droppedSettings.length > 0 && { droppedSettings }),
    ...(droppedPlanSettings.length > 0 && { droppedPlanSettings }),
  };
}

/**
 * Before 0.11, records and requests have no leader epoch. A follower then truncates to its high watermark, and a
 * restart can lose acknowledged records (Log.initializeLeaderEpochCache, ReplicaFetcherThread).
 */
function* oldFormatNames({ brokers, defaultConfigs, topics, topicConfigs }: SavedCluster): Iterable<string> {
  const ofBrokers = [...brokers.values()].flatMap(({ staticConfigs, dynamicConfigs }) => [
    staticConfigs,
    dynamicConfigs,
  ]);
  const ofTopics = [...topics.values()].map(({ nonDefaultConfigs }) => nonDefaultConfigs);
  for (const configs of [defaultConfigs, ...ofBrokers, ...ofTopics, ...topicConfigs.values()]) {
    for (const [name, value] of configs ?? [])
      if (/(?:protocol|format)\.version$/.test(name) && /^0\.(?:8|9|10)\b/.test(value)) yield name;
  }
}

function* uncopiedNames(view: ClusterView, { brokers, defaultConfigs }: SavedCluster): Iterable<string> {
  const definitions = configCatalog(view.profile.id).broker;
  const missingIn = (copied: ReadonlyMap<string, string>, original: ReadonlyMap<string, string> = new Map()) =>
    [...original]
      .filter(([name, value]) => !copied.has(name) && value !== '' && value !== definitions.get(name)?.defaultValue)
      .map(([name]) => name);
  yield* missingIn(view.configs('broker', ''), defaultConfigs);
  for (const [id, { staticConfigs, dynamicConfigs }] of brokers) {
    yield* missingIn(new Map(Object.entries(view.node(id)!.properties)), staticConfigs);
    yield* missingIn(view.configs('broker', String(id)), dynamicConfigs);
  }
}

/**
 * A broker prints every setting of its release, so a missing line may have had any value. If no broker has it, the
 * original may run another release. But two releases never differ in only one setting.
 */
function* unprintedNames(view: ClusterView, { brokers, brokersWithPartialConfigs }: SavedCluster): Iterable<string> {
  const printed = [...brokers].flatMap(([id, { printedNames }]) =>
    printedNames && !brokersWithPartialConfigs.has(id) ? [printedNames] : [],
  );
  const definitions = [...configCatalog(view.profile.id).broker.values()];
  const names = definitions.filter(({ isInternal }) => !isInternal).map(({ name }) => name);
  const absentNames = names.filter((name) => !printed.some((each) => each.has(name)));
  if (absentNames.length === 1) yield* absentNames;
  yield* names.filter((name) => !absentNames.includes(name) && !printed.every((each) => each.has(name)));
}
