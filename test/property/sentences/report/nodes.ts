import { type Hearing, type Judges, judge, partOfValue, type Verdict } from '../judge';
import type { Node } from '../moment';
import { hasSession, haveRole, holdsForAll, isActiveController, isFrozenWithoutController, runs } from '../trials';
import { command, nodes, textLike } from '../values';

type NodeCheck = (node: Node, earlier: Node | undefined, hearing: Hearing) => Verdict | Promise<Verdict>;

export const nodesThat = (check: NodeCheck) =>
  judge(
    [nodes],
    (hearing, named) =>
      haveRole(hearing.now, named) &&
      holdsForAll(named.ids, (id) => check(hearing.now.node(id), hearing.before.node(id), hearing)),
  );

const answers = ({ state, address }: Node, { now }: Hearing) => state !== undefined && now.answersAt(address);

const became = (process: string) =>
  nodesThat(
    async (node, earlier, hearing) =>
      node.process === process && earlier?.process !== process && !(await answers(node, hearing)),
  );

/** The process runs before and after the command, and these events of it lie between. */
const wentThrough =
  (event: RegExp): NodeCheck =>
  async (node, earlier, { before, now }) => {
    const events = (await now.eventsSince(before)).filter((each) => each.kind === 'node' && each.node === node.id);
    return runs(node) && runs(earlier!) && event.test(events.map(({ what }) => what).join('\n'));
  };

const restarted = wentThrough(/process started/);
const address = textLike('localhost:\\d+');
const removed = judge([nodes], ({ before, now }, { ids }) => ids.every((id) => before.node(id) && !now.node(id)));

const forOneAndSeveral = [
  ['{0} has crashed.', '{0} have crashed.', became('killed')],
  ['{0} is paused.', '{0} are paused.', became('paused')],
  ['{0} has exited with an error.', '{0} have exited with an error.', nodesThat(({ hasExited }) => hasExited === true)],
  ['{0} has stopped.', '{0} have stopped.', became('stopped')],
  ['{0} is removed.', '{0} are removed.', removed],
  ['{0} is new.', '{0} are new.', nodesThat((_, earlier) => earlier === undefined)],
  ['{0} is running again.', '{0} are running again.', nodesThat((node, earlier) => runs(node) && !runs(earlier!))],
  ['{0} was paused for a while.', '{0} were paused for a while.', nodesThat(wentThrough(/^(?!.*started).*frozen/s))],
  [
    'The session of {0} has ended.',
    'The sessions of {0} have ended.',
    nodesThat((node, earlier) => hasSession(earlier!) && !hasSession(node)),
  ],
  [
    '{0} has joined the cluster.',
    '{0} have joined the cluster.',
    nodesThat((node, earlier) => runs(node) && hasSession(node) && !hasSession(earlier!)),
  ],
  [
    '{0} has restarted.',
    '{0} have restarted.',
    nodesThat((node, ...rest) => node.state !== 'joining' && restarted(node, ...rest)),
  ],
  [
    '{0} has restarted, but has not joined the cluster.',
    '{0} have restarted, but have not joined the cluster.',
    nodesThat((node, ...rest) => node.state !== 'alive' && restarted(node, ...rest)),
  ],
] as const;

export const nodeJudges: Judges = {
  ...Object.fromEntries(
    forOneAndSeveral.flatMap(([forOne, forSeveral, each]) => [forOne, forSeveral].map((kind) => [kind, each])),
  ),
  'brokers {0}': partOfValue,
  'controllers {0}': partOfValue,
  'nodes {0}': partOfValue,
  'Connect to {0}.': judge([address], ({ now }, only) => now.answersAt(only)),
  'Connect to {0} or {1}.': judge([address, address], ({ now }, ...both) =>
    holdsForAll(both, (each) => now.answersAt(each)),
  ),
  'No broker is running.': judge([], ({ now }) => !now.brokers.some(runs)),
  'No controller is active, so leaders and ISRs cannot change.': judge([], ({ now }) => isFrozenWithoutController(now)),
  '{0} is the active controller now.': judge(
    [nodes],
    ({ now }, named) => haveRole(now, named) && isActiveController(now, named.ids[0]!),
  ),
  'Still down: {0}.': nodesThat(
    ({ process }, earlier) => ['stopped', 'killed'].includes(process) && process === earlier?.process,
  ),
  'Still paused: {0}. To resume: {1}': judge([nodes, command], async ({ before, now }, { ids }, resume) => {
    const resumed = await now.after(resume);
    const isFrozen = (id: number) => [before, now].every((each) => each.node(id).process === 'paused');
    return resumed.result.exitCode === 0 && ids.every((id) => isFrozen(id) && resumed.node(id).process !== 'paused');
  }),
};
