import type { ToolResult } from '../../host/interfaces/shell';

/** A button's action, as the page sends it. */
export interface PageAction {
  readonly name: string;
  /** The action's argument: a node's id, or the number of seconds for `advance`. */
  readonly id?: number;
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
  /** The address of a running broker. */
  readonly bootstrap: string;
  run(tool: string, argv: readonly string[]): Promise<ToolResult>;
  commandSeenMs(): number | Promise<number>;
}

/** All actions that a button can have. Each one is a command that the user can type as well. */
const commands: Readonly<Record<string, (argument: number, bootstrap: string) => string>> = {
  stop: (id) => `kafka-lab broker stop ${id}`,
  kill: (id) => `kafka-lab broker kill ${id}`,
  start: (id) => `kafka-lab broker start ${id}`,
  pause: (id) => `kafka-lab fault pause ${id}`,
  resume: (id) => `kafka-lab fault resume ${id}`,
  'stop-controller': (id) => `kafka-lab controller stop ${id}`,
  'kill-controller': (id) => `kafka-lab controller kill ${id}`,
  'start-controller': (id) => `kafka-lab controller start ${id}`,
  advance: (seconds) => `kafka-lab clock advance ${seconds}s`,
  step: () => 'kafka-lab clock step',
  settle: () => 'kafka-lab settle',
  undo: () => 'kafka-lab undo',
  redo: () => 'kafka-lab redo',
  elect: (_, bootstrap) =>
    `kafka-leader-election --bootstrap-server ${bootstrap} --election-type preferred --all-topic-partitions`,
};

/** Runs a button's command. Returns undefined for an unknown action or an invalid argument. */
export async function runAction(action: unknown, host: ActionHost): Promise<ActionAnswer | undefined> {
  const { name, id = 0 } = (action ?? {}) as Partial<PageAction>;
  if (typeof name !== 'string' || !Object.hasOwn(commands, name) || !Number.isSafeInteger(id) || id < 0)
    return undefined;
  const command = commands[name]!(id, host.bootstrap);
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
