import type { Context, Session } from './context';
import type { Task } from './tasks';

/** A tool that runs in the shell's process. `ps`, `pgrep` and `kill` take it for a process of its own. */
export interface RunningTool {
  readonly words: readonly string[];
  readonly task: Task;
  /** It is the only command of a job. Kafka's script replaces itself by java, so the tool has the job's id. */
  readonly isJob: boolean;
  /** Any other tool gets one when a script first looks, so that the ids of jobs do not depend on the tools. */
  id?: number;
}

const toolsBySession = new WeakMap<Session, Set<RunningTool>>();

export function runningToolsOf({ session }: Context): Set<RunningTool> {
  if (!toolsBySession.has(session)) toolsBySession.set(session, new Set());
  return toolsBySession.get(session)!;
}

/** Returns the function to call at the tool's end. */
export function noteRunningTool(context: Context, words: readonly string[]): () => void {
  const { task, state, keepsRedirectionsOf } = context;
  const tool = { words, task, isJob: keepsRedirectionsOf?.source === state.commandSource };
  const tools = runningToolsOf(context).add(tool);
  return () => tools.delete(tool);
}
