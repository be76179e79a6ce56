import type { Invocation } from '../../../../host/interfaces/processes';
import { isReplayed } from '../../../../storage/sessions/openSessions';
import { mayShow } from '../../activity/mayShow';
import type { CommandStreams } from '../context';
import { showsHints } from './hint';

/** The page's story sets this variable for its commands, because it tells their effects itself. */
export const inStoryVariable = 'KAFKA_LAB_IN_STORY';

/** Whether the user works on their own cluster. In a lesson, a report would give away an answer or a hidden cause. */
export function isFreePlay(streams: CommandStreams): boolean {
  if (streams.hidesHints || isReplayed(streams.invocation) || streams.invocation.environment[inStoryVariable])
    return false;
  return mayShow('report');
}

/** 'always' or 'never', unless the user has mistyped it. Empty leaves the decision to the terminal. */
export function reportSetting(invocation: Invocation): string {
  return invocation.environment.KAFKA_LAB_REPORT ?? '';
}

/** Whether a command may print anything about its changes. If not, it need not load the code for that. */
export function mayReport(streams: CommandStreams): boolean {
  return showsHints(streams) || !['', 'never'].includes(reportSetting(streams.invocation));
}

/** Whether standard error gets the report of a change. */
export function showsReport(streams: CommandStreams): boolean {
  const setting = reportSetting(streams.invocation);
  return (setting === 'always' || (setting !== 'never' && showsHints(streams))) && isFreePlay(streams);
}
