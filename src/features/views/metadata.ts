import { printEnvelope } from '../../base/text/envelope';
import { fixedCommand } from '../../base/text/phrase';
import { timeFormatter } from '../../base/text/timeText';
import { metadataPaths } from '../../sim/cluster/kraft/metadataFiles';
import { type MetadataEntry, readMetadataLog } from '../../sim/cluster/kraft/readMetadataLog';
import { kraftHasTakenOver } from '../../sim/cluster/zookeeper/migrationState';
import type { ClusterView } from '../../sim/model/turn';
import { unknownNode } from '../../sim/operations/operation';
import { type CliContext, CliRefusal } from '../common/command/context';
import type { FormatOption } from '../common/command/printing/output';
import { printCode } from '../common/command/printing/output';

export interface MetadataLogOptions extends FormatOption {
  from?: number;
}

/** `kafka-lab metadata log` */
export function printMetadataLog(context: CliContext, options: MetadataLogOptions): void {
  const from = options.from ?? 0;
  context.open().read((view) => {
    requireQuorum(view);
    const entries = entriesFrom(from, readMetadataLog(view));
    if (options.format === 'json') printEnvelope(context.print, 'metadata-log', entries);
    else {
      const formatTime = timeFormatter();
      for (const entry of entries) printCode(context, entryLine(entry, formatTime(entry.timeMs)));
    }
  });
}

/** `kafka-lab metadata files` */
export function printMetadataFiles(context: CliContext, id: number, { format }: FormatOption): void {
  const paths = context.open().read((view) => {
    requireQuorum(view);
    const node = view.node(id);
    if (!node) throw unknownNode(id, view.nodes(), 'node');
    return metadataPaths(view, node);
  });
  if (format === 'json') printEnvelope(context.print, 'metadata-files', paths);
  else for (const path of paths) context.out(path);
}

/** Refuses the command in ZooKeeper mode. A migration leaves that mode when the brokers have moved to KRaft. */
function requireQuorum(view: ClusterView): void {
  if (view.controller.quorum.brokersUseKraft) return;
  // In this phase of a migration, a KRaft controller is already active and also writes each change to ZooKeeper.
  if (kraftHasTakenOver(view))
    throw new CliRefusal([
      "You can read the quorum's log only after the brokers have moved to KRaft: {0}",
      fixedCommand`kafka-lab migrate next`,
    ]);
  throw new CliRefusal([
    'This cluster keeps its metadata in ZooKeeper: {0}',
    fixedCommand`zookeeper-shell localhost:2181`,
  ]);
}

function* entriesFrom(from: number, entries: Iterable<MetadataEntry>): Iterable<MetadataEntry> {
  for (const entry of entries) if (entry.offset >= from) yield entry;
}

function entryLine({ offset, epoch, type, fields }: MetadataEntry, time: string): string {
  const texts = Object.entries(fields).map(
    ([name, value]) => `${name}=${Array.isArray(value) ? `[${value.join()}]` : value}`,
  );
  return `${String(offset).padStart(5)}  epoch ${epoch}  ${time}  ${type}  ${texts.join(' ')}`;
}
