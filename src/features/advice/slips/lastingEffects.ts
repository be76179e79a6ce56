import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { Phrase } from '../../../base/text/phrase';
import { isBroker } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { protectionOn } from '../../common/harm/protections';
import {
  type Danger,
  protectsRecords,
  type RiskySettingName,
  settingRisks,
  weakens,
} from '../../common/harm/settingRisks';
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

const effectsOfDangers: Readonly<Partial<Record<Danger, Phrase>>> = {
  'unclean-leader': uncleanLeader,
  'fewer-copies': ['can let fewer replicas acknowledge a write'],
  'removed-records': ['can remove records'],
};

export function lastingEffectOfSetting(
  call: Call,
  setting: TypedSetting,
  view: ClusterView | undefined,
): Phrase | undefined {
  const name = nameAtTopic(call, setting) ?? '';
  if (!protectsRecords(name) || !mayWeaken(call, name, setting.value?.trim().toLowerCase(), view)) return undefined;
  return effectsOfDangers[settingRisks[name].danger];
}

/** @param value undefined if the command deletes the setting, so that a default of any size applies */
function mayWeaken(
  call: Call,
  name: RiskySettingName,
  value: string | undefined,
  view: ClusterView | undefined,
): boolean {
  const { safer, danger } = settingRisks[name];
  if (safer !== 'higher') return safer === 'fewer' || value !== 'false';
  if (danger === 'removed-records' && value === '-1') return false;
  if (!view) return true;
  const brokers = view.nodes().filter(isBroker);
  const present = topicsOf(call, view).flatMap((topic) => brokers.map(({ id }) => protectionOn(view, topic, id, name)));
  return present.some((old) => !value || Number.isNaN(Number(value)) || weakens(name, old, value));
}

export function nameAtTopic({ profile }: Call, { level, name }: TypedSetting): string | undefined {
  if (level !== 'broker') return level === 'topic' ? name : undefined;
  return [...configCatalog(profile.id).topic.values()].find(({ brokerConfigName }) => brokerConfigName === name)?.name;
}
