import { currentCommand } from '../../../../host/process/commandState';
import type { Streams } from '../../../../host/terminal/streams';
import { isReplayed } from '../../../../storage/sessions/openSessions';
import { currentActivity } from '../../activity/current';
import { showsHints } from './hint';

/** `kafka-lab shell FILE` and the page's story set this variable for their commands. */
export const inScriptVariable = 'KAFKA_LAB_IN_SCRIPT';

/**
 * Whether a user types commands for their own cluster on a terminal. Only then may a command say what it has changed.
 * In a lesson, that would give away an answer or a hidden cause.
 */
export function isFreePlay(streams: Streams): boolean {
  if (!showsHints(streams) || isReplayed() || currentCommand().environment[inScriptVariable]) return false;
  const activity = currentActivity();
  return activity.clusterId === undefined && !activity.hidesCauses && !activity.assessment?.();
}
