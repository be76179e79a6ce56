import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import { offering, type Phrase } from '../../../base/text/phrase';
import { succeeds } from '../../../base/unlessFailed';
import { hasReplicaOutsideIsr } from '../../../sim/model/catchUp';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { changedProperties } from '../../../sim/operations/nodes';
import { RefusedOperation } from '../../../sim/operations/operation';
import { partitionAtRisk } from '../../common/command/cluster/lossRisk';
import { suggestedCommand } from '../../common/command/hints/suggestedCommand';
import type { Call } from './call';
import { settingsOf } from './settingPlaces';

const maxListedIds = 12;

/**
 * How to change the settings of a call that brokers read only at their start. The command has real ids only if a
 * rolling restart is harmless now. Undefined if it may lose records, or if a broker would refuse the settings.
 * @param view undefined in a drill
 */
export function restartWithSettings(call: Call, view: StoredCluster | undefined): Phrase | undefined {
  const { broker: known, dynamicBroker } = configCatalog(call.profile.id);
  const settings = settingsOf(call).filter(({ name }) => known.has(name) && !dynamicBroker.names.includes(name));
  const changes = Object.fromEntries(settings.map(({ name, value = '' }) => [name, value.replace(/^\[(.*)\]$/, '$1')]));
  const options = Object.entries(changes).flatMap(([name, value]) => ['--broker-config', `${name}=${value}`]);
  const withIds = (ids: readonly string[]) => suggestedCommand(['kafka-lab', 'broker', 'restart', ...ids, ...options]);
  const forLater = offering('outage', ['Here, when all replicas are in sync: {0}', withIds(['ID'])]);
  if (!view) return forLater;
  const brokers = view.nodes().filter(isBroker);
  const typedId = call.value('entity-name', 'broker');
  const chosen = brokers.filter(({ id }) => typedId === undefined || String(id) === typedId);
  const isAccepted = chosen.every((each) => succeeds(() => changedProperties(view, each, changes), RefusedOperation));
  if (chosen.length === 0 || !isAccepted || partitionAtRisk(view, 'outage')) return undefined;
  const isHealthy = brokers.every(({ id, process }) => process === 'running' && !hasReplicaOutsideIsr(view, id));
  if (!isHealthy || chosen.length > maxListedIds) return forLater;
  return offering('outage', [
    'Here, this command edits the file and restarts: {0}',
    withIds(chosen.map(({ id }) => String(id))),
  ]);
}
