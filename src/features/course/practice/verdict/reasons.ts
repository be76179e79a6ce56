import type { Message, Phrase } from '../../../../base/text/phrase';
import { noLeader } from '../../../../sim/model/cluster';
import { aliveBrokerIds } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { evaluateCheck, queryValue } from '../../../common/checks/check';
import { clusterChecks } from '../../../common/checks/clusterAspects';
import { type EventFilter, type EventName, eventAspect } from '../../../common/checks/eventAspects';
import type { Change } from './facts';
import type { Condition } from './goal';
import { isThrottle } from './settings';

const waitCommand = 'kafka-lab clock advance 1m';
const throttleIsSet: Message = ['A replication throttle is still set.'];

const forbiddenEvents: Partial<Record<EventName, Message>> = {
  'isr below minimum': ['An ISR fell below min.insync.replicas, so writes with acks=all would fail.'],
  kill: ['A broker was killed instead of being shut down cleanly.'],
  outage: ['A partition went offline.'],
};

const remainingWork: Readonly<Record<string, Message>> = {
  leader: ['A partition still needs another leader.'],
  replicas: ['The replicas of a partition are not where the goal wants them.'],
  adding: ['A reassignment is still running.'],
  overrides: ['A setting still overrides the default.'],
  config: ['A setting still needs another value.'],
  offset: ['An offset of the group still has to move.'],
};

const eventOf = ({ target }: Condition): EventFilter | undefined =>
  target.aspect === eventAspect ? (target.subject as EventFilter) : undefined;

export const notAskedFor = ({ text }: Change): Phrase => ['That was not asked for: {0}.', text];

export function leftOver(change: Change): Phrase {
  if (change.before !== undefined) return notAskedFor(change);
  if (isThrottle(change)) return throttleIsSet;
  return ['Take back what the goal does not need: {0}.', change.text];
}

/** Why a check counts as a miss. */
export function whyMissed(view: StoredCluster, failed: Condition): Phrase {
  const event = eventOf(failed);
  const sentence = event && forbiddenEvents[event.name];
  if (sentence) return sentence;
  if (failed.property === 'overrides') return ['A value of its own does not follow later changes of the default.'];
  if (failed.property === 'lost') return ['Acknowledged records were lost.'];
  const reason: Phrase = ['{0}.', evaluateCheck(view, failed).message];
  return failed.property.endsWith('.ms') ? withDuration(reason, Number(queryValue(view, failed))) : reason;
}

/** What is left to do. It names neither the expected value nor anything that the learner must find. */
export function whatRemains(view: StoredCluster, failed: Condition): Phrase {
  const { property, target, pattern } = failed;
  const needsSync = ['isr', 'under-replicated', 'under-min-isr', 'replicas'].includes(property);
  // Naming the next stop or election now would invite haste.
  if (isCatchingUp(view))
    return needsSync
      ? ['A broker is still catching up. To wait: {0}', waitCommand]
      : ['If you need to let time pass: {0}', waitCommand];
  if (target.aspect === clusterChecks.aspects.throttles && queryValue(view, failed) !== '0') return throttleIsSet;
  if (eventOf(failed)?.name === 'restart') return ['A broker has not completed its restart.'];
  if (property === 'process' && pattern.values[0] === 'stopped') return ['A broker still has to be shut down.'];
  if (property === 'existence' && pattern.values[0] === 'gone') return ['There is more to delete.'];
  if (property === 'partitions') return ['The topic needs more partitions.'];
  if (property === 'service' && pattern.values[0] === 'online') return ['A partition is still offline.'];
  return remainingWork[property.split(' ')[0]!] ?? ['A part of the goal is still open.'];
}

function isCatchingUp(view: StoredCluster): boolean {
  const alive = aliveBrokerIds(view);
  return view
    .topics()
    .flatMap((topic) => view.partitions(topic))
    .some(
      ({ leader, replicas, isr }) => leader !== noLeader && replicas.some((id) => alive.has(id) && !isr.includes(id)),
    );
}

const timeUnits = [
  ['{0} days', 86_400_000],
  ['{0} hours', 3_600_000],
  ['{0} minutes', 60_000],
  ['{0} s', 1000],
] as const;

function withDuration(reason: Phrase, valueMs: number): Phrase {
  const [unit, unitMs] = timeUnits.find(([, ms]) => valueMs > ms) ?? [];
  return unit ? ['That is {0}. {1}', [unit, Number((valueMs / unitMs).toFixed(2))], reason] : reason;
}
