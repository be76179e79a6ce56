import { currentCommand } from '../../../../host/process/commandState';
import type { Streams } from '../../../../host/terminal/streams';
import { isReplayed } from '../../../../storage/sessions/openSessions';
import { mayShow } from '../../activity/mayShow';
import { showsHints } from './hint';

/** The page's story sets this variable for its commands, because it tells their effects itself. */
export const inStoryVariable = 'KAFKA_LAB_IN_STORY';

/** Whether the user works on their own cluster. In a lesson, a report would give away an answer or a hidden cause. */
export function isFreePlay(streams: Streams): boolean {
  if (streams.hidesHints || isReplayed() || currentCommand().environment[inStoryVariable]) return false;
  return mayShow('report');
}

/** 'always' or 'never', unless the user has mistyped it. Empty leaves the decision to the terminal. */
export function reportSetting(): string {
  return currentCommand().environment.KAFKA_LAB_REPORT ?? '';
}

/** Whether a command may print anything about its changes. If not, it need not load the code for that. */
export function mayReport(streams: Streams): boolean {
  return showsHints(streams) || !['', 'never'].includes(reportSetting());
}

/** Whether standard error gets the report of a change. */
export function showsReport(streams: Streams): boolean {
  const setting = reportSetting();
  return (setting === 'always' || (setting !== 'never' && showsHints(streams))) && isFreePlay(streams);
}
