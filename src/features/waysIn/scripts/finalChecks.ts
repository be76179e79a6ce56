import { partitionText } from '../../../base/protocol/topicPartition';
import { shellQuote, shellText } from '../../../base/text/shell';
import { isBroker } from '../../../sim/model/liveness';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../sim/model/topicNames';
import { parseQuery, queryValue } from '../../common/checks/check';
import { suggestedServer } from '../../common/command/hints/suggestedServer';

/** The last commands of an exported script. */
export interface ScriptEnding {
  /** Undefined if it would show nothing. */
  readonly describe: string | undefined;
  /** It is one command, so that its exit code is the script's. */
  readonly assert: string;
}

export function endingOf(view: StoredCluster): ScriptEnding {
  const withValue = (text: string): string => {
    const query = parseQuery(text);
    return `${text} ${query.ok && queryValue(view, query.value)}`;
  };
  const topics = view.topics().filter(({ name }) => !isInternalTopic(name));
  const rows = topics
    .flatMap((topic) => view.partitions(topic).map(partitionText))
    .map((name) => [withValue(`${name} leader`), withValue(`${name} isr`)]);
  const lost = withValue('records * lost');
  rows.push([lost.endsWith(' 0') ? 'no record lost' : lost]);
  const canAnswer = view.nodes().some((node) => isBroker(node) && node.process === 'running');
  const words = ['kafka-topics', '--bootstrap-server', suggestedServer(view), '--describe', '--exclude-internal'];
  return {
    describe: topics.length > 0 && canAnswer ? shellText(words) : undefined,
    assert: ['kafka-lab assert', ...rows.map((checks) => checks.map(shellQuote).join(' '))].join(' \\\n  '),
  };
}
