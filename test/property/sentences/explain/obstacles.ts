// The rows below "Why". Each is a fact of the state. property/claimsCauses tests that the right ones are named.

import { type Hearing, type Judges, judge, partOfValue } from '../judge';
import type { Moment } from '../moment';
import { outrun } from '../steps';
import { aWhileMs, isDisturbed, isFrozenWithoutController, runs } from '../trials';
import {
  counted,
  type Nodes,
  nodeOfCommand,
  nodes,
  number,
  partitionName,
  restOfLine,
  textLike,
  word,
} from '../values';
import { isOutOfSync, partitionOf, waitsFor } from './symptoms';

const shortTime = textLike('(?:[\\d-]{10} )?[\\d:]{8}');

/** The node's last event is that of its process. */
const isDownSince = (process: string) =>
  judge([nodes, shortTime], async ({ now }, { ids: [id] }, time) => {
    const events = (await now.data('events --all')).filter(({ kind, node }) => kind === 'node' && node === id);
    const isAtTime = events.some(({ timeMs }) => new Date(timeMs).toISOString().includes(time.replace(' ', 'T')));
    return now.node(id!).process === process && isAtTime;
  });

const hasFaultOn = (now: Moment, kind: string, ids: readonly number[]): boolean =>
  now.stored.faults.some(
    (fault) => fault.kind === kind && ids.every((id) => fault.target.split(' ').includes(`${id}`)),
  );
const peer = textLike('(?:broker|controller) \\d+|all others|the clients|the controllers|ZooKeeper');
const hasLinkFault = (kind: string) =>
  judge([nodes, peer], ({ now }, { ids }, other) =>
    hasFaultOn(now, kind, [...ids, ...(other.match(/\d+/g) ?? []).map(Number)]),
  );

const withoutController = judge([], ({ now }) => isFrozenWithoutController(now));
const uncleanRule = textLike(
  'unclean elections are off|the periodic check .* not due yet|only an unclean election is possible',
);
const runsOutOfSync = judge([nodes, uncleanRule], async (hearing: Hearing, behind: Nodes, rule) => {
  const { now } = hearing;
  if (!isOutOfSync(hearing, behind)) return false;
  if (!now.server || now.hasFault('cut')) return undefined;
  const { out, exitCode } = await now.ask(
    `kafka-configs ${now.server} --describe --all --topic ${partitionOf(hearing).topic}`,
  );
  return exitCode === 0 ? out.includes(`  unclean.leader.election.enable=${!rule.endsWith('off')}`) : undefined;
});

const neverCatchesUp = judge([number, number, number], async (hearing, id, writeRate, copyRate) => {
  const then = await hearing.now.after(`${outrun(60)} ${hearing.now.server}`);
  return writeRate >= copyRate && !then.partition(hearing.subject).isr.includes(id);
});

export const obstacleJudges: Judges = {
  '{0} crashed at {1}': isDownSince('killed'),
  '{0} has been stopped since {1}': isDownSince('stopped'),
  '{0} has been paused since {1}': isDownSince('paused'),
  '{0} could not start: {1} ({2})': judge([nodes, textLike('.+?'), nodeOfCommand], async ({ now }, _, __, id) => {
    const { out } = await now.ask(`kafka-lab log ${id} --level ERROR`);
    return !runs(now.node(id)) && out.includes('ERROR');
  }),
  '{0} exited with an error at {1}': isDownSince('killed'),
  'the disk of broker {0} is empty': judge([number], async (hearing, id) => {
    const events = await hearing.now.data('events --all');
    const log = partitionOf(hearing).logs.find(({ broker }) => broker === id);
    return !log?.endOffset && events.some(({ subject, what }) => subject === `broker ${id}` && /is gone$/.test(what));
  }),
  '{0} has a full disk': judge([nodes], ({ now }, { ids }) => hasFaultOn(now, 'full-disk', ids)),
  '{0} is cut off from {1}': hasLinkFault('cut'),
  'the link between {0} and {1} is slow': hasLinkFault('delay'),
  "broker {0} does not get the controller's decisions": judge([number], ({ now }, id) => runs(now.node(id))),
  '{0} is running, but has not joined the cluster yet': judge(
    [nodes],
    ({ now }, { ids: [id] }) => runs(now.node(id!)) && now.node(id!).state !== 'alive',
  ),
  'broker {0} has started, but is still catching up': judge([number], (hearing, id) =>
    isOutOfSync(hearing, { noun: 'broker', ids: [id] }),
  ),
  'broker {0} runs, but a throttle limits how fast it copies the missing {1} bytes ({2} on broker {3})': judge(
    [number, number, word, number],
    (hearing, id) => isOutOfSync(hearing, { noun: 'broker', ids: [id] }),
  ),
  "broker {0} runs, but copies nothing, because the leader's empty answers use up the throttle ({1} on broker {2})":
    judge([number, word, number], (hearing, id) => isOutOfSync(hearing, { noun: 'broker', ids: [id] })),
  'broker {0} has a wrong address: {1}': judge(
    [number, restOfLine],
    async ({ now }, _, reason) => !(await now.answersAt(/advertises (\S+)/.exec(reason)![1]!)),
  ),
  'broker {0} came back with the new id {1}, but its partitions belong to the old id': judge(
    [number, number],
    ({ now }, old, id) => !runs(now.node(old)) && now.node(old).address === now.node(id).address,
  ),
  'the log directory with the replica of broker {0} has failed': judge([number], ({ now }, id) =>
    hasFaultOn(now, 'failed-dir', [id]),
  ),
  '{0} is assigned to {1}, which this cluster does not have': judge([partitionName, nodes], ({ now }, name, { ids }) =>
    ids.every((id) => now.partition(name).replicas.includes(id) && !now.brokers.some((each) => each.id === id)),
  ),
  'the quorum has no majority, so no leader or ISR can change': withoutController,
  'without ZooKeeper, no leader or ISR can change': withoutController,
  'no controller is active, so no leader or ISR can change': withoutController,
  'the session of broker {0} has not expired yet': judge(
    [number],
    ({ now }, id) => now.node(id).sessionLeftMs !== null,
  ),
  'the ISR has {0}, but min.insync.replicas requires {1}': judge(
    [counted('broker'), number],
    (hearing, count, needed) => {
      const { isr, minIsr, configuredMinIsr } = partitionOf(hearing);
      return isr.length === count && [minIsr, configuredMinIsr].includes(needed) && count < needed;
    },
  ),
  'the replication factor is {0}, so the ISR never reaches min.insync.replicas={1}': judge(
    [number, number],
    (hearing, count, needed) => {
      const { replicas, configuredMinIsr } = partitionOf(hearing);
      return replicas.length === count && configuredMinIsr === needed && count < needed;
    },
  ),
  'no batch fits into {0}': judge([word], async ({ now, subject }) => (await now.write(subject, '1')) !== 'confirmed'),
  '{0} does not fit {1}': judge(
    [textLike('[a-z.]+=\\d+'), textLike('\\d+ brokers?|[a-z.]+=\\d+')],
    ({ now }, setting, limit) => {
      const factor = Number(setting.split('=')[1]);
      return limit.includes('=') ? factor < Number(limit.split('=')[1]) : factor > now.brokers.length;
    },
  ),
  'the leader waits for {0} in its ISR': judge([nodes], (hearing, followers) =>
    waitsFor(hearing.now, partitionOf(hearing), followers),
  ),
  'no other replica is in sync, so none can take over': judge([], (hearing) => {
    const { replicas, isr, listedLeader } = partitionOf(hearing);
    return replicas.length > 1 && isr.every((id) => id === listedLeader);
  }),
  'there is no other replica that could take over': judge([], (hearing) => partitionOf(hearing).replicas.length === 1),
  'the periodic check for unclean elections is not due yet': partOfValue,
  'unclean elections are off': partOfValue,
  '{0} runs, but is not in sync, and {1}': runsOutOfSync,
  '{0} run, but are not in sync, and {1}': runsOutOfSync,
  'after a crash, {0} must leave the ELR, so a clean election waits for {1}': judge(
    [nodes, nodes],
    async ({ now, subject }, crashed, stopped) => {
      if (isDisturbed(now, aWhileMs) || !now.stored.controller.available) return undefined;
      const then = await (await now.after(`kafka-lab broker start ${crashed.ids.join(' ')}`)).later(aWhileMs);
      const { elr, listedLeader } = then.partition(subject);
      return listedLeader === null
        ? stopped.ids.every((id) => elr.includes(id)) && !crashed.ids.some((id) => elr.includes(id))
        : undefined;
    },
  ),
  'a cancelled reassignment has removed the replica of {0} from the list': judge([nodes], (hearing, { ids }) => {
    const { isr, replicas } = partitionOf(hearing);
    return ids.every((id) => isr.includes(id) && !replicas.includes(id));
  }),
  'While producers write {1} bytes/s and it copies only {2}, broker {0} never catches up.': neverCatchesUp,
  'While producers write {1} bytes/s and the throttle allows only {2}, broker {0} never catches up.': neverCatchesUp,
};
