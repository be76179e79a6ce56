import type { Message } from '../../../../base/text/phrase';
import { configuredId } from '../../../../sim/cluster/configs/checkNodeFile';
import { hasProcess, isBroker } from '../../../../sim/model/liveness';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import type { StepRun } from '../../../../storage/files/stepRuns';
import { brokerLogPath } from '../../../operations/servers/brokerLogs';
import type { LabFolder } from '../attempt/labFolder';
import type { Invocation } from '../verdict/matchRuns';
import { settingsIn } from './fileDamage';

/** Names the file and the log of the latest failed start, while a broker is down and no node has stopped or started. */
export function failedStartNote(view: StoredCluster): Message | undefined {
  const failure = view.past.failedActions(1).findLast(({ action }) => action.kind === 'start');
  const machine = failure?.action.kind === 'start' ? failure.action.machine : undefined;
  if (!failure || !machine || view.nodes().filter(isBroker).every(hasProcess)) return undefined;
  const later = [...view.past.records({ type: 'NodeProcessRecord', firstOffset: failure.nextOffset })];
  if (later.length > 0) return undefined;
  return ['The start with {0} has failed. The end of {1} says why.', machine.file, brokerLogPath(machine.brokerId)];
}

/**
 * The state of a step's start command, if its exit code does not tell: with -daemon, the script also succeeds if the
 * start fails. And a broker that the learner has stopped again needs another start.
 * @param later the step's commands after it
 */
export function stateOfStart(
  view: StoredCluster,
  folder: LabFolder,
  command: string,
  later: readonly string[],
): Invocation | undefined {
  if (failedStartNote(view)) return 'mistyped';
  const files = folder.preparedFiles;
  const name = command.split(' ').find((word) => files.has(word)) ?? '';
  const node = view.node(configuredId(settingsIn(files.get(name))));
  const mustRun = !later.some((each) => each.includes('kafka-server-stop'));
  return node && !hasProcess(node) && mustRun ? 'open' : undefined;
}

/** The stop script itself takes a part of this time. */
const shortestWaitMs = 1000;

/**
 * Our stop script returns when the broker has ended, but Kafka's returns at once. So a start without a wait works here.
 * @param firstOffset earlier starts do not count
 * @param runs the learner's commands in this step
 */
export function earlyStartNote(
  view: StoredCluster,
  firstOffset: number,
  runs: readonly StepRun[],
): Message | undefined {
  const stoppedMs = new Map<number, number>();
  const ids = new Set<number>();
  for (const { record, offset } of view.past.records({ type: 'NodeProcessRecord' })) {
    if (record.type !== 'NodeProcessRecord') continue;
    const waitedMs = record.sinceMs - (stoppedMs.get(record.id) ?? Number.NEGATIVE_INFINITY);
    if (offset >= firstOffset && record.process === 'running' && waitedMs < shortestWaitMs) ids.add(record.id);
    if (record.process === 'stopped') stoppedMs.set(record.id, record.sinceMs);
    else stoppedMs.delete(record.id);
  }
  if (ids.size === 0 || hasReadLogBeforeEachStart(runs)) return undefined;
  return [
    '{0} {1}',
    [
      'You started broker {0} right after its stop. A real broker runs until its log says "shut down completed".',
      [...ids].join(', '),
    ],
    ['A start beside the old process would have failed with "Failed to acquire lock".'],
  ];
}

export const readsLog = (command: string): boolean => command.includes('server.log');

function hasReadLogBeforeEachStart(runs: readonly StepRun[]): boolean {
  let hasRead = false;
  let hasStarted = false;
  for (const { words } of runs) {
    const command = words.join(' ');
    if (command.includes('kafka-server-start') && !hasRead) return false;
    hasStarted ||= command.includes('kafka-server-start');
    hasRead = readsLog(command) || (hasRead && !command.includes('kafka-server-stop'));
  }
  return hasStarted;
}
