import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Phrase } from '../../../base/text/phrase';
import { minInsyncReplicas } from '../../../sim/model/effectiveConfig';
import { isBroker } from '../../../sim/model/liveness';
import { LogConfig } from '../../../sim/model/logConfig';
import type { ClusterView } from '../../../sim/model/turn';
import { limitOf } from '../../common/harm/protections';
import type { Call } from './call';
import { settingsOf, type TypedSetting } from './settingPlaces';
import { topicsOf } from './targets';

// What a command does that Kafka cannot take back. Each effect is a phrase that can follow "this".

/** An action is the options or the subcommand that a call must have. */
const lastingActions: readonly (readonly [tool: RegExp, actions: readonly string[], effect: Phrase])[] = [
  [/topic/i, ['delete'], ['deletes the whole topic with its records']],
  [/topic/i, ['alter partitions'], ['adds partitions, which cannot be removed and move keys']],
  [/group/i, ['delete', 'delete-offsets'], ["deletes the group's committed offsets"]],
  [/group/i, ['reset-offsets execute'], ["overwrites the group's committed offsets"]],
  [/delete-?records/i, ['offset-json-file'], ['deletes records']],
  [/reassign/i, ['execute', 'cancel'], ['can delete replicas']],
  [/config/i, ['add-config-file'], ['applies all settings of the file']],
  [/acl/i, ['remove'], ['removes access rules']],
  [/transaction/i, ['abort', 'forceTerminateTransaction'], ['discards the records of the transaction']],
  [
    /feature|cluster|quorum|storage/i,
    ['upgrade', 'downgrade', 'disable', 'upgrade-all', 'downgrade-all', 'unregister', 'remove-controller', 'format'],
    ['makes a change that may be final'],
  ],
];

const uncleanLeader: Phrase = ['lets a replica lead that may lack acknowledged records'];

/** @param view without it, each retention counts as a shorter one */
export function lastingEffectOf(call: Call, view: ClusterView | undefined): Phrase | undefined {
  const ofSettings = settingsOf(call).map((setting) => lastingEffectOfSetting(call, setting, view));
  return lastingEffectOfAction(call) ?? ofSettings.find((effect) => effect !== undefined);
}

export function lastingEffectOfAction(call: Call): Phrase | undefined {
  if (call.value('election-type')?.toLowerCase() === 'unclean') return uncleanLeader;
  const ofTool = lastingActions.filter(([tool]) => tool.test(call.program));
  return ofTool.find(([, actions]) => actions.some((action) => call.does(action)))?.[2];
}

/** A setting without a value is being deleted, so a default of any size applies. */
export function lastingEffectOfSetting(
  call: Call,
  setting: TypedSetting,
  view: ClusterView | undefined,
): Phrase | undefined {
  const name = nameAtTopic(call, setting);
  const value = setting.value?.trim().toLowerCase();
  const isBelow = (present: (cluster: ClusterView, topic: string, brokerId: number) => number) => {
    if (!view) return true;
    const brokers = view.nodes().filter(isBroker);
    const limits = topicsOf(call, view).flatMap((topic) => brokers.map(({ id }) => present(view, topic, id)));
    return limits.some((limit) => !(limitOf(Number(value)) >= limitOf(limit)));
  };
  switch (name) {
    case 'unclean.leader.election.enable':
      return value === 'false' ? undefined : uncleanLeader;
    case 'min.insync.replicas':
      if (!isBelow(minInsyncReplicas)) return undefined;
      return ['can let fewer replicas acknowledge a write'];
    case 'retention.ms':
    case 'retention.bytes':
    case 'delete.retention.ms':
    case 'min.compaction.lag.ms':
    case 'max.compaction.lag.ms':
      if (value === '-1' || !isBelow((cluster, topic, id) => new LogConfig(cluster, topic, id).number(name)))
        return undefined;
      return ['can remove records'];
    case 'cleanup.policy':
    case 'local.retention.ms':
    case 'local.retention.bytes':
    case 'remote.log.delete.on.disable':
      return ['can remove records'];
    default:
      return undefined;
  }
}

export function nameAtTopic({ profile }: Call, { level, name }: TypedSetting): string | undefined {
  if (level !== 'broker') return level === 'topic' ? name : undefined;
  return [...configCatalog(profile.id).topic.values()].find(({ brokerConfigName }) => brokerConfigName === name)?.name;
}
