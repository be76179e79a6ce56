import { countPhrase, fixedCommand, type Phrase } from '../../base/text/phrase';
import { setCatchUpTime, setCopyRate } from '../../sim/cluster/catchUp';
import { type FetchStep, runFetchStep } from '../../sim/log/stepwiseFetches';
import { isReplicationStepwise, setStepwiseReplication } from '../../sim/operations/faults';
import { beginLoad, endLoad } from '../../sim/operations/load';
import { type CliContext, CliRefusal, causeOf } from '../common/command/context';
import { showsReport } from '../common/command/hints/freePlay';
import { userTranslator } from '../common/command/language';
import { printWrapped } from '../common/command/printing/output';

/** `kafka-lab replication stepwise` and `replication settled` */
export function setReplicationMode(context: CliContext, mode: 'stepwise' | 'settled'): void {
  context.open().change(causeOf(context), (turn) => setStepwiseReplication(turn, mode === 'stepwise'));
}

export interface CatchUpOptions {
  /** Bytes/s. */
  readonly rate?: number | 'unlimited';
}

/** `kafka-lab replication catch-up` */
export function chooseCatchUp(context: CliContext, durationMs: number | undefined, { rate }: CatchUpOptions): void {
  if (durationMs === undefined && rate === undefined)
    throw new CliRefusal([
      'Give a duration, a rate, or both: {0}',
      fixedCommand`kafka-lab replication catch-up 45s --rate 20MB`,
    ]);
  context.open().change(causeOf(context), (turn) => {
    if (rate !== undefined) setCopyRate(turn, rate === 'unlimited' ? undefined : rate);
    if (durationMs !== undefined) setCatchUpTime(turn, durationMs);
  });
}

/** `kafka-lab replication load` */
export function chooseLoad(context: CliContext, topics: readonly string[], { off }: { readonly off?: true }): void {
  context.open().change(causeOf(context), (turn) => (off ? endLoad : beginLoad)(turn, topics));
}

/** `kafka-lab clock step` */
export function fetchOnce(context: CliContext): void {
  const session = context.open();
  const firstOffset = session.read((view) => view.past.nextOffset());
  const step = session.change(causeOf(context), (turn) => {
    if (!isReplicationStepwise(turn))
      throw new CliRefusal([
        'No step is pending: followers fetch immediately. To change that: {0}',
        fixedCommand`kafka-lab replication stepwise`,
      ]);
    return runFetchStep(turn);
  });
  printWrapped(
    context,
    step ? stepPhrase(step) : ['Nothing to fetch: every follower has all records and knows the high watermark'],
  );
  // A lab shows no report.
  if (showsReport(context.streams)) return;
  for (const { first } of session.read((view) => view.events.groupedSince(firstOffset, userTranslator(context)))) {
    if (first.kind === 'fault') printWrapped(context, `${first.subject}: ${first.what}`);
  }
}

/** The effect of one fetch, as a sentence. `after.fetchedOffset` is the offset from which the follower fetched. */
function stepPhrase({ partition, before, after }: FetchStep): Phrase {
  const fetched = after.endOffset - after.fetchedOffset;
  let phrase: Phrase = [
    'Broker {0} fetched {1} from offset {2}: {3}',
    after.broker,
    `${partition.topic}-${partition.partition}`,
    after.fetchedOffset,
    fetched === 0 ? ['nothing new'] : countPhrase(fetched, 'record'),
  ];
  const truncatedCount = before.endOffset - after.fetchedOffset;
  if (truncatedCount > 0)
    phrase = ['{0}. Before that, it truncated {1}', phrase, countPhrase(truncatedCount, 'record')];
  if (after.highWatermark !== before.highWatermark)
    phrase = ['{0}. It learned the high watermark {1}', phrase, after.highWatermark];
  return phrase;
}
