import { type Hearing, type Judges, judge, partOfValue, type Verdict } from '../judge';
import { idsIn, type Moment, type Node } from '../moment';
import {
  aWhileMs,
  eventsWithoutController,
  isActiveController,
  isDisturbed,
  isFrozenWithoutController,
  runs,
} from '../trials';
import { clause, type Duration, duration, nodeOfCommand, number, otherSentence, textLike } from '../values';

/** The broker of a table's row, or the one that the line begins with. */
const brokerOf = ({ now, subject, line }: Hearing) => now.node(idsIn(subject || line)[0]!);

async function expiresIn(hearing: Hearing, wait: Duration): Promise<Verdict> {
  const { now } = hearing;
  if (isDisturbed(now, wait.maxMs)) return undefined;
  const events = await (await now.later(wait.maxMs)).eventsSince(now);
  const end = events.find(({ kind, node }) => kind === 'session' && node === brokerOf(hearing).id);
  return end !== undefined && wait.is(end.timeMs - now.nowMs);
}

async function keepsSession(hearing: Hearing): Promise<Verdict> {
  const { now } = hearing;
  if (isDisturbed(now, aWhileMs)) return undefined;
  const events = await eventsWithoutController(now);
  return !events.some(({ kind, node }) => kind === 'session' && node === brokerOf(hearing).id);
}

/** Such as "101, 102 killed". */
const members = textLike('\\d+(?: [a-z]+)?(?:, \\d+(?: [a-z]+)?)*');
const textOf = ({ id, process, hasExited }: Node) =>
  process === 'running' ? id : `${id} ${hasExited ? 'exited' : process}`;
const controllersThat = (vote: boolean) =>
  judge([members], async ({ now }, text) => {
    const nodes = now.controllers.filter(({ votes }) => votes === vote);
    if (nodes.map(textOf).join(', ') !== text) return false;
    if (!now.server) return undefined;
    const { out } = await now.ask(`kafka-metadata-quorum ${now.server} describe --status`);
    const voters = /^CurrentVoters:.*/m.exec(out)![0];
    return nodes.every(({ id }) => new RegExp(`(?:"id": |[[,])${id}\\b`).test(voters) === vote);
  });

const controllerIs = judge([number, number], ({ now }, id, epoch) => isActiveController(now, id, epoch));
const isWithoutController = (holds: (now: Moment, node: Node) => boolean) =>
  judge(
    [otherSentence],
    ({ now }) => holds(now, now.node(now.stored.controller.id!)) && isFrozenWithoutController(now),
  );

export const nodeJudges: Judges = {
  'Controller: {0} (epoch {1})': controllerIs,
  'Controller: broker {0} (epoch {1})': controllerIs,
  'Controller: none': judge([], ({ now }) => isFrozenWithoutController(now)),
  'quorum {0}': controllersThat(true),
  'observers {0}': controllersThat(false),
  '{0}. It can decide nothing without ZooKeeper': isWithoutController((now) => now.controllers.length === 0),
  '{0}. It runs, but has no majority: nothing can change until a controller is elected': isWithoutController(
    (_, node) => runs(node),
  ),
  '{0}. It does not answer: nothing can change until another controller is elected': isWithoutController(
    (now, node) => node.state !== 'alive' || now.hasFault('cut'),
  ),
  'The quorum has no majority: it needs {0} of {1} voters, but {2}. No leader, ISR or topic can change.': judge(
    [number, number, clause],
    async ({ now }, needed, total, text) => {
      const states = { 'cut off': ['running'], paused: ['paused'], 'not running': ['stopped', 'killed'] };
      const absent = [...text.matchAll(/node (\d+) is ([a-z ]+)/g)];
      const isTrue = absent.every(([, id, state]) => states[state!].includes(now.node(Number(id)).process));
      const hasNumbers =
        total === now.controllers.filter(({ votes }) => votes).length && needed === Math.floor(total / 2) + 1;
      if (!isTrue || !hasNumbers || total - absent.length >= needed) return false;
      return isDisturbed(now, aWhileMs) ? undefined : !(await now.later(aWhileMs)).stored.controller.available;
    },
  ),
  'node {0}': partOfValue,
  '{0} is cut off': partOfValue,
  '{0} is paused': partOfValue,
  '{0} is not running': partOfValue,

  'alive, session expires in {0}': judge([duration], expiresIn),
  'silent, session held': judge([], keepsSession),
  'Broker {0} needs at least {1} more to catch up.': judge([number, duration], async ({ now }, id, { minMs }) => {
    const countIn = ({ allPartitions }: Moment) =>
      allPartitions.filter(({ leader, isr }) => leader !== id && isr.includes(id)).length;
    return isDisturbed(now, minMs) ? undefined : countIn(await now.later(minMs - 1)) <= countIn(now);
  }),
  'A broker that starts needs {0} to catch up.': judge([duration], ({ typed }, wait) =>
    typed.some(({ command }) => wait.is(1000 * Number(/catch-up (\d+)s/.exec(command)?.[1]))),
  ),
  "A broker's id has changed: {0}.": judge([clause], ({ now }, text) => {
    const [old, successor] = idsIn(text).map((id) => now.node(id));
    const hasPartitions = now.partitions.some(({ replicas }) => replicas.includes(old!.id));
    return !runs(old!) && runs(successor!) && old!.address === successor!.address && hasPartitions;
  }),
  'broker {0} came back with the new id {1}, but its partitions belong to the old id': partOfValue,
  '{0} get a wrong address for broker {1}: {2} ({3})': judge(
    [textLike('Clients on this computer|Brokers'), number, textLike('it advertises .+'), nodeOfCommand],
    async ({ now }, _, id, reason) => {
      const { out } = await now.ask(`kafka-lab broker config ${id}`);
      const address = /advertises (\S+)/.exec(reason)![1]!;
      return out.includes(address) && !(await now.answersAt(address));
    },
  ),
  'More wrong addresses: {0}': judge([number], async ({ now, lines }, count) => {
    const named = lines.flatMap((line) => /wrong address for broker (\d+)/.exec(line)?.[1] ?? []);
    let wrongCount = 0;
    for (const { id } of now.brokers)
      if (/^advertised.listeners=.*nowhere/m.test((await now.ask(`kafka-lab broker config ${id}`)).out)) wrongCount++;
    // Each is wrong for the clients, and for the other brokers.
    return named.length + count === 2 * wrongCount;
  }),
};
