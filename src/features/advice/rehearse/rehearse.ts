import { printEnvelope } from '../../../base/text/envelope';
import type { Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { hasProcess, isBroker } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { staleBrokersText } from '../../../sim/story/knowledgeText';
import { zooKeeperFailureOf, zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import {
  CheckFailed,
  type CliContext,
  CliExit,
  CliRefusal,
  CliUsageError,
  causeOf,
} from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { warnOfLoss } from '../../common/command/hints/lossWarning';
import { localized } from '../../common/command/language';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import { inEnglish } from '../../common/command/printing/claimData';
import type { FormatOption } from '../../common/command/printing/output';
import { fullDisk } from '../../common/obstacles/nodeObstacles';
import { type Findings, hasHarm, riskTexts } from './findings';
import { outagesWithBroker } from './happenings';
import { sentenceLines } from './layout';
import { lossLines, restartLines, resumeText } from './lines';
import { originOf } from './origin';
import { countsOf } from './ranking';
import { type ReassignOptions, reassign } from './reassign';
import { reassignLines } from './reassignLines';
import { onlyCopyText } from './risks';
import { withTemporaryCopy } from './temporaryCopy';
import { loseBrokers, restartBrokers } from './trials';

export interface RehearseOptions extends FormatOption {
  readonly all?: boolean;
  readonly safeOrder?: boolean;
}

export interface LossOptions extends RehearseOptions {
  readonly rack?: readonly string[];
}

/** The exit code of a rehearsal without harm on an imported cluster. It is not 0, so that it guards no real action. */
const saysNothingExitCode = 3;

/** `kafka-lab rehearse lose` */
export async function rehearseLoss(context: CliContext, ids: readonly number[], options: LossOptions): Promise<void> {
  if (ids.length === 0 && options.rack === undefined)
    throw new CliUsageError(["missing required argument '{0}'", 'id']);
  const canvas = await terminalCanvas(context);
  const loss = await onCopy(context, (session) => {
    const rackIds = session.read((view) => (options.rack ?? []).flatMap((rack) => runningIdsOfRack(view, rack)));
    return loseBrokers(session, causeOf(context), [...new Set([...ids, ...rackIds])], rackIds);
  });
  const { outages, findings, onlyCopies, ...summary } = loss;
  if (options.format === 'json')
    printEnvelope(context.print, 'rehearsed-loss', {
      ...summary,
      ...countsOf(outages),
      risks: riskTexts(findings),
      // `printEnvelope` prints an iterator item by item, which needs less memory than an array.
      partitions: outages.values(),
    });
  else {
    printResult(context, canvas, lossLines(loss, canvas, options.all === true));
    if (onlyCopies.length > 0) printHint(context, onlyCopyText(loss.brokers, onlyCopies));
  }
  exitWith(context, findings);
}

/** @throws CliRefusal if no broker of the rack has a process */
function runningIdsOfRack(view: ClusterView, rack: string): readonly number[] {
  const brokers = view.nodes().filter((node) => isBroker(node) && hasProcess(node));
  const ids = brokers.filter((node) => node.rack === rack).map(({ id }) => id);
  if (ids.length > 0) return ids;
  const racks = [...new Set(brokers.flatMap((node) => node.rack ?? []))];
  if (racks.length === 0) throw new CliRefusal(['No broker has a rack. Set broker.rack first.']);
  throw new CliRefusal(['No running broker is in the rack {0}. The racks are: {1}', rack, racks.join(', ')]);
}

function printHint(context: CliContext, hint: Phrase): void {
  context.flush();
  printHintLine(context.streams, localized(context, hint));
}

/** `kafka-lab rehearse restart` */
export async function rehearseRestart(
  context: CliContext,
  ids: readonly number[],
  options: RehearseOptions,
): Promise<void> {
  const { format, safeOrder } = options;
  const order = ids.length > 0 ? [...new Set(ids)] : undefined;
  if (safeOrder && order) throw new CliUsageError(["option '--safe-order' cannot be used with ids of brokers"]);
  const canvas = await terminalCanvas(context);
  const result = await onCopy(context, (session) =>
    restartBrokers(session, causeOf(context), safeOrder ? 'safe' : order, (done, total) =>
      context.reportProgress({ task: ['Restarting brokers'], done, total }),
    ),
  );
  const { restarts, findings, ...summary } = result;
  if (format === 'json')
    printEnvelope(context.print, 'rehearsed-restart', {
      ...summary,
      risks: riskTexts(findings),
      brokers: restarts.map(({ outages, ...restart }) => ({ ...restart, ...countsOf(outages) })),
      partitions: outagesWithBroker(restarts),
    });
  else {
    printResult(context, canvas, restartLines(result, canvas, options));
    if (result.resumeFirst) await warnOfLoss(context, [resumeText(result.resumeFirst)]);
    const { view } = context.open();
    for (const disk of result.startFirst.flatMap((id) => fullDisk(view, view.node(id)!) ?? []))
      printHint(context, ['A start fails now, because {0}.', disk.text]);
  }
  exitWith(context, findings);
}

/** `kafka-lab rehearse reassign` */
export async function rehearseReassignment(
  context: CliContext,
  plan: string,
  options: RehearseOptions & ReassignOptions,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  requireWorkingZooKeeper(context);
  const result = withStaleBrokers(context, await reassign(context, plan, options));
  const { findings, partitions, ...summary } = result;
  if (options.format === 'json')
    printEnvelope(context.print, 'rehearsed-reassignment', {
      ...inEnglish(summary),
      risks: riskTexts(findings),
      partitions: partitions.values(),
    });
  else printResult(context, canvas, reassignLines(result, canvas, options.all === true));
  exitWith(context, findings);
}

function printResult(context: CliContext, canvas: Canvas, lines: Iterable<string>): void {
  for (const line of lines) context.out(line);
  const { sentences } = originOf(context);
  if (sentences.length > 0) context.out('');
  for (const sentence of sentences) for (const line of sentenceLines(canvas, sentence)) context.out(line);
}

function exitWith(context: CliContext, findings: Findings): void {
  if (hasHarm(findings)) throw new CheckFailed();
  if (originOf(context).concernsRealCluster) throw new CliExit(saysNothingExitCode);
}

/** Without ZooKeeper, leaders and ISRs stay as they are, so they would not show the harm of a change. */
function requireWorkingZooKeeper(context: CliContext): void {
  const failure = zooKeeperFailureOf(context.open().view);
  if (!failure) return;
  const sentence = '{0}. A rehearsal needs a working ZooKeeper, because no leader and no ISR changes without it.';
  throw new CliRefusal([sentence, zooKeeperProblem(failure)]);
}

async function onCopy<T extends Rehearsal>(context: CliContext, action: (session: ClusterSession) => T): Promise<T> {
  requireWorkingZooKeeper(context);
  return withStaleBrokers(context, await withTemporaryCopy(context, (copy) => copy.useLastTime(action)));
}

interface Rehearsal {
  readonly findings: Findings;
}

/** Adds a problem that the import has found in the real cluster, and that the simulation does not have. */
function withStaleBrokers<T extends Rehearsal>(context: CliContext, result: T): T {
  const ids = knowledgeOf(context.open().view)?.staleBrokers;
  if (!ids) return result;
  return { ...result, findings: { ...result.findings, risks: [staleBrokersText(ids), ...result.findings.risks] } };
}
