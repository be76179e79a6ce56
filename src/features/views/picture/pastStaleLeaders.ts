import type { ClusterView } from '../../../sim/model/turn';
import { isolatedBrokers, type StaleLeader } from '../../common/findings/staleLeaders';
import type { Scene } from './scene';
import { nameOf } from './step';

/** Finds the stale leaders of a replayed past. It has no history that says what a broker knew when it was cut off. */
export class PastStaleLeaders {
  /** The partitions that each isolated broker led when it was cut off. */
  private ledByBroker = new Map<number, readonly StaleLeader[]>();

  /** Call it for each moment, in order. */
  addTo(scene: Scene, view: ClusterView): Scene {
    const ledNow = (broker: number) =>
      scene.partitions
        .filter(({ leader }) => leader === broker)
        .map(({ topic, partition, leaderEpoch }) => ({ broker, topic, partition, leaderEpoch }));
    this.ledByBroker = new Map(isolatedBrokers(view).map((id) => [id, this.ledByBroker.get(id) ?? ledNow(id)]));
    const staleLeaders = [...this.ledByBroker.values()]
      .flat()
      .filter((led) => scene.partitions.some((each) => nameOf(each) === nameOf(led) && each.leader !== led.broker));
    return staleLeaders.length > 0 ? { ...scene, staleLeaders } : scene;
  }
}
