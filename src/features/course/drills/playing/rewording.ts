import type { ReplacedSentences } from '../../../../base/text/phrase';

/**
 * The messages of open commands that name a fault or advise a closed command. During a drill, they say only what an
 * operator would see.
 */
export const sentencesInDrill: ReplacedSentences = {
  '{0} is full. Free some space: {2}': 'its process exits with an error. See: {1}',
  '{0}. Repair the disk: {2}. Or give up its records: {3}': 'its process exits with an error. See: {1}',
  '{0} is paused, not stopped: {1}': '{0} still has a process',
  '{0} is paused and does not react to SIGTERM: {1}, or {2}': '{0} does not react to SIGTERM',
  'Replace the disk with an empty one: {0}': 'The settings of the node must match its disk',
};
