import type { NumberSetting } from '../../../../base/profiles/settingValues';
import type { Phrase } from '../../../../base/text/phrase';
import { brokersWithFewControllers } from '../../../../sim/cluster/kraft/controllerSearch';
import { lacksMuch } from '../../../../sim/log/largeCopies';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { brokerSetting } from '../../../../sim/model/effectiveConfig';
import { parseFault } from '../../../../sim/model/faults';
import { isCutBy } from '../../../../sim/model/links';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';
import { deliveryTimeoutMs } from '../../../common/command/cluster/deliveryTimeout';
import { type FailureKind, type Goal, isRackKind } from '../terms';
import type { Places } from './places';

/** Something that the search does not know or leaves out. The true numbers may then be lower. */
export interface Doubt {
  readonly text: Phrase;
  /** Whether it can lower this number to `failureCount` or less. Without this function, it can lower every number. */
  readonly affects?: (kind: FailureKind, goal: Goal, failureCount: number) => boolean;
  /** The answer says it anyway, so only a failed `--require` repeats it. */
  readonly isQuiet?: true;
}

export function* doubtsAbout(view: ClusterView, places: Places): Iterable<Doubt> {
  if (hasOtherFaults(view)) yield { text: ['The search leaves out slow links, cut-off clients and faults of disks.'] };
  if (view.nodes().some((node) => isStartingBroker(node) && (view.catchUpTimeMs() > 0 || lacksMuch(view, node.id))))
    yield { text: ['The search leaves out the time that a starting broker needs to catch up.'] };
  yield* doubtsAboutTimeouts(view);
  const exposedIds = brokersWithFewControllers(view);
  if (exposedIds.length > 0)
    yield {
      text: [
        'These brokers may be fenced after an election, because their settings name too few controllers: {0}',
        exposedIds.join(', '),
      ],
      affects: (_kind, _goal, failureCount) => failureCount > 0,
    };
  if (places.lacksRacksOfVoters)
    yield {
      text: ['It assumes that no rack holds a majority of the voters. Give their racks: --controller-racks a,b,c'],
      affects: (kind, _, failureCount) => isRackKind(kind) && failureCount > 0,
    };
  const { racksSpelledAlike } = places;
  if (racksSpelledAlike)
    yield {
      text: ['The racks {0} and {1} differ only in spelling, but count as two.', ...racksSpelledAlike],
      affects: () => true,
    };
}

function* doubtsAboutTimeouts(view: ClusterView): Iterable<Doubt> {
  const { sessions, quorum } = view.controller;
  const brokers = view.nodes().filter(isBroker);
  const owners = brokers.map((broker) => sessions.timeoutOwner(view, broker));
  const timeouts: readonly (readonly [NumberSetting, typeof owners])[] = [
    [sessions.timeoutConfig, owners],
    ['replica.lag.time.max.ms', brokers],
    ...(quorum.brokersUseKraft ? [['controller.quorum.fetch.timeout.ms', owners] as const] : []),
  ];
  for (const [name, nodes] of timeouts) {
    const values = new Set(nodes.map((node) => brokerSetting(view, node, name)));
    const longestMs = Math.max(...values);
    if (longestMs > deliveryTimeoutMs)
      yield {
        text: ['One failure can stop writes until a timeout ends, which takes {0} s ({1}).', longestMs / 1000, name],
        affects: (_, goal, failureCount) => goal !== 'lose' && failureCount > 0,
      };
    if (values.size > 1 && name === sessions.timeoutConfig)
      yield { text: ['The search assumes that all brokers have the same {0}, but they differ.', name] };
  }
}

function hasOtherFaults(view: ClusterView): boolean {
  const brokers = view.nodes().filter(isBroker);
  return view
    .faults()
    .map(parseFault)
    .some((fault) => {
      if (fault.kind === 'cut') return brokers.some((broker) => isCutBy(fault, 'clients', broker));
      return fault.kind === 'delay' || 'dir' in fault;
    });
}

function isStartingBroker(node: ClusterNode): boolean {
  return isBroker(node) && node.process === 'running' && !node.incarnationRegistered;
}
