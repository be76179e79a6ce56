import { topicConfigDescriber } from '../../../../sim/cluster/configs/describeTopicConfigs';
import { brokerConfigState, catalogOf, firstLiveBroker } from '../../../../sim/cluster/nodeConfigs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { protectsRecords, weakens } from '../../../common/harm/settingRisks';
import type { Change } from './facts';

/** A change of the value that applies to a topic, which is that of the brokers if the topic has none. */
export interface TopicSetting {
  readonly topic: string;
  readonly setting: string;
  readonly isSame: boolean;
  /** The topic can now lose or refuse records that it would have kept. */
  readonly isLessSafe: boolean;
}

/** Undefined for any other kind of change. */
export function topicSettingOf(view: StoredCluster, { name, before, after }: Change): TopicSetting | undefined {
  const [, topic, setting] = /^topic (\S+) config (.+)$/s.exec(name) ?? [];
  if (!topic || !setting) return undefined;
  const describe = topicConfigDescriber(catalogOf(view), brokerConfigState(view, firstLiveBroker(view)));
  const inherited = describe(new Map()).find((each) => each.name === setting)?.value ?? '';
  const [old, now] = [before ?? inherited, after ?? inherited];
  const smallestIsr = Math.min(...view.partitions(view.topic(topic)!).map(({ isr }) => isr.length));
  return {
    topic,
    setting,
    isSame: old === now,
    isLessSafe:
      old !== now &&
      ((protectsRecords(setting) && weakens(setting, old, now)) || refusesMore(setting, old, now, smallestIsr)),
  };
}

function refusesMore(setting: string, old: string, now: string, smallestIsr: number): boolean {
  if (setting === 'min.insync.replicas') return Number(now) > smallestIsr;
  return setting === 'max.message.bytes' && weakens(setting, old, now);
}

export const isThrottle = ({ name }: Change): boolean =>
  /\.replication\.throttled\.(?:rate|replicas)$|log\.dirs\.io\.max\.bytes\.per\.second$/.test(name);
