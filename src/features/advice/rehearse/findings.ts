import { english, type Phrase } from '../../../base/text/phrase';
import type { Canvas } from '../../common/command/printing/canvas';
import { sentenceLines } from './layout';
import type { RefusedWrite } from './testWrites';

// A rehearsal has no verdict. It reports what has happened in the simulation, because "safe" would claim that no other
// cause of a failure exists.

/** What a rehearsal has found, besides the outages of single partitions. */
export interface Findings {
  /** The rehearsed action has harmed a partition or the controller. */
  readonly hasOutage: boolean;
  /** The problems that the result's partitions do not show. Most of them have existed before. */
  readonly risks: readonly Phrase[];
  readonly refusedWrites: readonly RefusedWrite[];
  /** The number of all partitions of the cluster. */
  readonly partitionCount: number;
}

/** A part of the sentence that begins with "In the simulation". */
export interface Happening {
  readonly clause: Phrase;
  readonly isHarm: boolean;
}

/** Whether the exit code is 1. */
export function hasHarm({ hasOutage, risks, refusedWrites }: Findings): boolean {
  return hasOutage || risks.length > 0 || refusedWrites.length > 0;
}

/** An outage or a risk explains the refused writes, so they are named only without these. */
function unexplainedRefusals({ hasOutage, risks, refusedWrites }: Findings): readonly Phrase[] {
  if (hasOutage || risks.length > 0) return [];
  return refusedWrites.map(({ partition, leader, error }) => [
    '{0} refused a write with acks=all when broker {1} was its leader: {2}',
    partition,
    leader,
    error,
  ]);
}

/** The field `risks` of `--format json`, which is never translated. */
export function riskTexts(findings: Findings): readonly string[] {
  return [...findings.risks, ...unexplainedRefusals(findings)].map(english);
}

/** "orders-0", or "2 of 86 partitions". */
export function shareOfPartitions(names: ReadonlySet<string>, { partitionCount }: Findings): Phrase {
  const [first] = names;
  if (names.size === 1) return first!;
  return ['{0} of {1} partitions', names.size, partitionCount];
}

/**
 * The first lines of a rehearsal.
 * @param happenings at least one, the worst first
 */
export function* summaryLines(happenings: readonly Happening[], findings: Findings, canvas: Canvas): Iterable<string> {
  const { paint } = canvas;
  const refusals = unexplainedRefusals(findings).map((clause): Happening => ({ clause, isHarm: true }));
  const [first, ...others] = [...refusals, ...happenings];
  const leadsToRisks = !first!.isHarm && findings.risks.length > 0;
  const headline: Phrase = leadsToRisks
    ? ['In the simulation, {0}, but there is a problem.', first!.clause]
    : ['In the simulation, {0}.', first!.clause];
  yield* sentenceLines(canvas, headline, hasHarm(findings) ? paint.bad : paint.heading);
  for (const { clause, isHarm } of others)
    yield* sentenceLines(canvas, ['Also: {0}.', clause], isHarm ? paint.bad : undefined);
  for (const risk of findings.risks) yield* sentenceLines(canvas, ['{0} {1}', '-', risk], paint.bad);
}
