import { parseSetting } from '../../../../../base/profiles/settingValues';
import { partitionText } from '../../../../../base/protocol/topicPartition';
import type { Phrase } from '../../../../../base/text/phrase';
import type { Partition } from '../../../../../sim/model/cluster';
import { controllerProfile } from '../../../../../sim/model/controllerProfile';
import { controllerSetting, uncleanElectionEnabled } from '../../../../../sim/model/effectiveConfig';
import { servingBrokerIds } from '../../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../../sim/model/topicNames';
import { ofController } from './blockers';
import { uncleanElectionReason } from './partitionReasons';
import { blockedBy, explained, firstReason, inOneText, type Reason, reasonText } from './reason';

const setting = 'unclean.leader.election.enable';
const interval = 'unclean.leader.election.interval.ms';

/**
 * Why a partition still has no leader, after a tool has allowed unclean elections.
 * @param firstOffset the history's offset when the tool began
 */
export function uncleanSettingNote(view: StoredCluster, firstOffset: number): Phrase | undefined {
  const changes = [...view.past.records({ type: 'ConfigRecord', firstOffset })].flatMap(({ record }) =>
    record.type === 'ConfigRecord' && record.name === setting ? [record] : [],
  );
  const isMeant = ({ topic }: Partition) =>
    changes.some(
      ({ resourceType, resourceName, value }) =>
        (resourceType === 'broker' || resourceName === topic) &&
        (value === null ? uncleanElectionEnabled(view, topic) : parseSetting.boolean(value)),
    );
  const partitions = changes.length === 0 ? [] : [...view.partitionsWithoutLeader()].flat().filter(isMeant);
  partitions.sort((one, other) => Number(isInternalTopic(one.topic)) - Number(isInternalTopic(other.topic)));
  // A coming election matters most, because it may lose records.
  return reasonText(
    firstReason(partitions, (each) => comingElection(view, each)) ??
      firstReason(partitions, (each) => whyNoElection(view, each)),
  );
}

const hasOnlineReplica = (view: StoredCluster, partition: Partition): boolean =>
  partition.replicas.some((id) => servingBrokerIds(view).has(id) && !view.isOffline(partition, id));

function comingElection(view: StoredCluster, partition: Partition): Reason | undefined {
  if (controllerProfile(view).uncleanElection !== 'on-interval') return undefined;
  if (!uncleanElectionEnabled(view, partition.topic) || !hasOnlineReplica(view, partition)) return undefined;
  const [name, seconds] = [partitionText(partition), controllerSetting(view, interval) / 1000];
  const text = inOneText([
    [
      '{0} has no leader yet: a KRaft controller acts on this setting at its periodic check, every {1} s.',
      name,
      seconds,
    ],
    ['Let that time pass ({0}), or run an unclean election with kafka-leader-election.', 'kafka-lab settle'],
    ['Either way, the records that the new leader lacks are lost.'],
  ]);
  return explained(text, name);
}

function whyNoElection(view: StoredCluster, partition: Partition): Reason | undefined {
  if (!hasOnlineReplica(view, partition)) return uncleanElectionReason(view, partition);
  const name = partitionText(partition);
  const effect: Phrase = ['{0} has no leader', name];
  if (uncleanElectionEnabled(view, partition.topic)) return blockedBy(effect, ofController(view), name);
  const cause: Phrase = view.configs('topic', partition.topic).has(setting)
    ? ["the topic's own {0} overrides the brokers' value", `${setting}=false`]
    : ['the controller elects leaders, and it still has {0}', `${setting}=false`];
  return blockedBy(effect, [cause], name);
}
