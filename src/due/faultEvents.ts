import { dropSlowFollower, nextLagShrinkMs } from '../cluster/slowFollowers';
import { nextStep, stepOnce } from '../log/steps';
import { brokerConfigMs } from '../model/effectiveConfig';
import { type FaultReaders, readFault } from '../model/faults';
import { isCutBy } from '../model/links';
import { isBroker } from '../model/liveness';
import type { ClusterView, DueEvent } from '../model/turn';
import { byConfig, ofBroker } from './eventCauses';

/** The due events of the present faults. */
export function faultEvents(view: ClusterView): readonly DueEvent[] {
  return view.faults().flatMap((fault) => [...(readFault(events, fault, view) ?? [])]);
}

const events: FaultReaders<[ClusterView], Iterable<DueEvent>> = {
  'slow-follower': ({ broker }, view) => lagEvent(view, broker),
  'lose-ack': 'nothing',
  stepwise: (_, view) => stepEvent(view),
  'failed-dir': 'nothing',
  cut: (fault, view) =>
    view
      .nodes()
      .filter((follower) => isBroker(follower) && view.nodes().some((leader) => isCutBy(fault, follower, leader)))
      .flatMap(({ id }) => lagEvent(view, id)),
};

/** Leaders remove a follower that does not fetch from the ISR. */
function lagEvent(view: ClusterView, broker: number): readonly DueEvent[] {
  const atMs = nextLagShrinkMs(view, broker);
  if (atMs === null) return [];
  return [
    {
      atMs: Math.max(atMs, view.nowMs),
      cause: {
        kind: 'due',
        rule: 'fell-behind',
        ...ofBroker(broker),
        ...byConfig(view, 'replica.lag.time.max.ms', view.node(broker)),
      },
      run: (turn) => dropSlowFollower(turn, broker),
    },
  ];
}

/** One follower fetches once. */
function stepEvent(view: ClusterView): readonly DueEvent[] {
  const step = nextStep(view);
  if (!step) return [];
  const { before, after, partition } = step;
  const waitMs = Math.max(1, brokerConfigMs(view, view.node(before.broker), 'replica.fetch.wait.max.ms'));
  return [
    {
      atMs: (Math.floor(view.nowMs / waitMs) + 1) * waitMs,
      cause: {
        kind: 'due',
        rule: 'fetched',
        ...ofBroker(before.broker),
        partition: `${partition.topic}-${partition.partition}`,
        fromOffset: after.fetchedOffset,
      },
      run: (turn) => void stepOnce(turn),
    },
  ];
}
