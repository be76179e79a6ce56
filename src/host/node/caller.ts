import type { Caller, Environment } from '../interfaces/processes';
import { groupsOf } from './processList';

/** The prompt of `kafka-lab shell` puts the id of its process into this variable. */
export const promptIdVariable = 'KAFKA_LAB_PROMPT_ID';
/** A stub that runs behind `&` puts the id of its process into this variable. */
export const jobIdVariable = 'KAFKA_LAB_JOB_ID';

/** Whether a person has typed the command of a process. Its redirections and pipes do not matter. */
export function callerOf(processId: number, environment: Environment): Caller {
  return isTyped(processId, environment) ? 'person' : 'script';
}

function isTyped(processId: number, environment: Environment): boolean {
  // Windows has no process groups.
  if (process.platform === 'win32') return [0, 1, 2].some(process.getBuiltinModule('node:tty').isatty);
  const promptId = Number(environment[promptIdVariable]);
  if (promptId === processId) return true;
  const own = groupsOf(processId);
  const parent = own && groupsOf(own.parentId);
  if (!own || !parent) return false;
  // The bash behind our prompt has no job control, so all its commands share one group.
  if (parent.parentId === promptId) return Number(environment[jobIdVariable]) !== processId;
  // An interactive shell gives each typed line a group of its own, but a script keeps its commands in its group.
  return own.groupId === own.foregroundGroupId && own.groupId !== parent.groupId;
}
