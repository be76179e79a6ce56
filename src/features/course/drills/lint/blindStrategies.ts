import type { Message } from '../../../../base/text/phrase';
import { isBroker } from '../../../../sim/model/liveness';
import type { ClusterView } from '../../../../sim/model/turn';

/** Commands that a learner can type without understanding the incident. */
export const blindStrategies = {
  'doing nothing': () => ['kafka-lab clock advance 15m'],
  'restarting everything': (view) => {
    const controllersFirst = [...view.nodes()].sort((one, other) => Number(isBroker(one)) - Number(isBroker(other)));
    const run = (verbs: readonly string[]) =>
      controllersFirst.flatMap((node) =>
        verbs.map((verb) => `kafka-lab ${isBroker(node) ? 'broker' : 'controller'} ${verb} ${node.id}`),
      );
    return [...run(['start']), ...run(['kill', 'start'])];
  },
  'forcing an unclean election': (view) => {
    const servers = view
      .nodes()
      .filter(isBroker)
      .map(({ host, port }) => `${host}:${port}`);
    return [
      `kafka-leader-election --bootstrap-server ${servers.join()} --election-type unclean --all-topic-partitions`,
    ];
  },
} as const satisfies Readonly<Record<string, (view: ClusterView) => readonly string[]>>;

export type StrategyName = keyof typeof blindStrategies;

/** A smaller set of drills has no meaningful quarter. */
const minDrillCount = 4;

/** A message for each strategy that passes more than a quarter of the drills. @param passes those of each drill */
export function blindStrategyErrors(passes: readonly (readonly string[])[]): readonly Message[] {
  if (passes.length < minDrillCount) return [];
  return (Object.keys(blindStrategies) as StrategyName[]).flatMap((name): Message[] => {
    const count = passes.filter((each) => each.includes(name)).length;
    return count * 4 > passes.length
      ? [['{0} passes {1} of {2} drills. At most a quarter may pass', [name], count, passes.length]]
      : [];
  });
}
