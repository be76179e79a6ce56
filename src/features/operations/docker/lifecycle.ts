import { fixedCommand, type Message, offering } from '../../../base/text/phrase';
import { runWaiting } from '../../../base/waiting';
import { type Container, containersOf, isUp, projectOf } from '../../../sim/model/containers';
import {
  killContainers,
  pauseContainers,
  startContainers,
  stopContainers,
  takenPortProblem,
  unpauseContainers,
} from '../../../sim/operations/containers';
import type { OperatedCluster } from '../../../sim/operations/operation';
import { CliRefusal } from '../../common/command/context';
import { localized } from '../../common/command/language';
import type { DockerCall } from './call';
import type { OptionTable } from './commandLine';
import { NotSimulated } from './refusals';

type Operation = typeof stopContainers | typeof killContainers;

interface StateChange {
  readonly options?: OptionTable;
  /** What `docker compose` prints after a container's name. */
  readonly done: string;
  readonly operations: readonly Operation[];
  /** Why Docker refuses the change for a container, in its words. */
  readonly objection?: (container: Container) => string | false;
}

/** It has no effect: a stop always waits 10 seconds. */
export const timeOption = '--timeout --time -t=';
const notRunning = (container: Container) => !isUp(container) && 'is not running';

const stateChanges = {
  stop: { options: [timeOption], done: 'Stopped', operations: [stopContainers] },
  kill: { options: ['--signal -s='], done: 'Killed', operations: [killContainers], objection: notRunning },
  start: {
    done: 'Started',
    operations: [startContainers],
    objection: ({ state }) => state === 'paused' && 'is paused, unpause it instead',
  },
  restart: { options: [timeOption], done: 'Started', operations: [stopContainers, startContainers] },
  pause: {
    done: 'Paused',
    operations: [pauseContainers],
    objection: (container) => (container.state === 'paused' ? 'is already paused' : notRunning(container)),
  },
  unpause: {
    done: 'Unpaused',
    operations: [unpauseContainers],
    objection: ({ state }) => state !== 'paused' && 'is not paused',
  },
} satisfies Record<string, StateChange>;

/** What the signals of `docker kill` do to Kafka. */
const signalOperations: readonly (readonly [RegExp, Operation])[] = [
  [/^(?:9|(?:SIG)?KILL)$/i, killContainers],
  [/^(?:1|2|15|(?:SIG)?(?:HUP|INT|TERM))$/i, stopContainers],
  [/^(?:19|(?:SIG)?STOP)$/i, pauseContainers],
  [/^(?:18|(?:SIG)?CONT)$/i, unpauseContainers],
];

/** `docker stop`, `kill`, `start`, `restart`, `pause` and `unpause`. */
export async function changeState(call: DockerCall, command: keyof typeof stateChanges): Promise<number> {
  const { context, cause, line } = call;
  const { options: table = [], done, operations, objection }: StateChange = stateChanges[command];
  const { options, operands } = call.parse(table);
  const selected = call.select(operands);
  // Compose leaves out the containers that are not in the right state.
  const containers = selected.filter((each) => !line.isCompose || !objection?.(each));
  for (const container of containers) {
    const reason = objection?.(container);
    if (reason) throw daemonError(container, reason);
  }
  if (line.isCompose && command === 'start' && selected.length === 0)
    throw new CliRefusal(
      offering('outage', ['There is no container to start. Create them: {0}', fixedCommand`docker compose up -d`]),
    );
  const signal = options.get('--signal')?.at(-1);
  const chosen = signal === undefined ? operations : [operationOfSignal(call, signal)];
  const names = containers.map(({ name }) => name);
  const session = context.open();
  for (const operation of chosen) {
    const work = operation(session, cause, names);
    if (work) await runWaiting(work);
  }
  if (line.isCompose) for (const name of names) printProgress(call, name, done);
  else for (const word of operands) context.out(word);
  if (chosen.includes(startContainers)) printFailedStarts(call, session, names);
  printTakenIds(call, session);
  return 0;
}

function operationOfSignal({ title }: DockerCall, signal: string): Operation {
  const operation = signalOperations.find(([names]) => names.test(signal))?.[1];
  if (!operation) throw new NotSimulated(['kafka-lab does not simulate {0}', `${title} --signal ${signal}`]);
  return operation;
}

/** Docker's refusal for a container in the wrong state. */
export function daemonError({ name }: Container, reason: string): CliRefusal {
  return new CliRefusal(['Error response from daemon: container {0} {1}', name, reason]);
}

/** Compose reports its work on standard error. */
export function printProgress({ context }: DockerCall, name: string, done: string): void {
  context.err(` Container ${name}  ${done}`);
}

/** Docker itself says nothing if a container exits at once, and its command succeeds. */
export function printFailedStarts({ context }: DockerCall, session: OperatedCluster, names: readonly string[]): void {
  for (const container of session.read(containersOf).filter(({ name }) => names.includes(name))) {
    const { name, exit, state } = container;
    const takenPort = state === 'created' && session.read((view) => takenPortProblem(view, container));
    if (takenPort) context.err(localized(context, takenPort));
    if (exit && exit.code !== 0)
      context.err(localized(context, ['kafka-lab: the container {0} has exited: {1}', name, exit.reason]));
  }
}

/** In Docker, a stopped container keeps its data if another takes its id. The simulation has one disk for each id. */
export function printTakenIds({ context, project }: DockerCall, session: OperatedCluster): void {
  const after = session.read(projectOf)!.containers;
  for (const { name, nodeId, usedDirs } of project.containers) {
    const successor = after.find((each) => each.nodeId === nodeId && each.name !== name);
    const hasLostData = usedDirs.length > 0 && after.find((each) => each.name === name)?.usedDirs.length === 0;
    if (nodeId === undefined || !successor || !hasLostData) continue;
    const text: Message = [
      '{0} {1}',
      ['kafka-lab: {0} has taken the id {1} with an empty disk.', successor.name, String(nodeId)],
      ['Unlike in Docker, the data of {0} is gone. To go back: {1}', name, fixedCommand`kafka-lab undo`],
    ];
    context.err(localized(context, text));
  }
}
