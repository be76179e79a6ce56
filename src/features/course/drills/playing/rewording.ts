import type { ReplacedSentences } from '../../../../base/text/phrase';

/**
 * The messages of open commands that name a fault or advise a closed command. During a drill, they say only what an
 * operator would see.
 */
export const sentencesInDrill: ReplacedSentences = {
  '{0} is full. Free some space: kafka-lab fault clear {1}': 'its process exits with an error. See: kafka-lab log {1}',
  '{0}. Repair the disk: kafka-lab fault clear {1}. Or give up its records: kafka-lab fault lose-disk {1}':
    'its process exits with an error. See: kafka-lab log {1}',
  '{0} is frozen, not stopped: kafka-lab fault resume {1}': '{0} still has a process',
  '{0} is frozen and does not react to SIGTERM: kafka-lab fault resume {1}, or kafka-lab broker kill {1}':
    '{0} does not react to SIGTERM',
  'Replace the disk with an empty one: kafka-lab fault lose-disk {0} --unformatted':
    'The settings of the node must match its disk',
};
