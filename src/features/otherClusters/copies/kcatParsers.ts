import type { Message } from '../../../base/text/phrase';
import { noLeader } from '../../../sim/model/cluster';
import { isNodeId } from '../../../sim/model/nodeIds';
import { type EntryParser, idList, type Output, patternParser } from './entryParser';
import { recordGap, type SavedPartition, type SavedTopic } from './savedCluster';
import { contradictionIn } from './topicParser';

/** What `kcat -L` prints, as text or as JSON. It has no settings, no ELR and no reassignments. */
export class KcatListing {
  /** The number of topics that the listing announces. */
  topicCount: number | undefined;
  private readonly topicNames = new Set<string>();
  private topic: SavedTopic | undefined;
  private earlierTopic: SavedTopic | undefined;

  /** @param scope undefined if the text lacks the first line of the listing */
  constructor(
    private readonly output: Output,
    scope: 'all topics' | 'one topic' | undefined,
  ) {
    output.atEnd.push(() => {
      if (this.topicNames.size === 0) return;
      const { topicFilters, completeLists } = output.cluster;
      const filter = scope === 'one topic' ? '-t' : output.command.filter;
      if (filter !== undefined) topicFilters.add(filter);
      else if (this.topicCount !== undefined && this.topicCount > this.topicNames.size)
        recordGap(output.cluster, 'whole topics', [
          'kcat announces {0} topics, but the text has {1}',
          this.topicCount,
          this.topicNames.size,
        ]);
      else if (scope === 'all topics' && this.topicCount !== undefined) completeLists.add('topics');
    });
  }

  addBroker(id: number, isController: boolean): void {
    const { cluster, afterAllTexts } = this.output;
    if (!cluster.brokers.has(id)) cluster.brokers.set(id, { dynamicConfigs: new Map() });
    if (!isController) return;
    afterAllTexts.push(() => {
      // With KRaft, Metadata reports a random broker as the controller.
      const isKraft = [...cluster.brokers.values()].some(({ staticConfigs }) => staticConfigs?.has('process.roles'));
      if (!isKraft && !cluster.controllerPlan.voters)
        cluster.controllerPlan = { ...cluster.controllerPlan, activeId: id };
    });
  }

  addTopic(name: string, partitionCount: number, error: string, location: Message): void {
    const { cluster } = this.output;
    this.topicNames.add(name);
    this.topic = undefined;
    if (partitionCount === 0) {
      if (!error.includes('Unknown topic')) recordGap(cluster, 'whole topics', error, name);
      return;
    }
    this.earlierTopic = cluster.topics.get(name);
    this.topic = {
      isMarkedForDeletion: false,
      ...this.earlierTopic,
      isFromZooKeeper: false,
      location,
      partitionCount,
      partitions: new Map(),
    };
    cluster.topics.set(name, this.topic);
  }

  /** Adds a partition to the last topic. It counts as unread if it has no topic or contradicts itself. */
  addPartition(number: number, state: Pick<SavedPartition, 'leader' | 'replicas' | 'isr'>, location: Message): void {
    // kafka-topics prints more about the same state.
    const earlier = this.earlierTopic?.partitions.get(number);
    const isSame = earlier && `${earlier.replicas} ${earlier.isr}` === `${state.replicas} ${state.isr}`;
    const noDetails = { elr: [], lastKnownElr: [], addingReplicas: [], removingReplicas: [] };
    const partition = { ...(isSame ? earlier : noDetails), ...state };
    if (this.topic && state.replicas.length > 0 && !contradictionIn(partition))
      this.topic.partitions.set(number, partition);
    else this.output.cluster.unreadLines.push(location);
  }
}

const partitionLine =
  /^partition (\d{1,9}), ?leader (-1|\d+), ?replicas:([\d, ]*), ?isrs: ?([\d,]*?)(?:, ?(?:Broker|Local): .{1,60})?$/;

/** Parsers for the lines of `kcat -L`. */
export function kcatParsers(output: Output): readonly EntryParser[] {
  let listing = new KcatListing(output, undefined);
  const partition: EntryParser = {
    isFirstLine: (line) => /^\s*partition \d+, leader /.test(line),
    read(lines) {
      // A foreign line must not become a part of the error's text.
      if (lines.slice(0, -1).join('').endsWith('available')) return undefined;
      const [, number, leader = '', ...lists] = partitionLine.exec(lines.join('').trim()) ?? [];
      const [replicas, isr] = lists.map(idList);
      if (!replicas || !isr || !(Number(leader) === noLeader || isNodeId(leader))) return undefined;
      return (location) => listing.addPartition(Number(number), { leader: Number(leader), replicas, isr }, location);
    },
    expected: ['a line of {0}, such as: {1}', 'kcat -L', 'partition 0, leader 1, replicas: 1,2, isrs: 1,2'],
  };
  const broker: EntryParser = {
    isFirstLine: (line) => /^\s*broker \d+ at \S/.test(line),
    read(lines) {
      const [, id = '', mark] = /^broker (\d+) at \S+:\d+( ?\(controller\))?$/.exec(lines.join('').trim()) ?? [];
      return isNodeId(id) ? () => listing.addBroker(Number(id), mark !== undefined) : undefined;
    },
  };
  return [
    partition,
    broker,
    patternParser(/^\s*Metadata for \S/, /^Metadata for (all topics|\S+) ?\(from broker [^()]*\):$/, ([scope]) => {
      listing = new KcatListing(output, scope === 'all topics' ? scope : 'one topic');
    }),
    patternParser(/^\s*\d+ brokers:/, /^\d+ brokers:$/, () => undefined),
    patternParser(/^\s*\d+ topics:/, /^(\d+) topics:$/, ([count]) => {
      listing.topicCount = Number(count);
    }),
    patternParser(
      /^\s*topic "[\w.-]/,
      /^topic "([\w.-]+)" with (\d{1,9}) partitions: ?((?:Broker|Local): .{1,60})?$/,
      ([name, count, error = ''], location) => listing.addTopic(name!, Number(count), error, location),
    ),
  ];
}
