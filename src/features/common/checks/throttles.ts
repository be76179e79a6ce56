import { settingIn } from '../../../base/profiles/settingValues';
import type { Phrase } from '../../../base/text/phrase';
import { hasProcess, isBroker } from '../../../sim/model/liveness';
import type { PastConfigs } from '../../../sim/model/pastConfigs';
import type { ClusterView } from '../../../sim/model/turn';

const sides = ['leader', 'follower'] as const;
const replicaLists = sides.map((side) => `${side}.replication.throttled.replicas`);
const rates = [
  ...sides.map((side) => `${side}.replication.throttled.rate`),
  'replica.alter.log.dirs.io.max.bytes.per.second',
];
/** The resource name of the settings for all brokers. */
const allBrokers = '';

/** One sentence for each setting of a throttle. A retired broker does not count, because no tool can change it. */
export function throttleSettings(view: ClusterView): readonly Phrase[] {
  const namesIn = (type: 'topic' | 'broker', resource: string) =>
    (type === 'topic' ? replicaLists : rates).filter((name) => view.configs(type, resource).get(name));
  const brokers = view.nodes().filter((node) => isBroker(node) && (node.registered || hasProcess(node)));
  return [
    ...view
      .topics()
      .flatMap(({ name }) => namesIn('topic', name).map((each): Phrase => ['{0} is set for topic {1}', each, name])),
    ...brokers.flatMap(({ id }) =>
      namesIn('broker', String(id)).map((each): Phrase => ['{0} is set for broker {1}', each, id]),
    ),
    ...namesIn('broker', allBrokers).map((each): Phrase => ['{0} is set as the default of all brokers', each]),
  ];
}

/** A follower that copies a partition from its leader. */
interface Copy {
  readonly topic: string;
  readonly partition: number;
  readonly leader: number;
  readonly follower: number;
}

/** Whether one side had a rate, and the topic listed its replica. */
export function wasThrottled(past: PastConfigs, copy: Copy): boolean {
  return sides.some((side) => {
    const resources = [String(copy[side]), ...(past.profile.appliesDefaultRate ? [allBrokers] : [])];
    const hasRate = resources.some((each) => past.configs('broker', each).has(`${side}.replication.throttled.rate`));
    const listed = settingIn(past.configs('topic', copy.topic), `${side}.replication.throttled.replicas`) ?? [];
    return hasRate && (listed.includes('*') || listed.includes(`${copy.partition}:${copy[side]}`));
  });
}
