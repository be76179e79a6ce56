import { findException } from '../../../base/jvm/exception';
import type { Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { optionValue } from '../../../base/typedCall';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { readKafkaCall } from '../../common/command/arguments/kafkaCall';
import { simulatedDirs } from '../../common/command/scripts/simulatedDirs';
import type { ToolRun } from '../../common/command/toolRuns/toolWatcher';

/** Advice after "already exists", if a server was started since the topic's creation, perhaps after `rm -rf`. */
export function keptDisksAdvice(view: StoredCluster, { words, exception }: ToolRun): Phrase | undefined {
  if (!findException(exception, 'TopicExistsException')) return undefined;
  const topic = optionValue(readKafkaCall(words), 'topic') ?? '';
  const creation = [...view.past.records({ type: 'TopicRecord', topicId: view.topic(topic)?.topicId ?? '' })].at(-1);
  const starts = creation ? [...view.past.records({ type: 'NodeProcessRecord', firstOffset: creation.offset })] : [];
  if (!starts.some(({ cause }) => cause.kind === 'command' && cause.words[0] === 'kafka-server-start'))
    return undefined;
  const command = shellText([
    'kafka-lab',
    'fault',
    'lose-disk',
    ...new Set(simulatedDirs(view).map(({ path }) => path)),
  ]);
  return ['rm -rf does not reach the simulated disks. To empty them, stop all servers and run: {0}', command];
}
