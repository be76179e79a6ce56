import { shellLine } from '../../../base/text/shell';
import type { ToolResult } from '../../../host/interfaces/shell';
import type { Present } from './feed';

/** A button's action, as the page sends it. */
export interface PageAction {
  readonly name: string;
  /** The action's argument: a node's id, a partition, the seconds for `advance`, or a new record's number. */
  readonly id?: number;
  /** The topic of a write or of a partition. */
  readonly topic?: string;
}

/** The command that a button ran, and its output. */
export interface ActionAnswer {
  /** The command line, as a user would type it. */
  readonly command: string;
  readonly text: string;
  /** The command succeeded: its exit code was 0. */
  readonly isDone: boolean;
  /** The `commandSeenMs` of the cluster's scene after the command. */
  readonly commandSeenMs: number;
}

/** The program in which a button's command runs. */
interface ActionHost {
  readonly present: Present | undefined;
  run(tool: string, argv: readonly string[]): Promise<ToolResult>;
  commandSeenMs(): number | Promise<number>;
}

type CommandBuilder = (argument: number, target: { readonly bootstrap: string; readonly topic: string }) => string;

function writeWith(acks: string): CommandBuilder {
  return (number, { topic }) => shellLine`kafka-lab produce ${topic} m${number} --acks ${acks}`;
}

/** All actions that a button can have. Each one is a command that the user can type as well. */
const commands: Readonly<Record<string, CommandBuilder>> = {
  stop: (id) => shellLine`kafka-lab broker stop ${id}`,
  kill: (id) => shellLine`kafka-lab broker kill ${id}`,
  'power off': (id) => shellLine`kafka-lab fault power-off ${id}`,
  start: (id) => shellLine`kafka-lab broker start ${id}`,
  pause: (id) => shellLine`kafka-lab fault pause ${id}`,
  resume: (id) => shellLine`kafka-lab fault resume ${id}`,
  slow: (id) => shellLine`kafka-lab fault slow-follower ${id}`,
  repair: (id) => shellLine`kafka-lab fault clear ${id}`,
  'acks=0': writeWith('0'),
  'acks=1': writeWith('1'),
  'acks=all': writeWith('all'),
  'stop-controller': (id) => shellLine`kafka-lab controller stop ${id}`,
  'kill-controller': (id) => shellLine`kafka-lab controller kill ${id}`,
  'start-controller': (id) => shellLine`kafka-lab controller start ${id}`,
  advance: (seconds) => shellLine`kafka-lab clock advance ${seconds}s`,
  step: () => 'kafka-lab clock step',
  settle: () => 'kafka-lab settle',
  undo: () => 'kafka-lab undo',
  redo: () => 'kafka-lab redo',
  tolerance: (partition, { topic }) => shellLine`kafka-lab tolerance ${topic}-${partition}`,
  elect: (_, { bootstrap }) =>
    shellLine`kafka-leader-election --bootstrap-server ${bootstrap} --election-type preferred --all-topic-partitions`,
};

/** A button's command line. Undefined for an unknown action or an invalid argument. */
export function commandOf(action: unknown, present: Present | undefined): string | undefined {
  const { name, id = 0, topic = '' } = (action ?? {}) as Partial<PageAction>;
  if (typeof name !== 'string' || !Object.hasOwn(commands, name) || !Number.isSafeInteger(id) || id < 0)
    return undefined;
  if ((name.startsWith('acks=') || name === 'tolerance') && !isPlainTopic(topic)) return undefined;
  const brokers = present?.kind === 'cluster' ? present.scene.brokers : [];
  const address = (brokers.find(({ state }) => state === 'alive') ?? brokers[0])?.address ?? '';
  // The site gives the line to a shell, and the cluster may come from a stranger's link.
  const bootstrap = /^[\w.:[\]-]+$/.test(address) ? address : 'localhost:9092';
  return commands[name]!(id, { bootstrap, topic });
}

/** Whether a topic's name needs no quotes, and does not look like an option. */
export function isPlainTopic(name: unknown): boolean {
  return typeof name === 'string' && /^[\w.][\w.-]*$/.test(name);
}

/** Runs a button's command. Returns undefined if `commandOf` has none. */
export async function runAction(action: unknown, host: ActionHost): Promise<ActionAnswer | undefined> {
  const command = commandOf(action, host.present);
  if (command === undefined) return undefined;
  const [tool, ...argv] = command.split(' ');
  const { texts, exitCode } = await host.run(tool!, argv);
  return {
    command,
    text: texts
      .map(({ text }) => text)
      .join('')
      .trim(),
    isDone: exitCode === 0,
    commandSeenMs: await host.commandSeenMs(),
  };
}
