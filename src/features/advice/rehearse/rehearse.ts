import { printEnvelope } from '../../../base/text/envelope';
import type { Phrase } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { hasProcess, isBroker } from '../../../sim/model/liveness';
import type { ClusterView } from '../../../sim/model/turn';
import { staleBrokersText } from '../../../sim/story/knowledgeText';
import { zooKeeperFailureOf, zooKeeperProblem } from '../../../sim/story/zooKeeperFailure';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { CheckFailed, type CliContext, CliRefusal, CliUsageError, causeOf } from '../../common/command/context';
import { hiddenCopyText } from '../../common/command/hiddenCopy';
import { printHintLine } from '../../common/command/hints/hint';
import { warnOfLoss } from '../../common/command/hints/lossWarning';
import { localized } from '../../common/command/language';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import { inEnglish } from '../../common/command/printing/claimData';
import { type FormatOption, printWrapped } from '../../common/command/printing/output';
import { fullDisk } from '../../common/obstacles/nodeObstacles';
import { lossLines, orderLines, restartLines, resumeText } from './lines';
import type { Outage } from './outages';
import { countsOf } from './ranking';
import { type ReassignOptions, reassign } from './reassign';
import { reassignLines } from './reassignLines';
import { onlyCopyText } from './risks';
import { withTemporaryCopy } from './temporaryCopy';
import { loseBrokers, type Restart, restartBrokers } from './trials';
import { type Judgement, judge, judgementData, verdictLines } from './verdict';

export interface RehearseOptions extends FormatOption {
  readonly all?: boolean;
  readonly safeOrder?: boolean;
  readonly requireSafe?: boolean;
}

export interface LossOptions extends RehearseOptions {
  readonly rack?: readonly string[];
}

/** `kafka-lab rehearse lose` */
export async function rehearseLoss(context: CliContext, ids: readonly number[], options: LossOptions): Promise<void> {
  if (ids.length === 0 && options.rack === undefined)
    throw new CliUsageError(["missing required argument '{0}'", 'id']);
  const canvas = await terminalCanvas(context);
  const loss = await onCopy(context, (session) => {
    const rackIds = session.read((view) => (options.rack ?? []).flatMap((rack) => runningIdsOfRack(view, rack)));
    return loseBrokers(session, causeOf(context), [...new Set([...ids, ...rackIds])], rackIds);
  });
  const { outages, judgement, onlyCopies, ...summary } = loss;
  if (options.format === 'json')
    printEnvelope(context.print, 'rehearsed-loss', {
      ...summary,
      ...countsOf(outages),
      ...judgementData(judgement),
      // `printEnvelope` prints an iterator item by item, which needs less memory than an array.
      partitions: outages.values(),
    });
  else {
    printResult(context, canvas, judgement, lossLines(loss, canvas, options.all === true));
    if (loss.controllers)
      printWrapped(context, ['These controllers die with the machines of the rack: {0}', loss.controllers.join(', ')]);
    if (onlyCopies.length > 0) printHint(context, onlyCopyText(loss.brokers, onlyCopies));
    else if (judgement.verdict === 'safe') printHint(context, ['This is safe only for producers with acks=all.']);
  }
  exitUnlessSafe(options, judgement);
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
  const { all = false, format, safeOrder } = options;
  const order = ids.length > 0 ? [...new Set(ids)] : undefined;
  if (safeOrder && order) throw new CliUsageError(["option '--safe-order' cannot be used with ids of brokers"]);
  const canvas = await terminalCanvas(context);
  const result = await onCopy(context, (session) =>
    restartBrokers(session, causeOf(context), safeOrder ? 'safe' : order, (done, total) =>
      context.reportProgress({ task: ['Restarting brokers'], done, total }),
    ),
  );
  const { restarts, judgement, ...summary } = result;
  if (format === 'json')
    printEnvelope(context.print, 'rehearsed-restart', {
      ...summary,
      ...judgementData(judgement),
      brokers: restarts.map(({ outages, ...restart }) => ({ ...restart, ...countsOf(outages) })),
      partitions: outagesWithBroker(restarts),
    });
  else {
    if (safeOrder) for (const line of orderLines(result, canvas)) context.out(line);
    printResult(context, canvas, judgement, restartLines(result, canvas, all));
    if (result.resumeFirst) await warnOfLoss(context, [resumeText(result.resumeFirst)]);
    const { view } = context.open();
    for (const disk of result.startFirst.flatMap((id) => fullDisk(view, view.node(id)!) ?? []))
      printHint(context, ['A start fails now, because {0}.', disk.text]);
    if (judgement.verdict === 'safe')
      printHint(context, ['This is safe only with acks=all, and if you wait for the full ISR after each broker.']);
  }
  exitUnlessSafe(options, judgement);
}

/** `kafka-lab rehearse reassign` */
export async function rehearseReassignment(
  context: CliContext,
  plan: string,
  options: RehearseOptions & ReassignOptions,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  requireWorkingZooKeeper(context);
  const result = withFactsOfCopy(context, await reassign(context, plan, options));
  const { judgement, partitions, ...summary } = result;
  if (options.format === 'json')
    printEnvelope(context.print, 'rehearsed-reassignment', {
      ...inEnglish(summary),
      ...judgementData(judgement),
      partitions: partitions.values(),
    });
  else {
    printResult(context, canvas, judgement, reassignLines(result, canvas, options.all === true));
    if (judgement.verdict === 'safe') printHint(context, ['This is safe only for producers with acks=all.']);
  }
  if (!result.isComplete || result.wrongLogDirs.length > 0) throw new CheckFailed();
  exitUnlessSafe(options, judgement);
}

function printResult(context: CliContext, canvas: Canvas, judgement: Judgement, lines: Iterable<string>): void {
  for (const line of verdictLines(judgement, canvas)) context.out(line);
  for (const line of lines) context.out(line);
}

function exitUnlessSafe({ requireSafe = true }: RehearseOptions, { verdict }: Judgement): void {
  if (requireSafe && verdict !== 'safe') throw new CheckFailed();
}

function* outagesWithBroker(restarts: readonly Restart[]): Iterable<Outage & { readonly broker: number }> {
  for (const { broker, outages } of restarts) for (const outage of outages) yield { broker, ...outage };
}

/** Without ZooKeeper, leaders and ISRs stay as they are, so they would not show the harm of a change. */
function requireWorkingZooKeeper(context: CliContext): void {
  const failure = zooKeeperFailureOf(context.open().view);
  if (!failure) return;
  const sentence = '{0}. A rehearsal needs a working ZooKeeper, because no change is safe without it.';
  throw new CliRefusal([sentence, zooKeeperProblem(failure)]);
}

async function onCopy<T extends Judged>(context: CliContext, action: (session: ClusterSession) => T): Promise<T> {
  requireWorkingZooKeeper(context);
  return withFactsOfCopy(context, await withTemporaryCopy(context, (copy) => copy.useLastTime(action)));
}

interface Judged {
  readonly judgement: Judgement;
}

/** Adds what holds for every rehearsal in this folder, whatever it tries. */
function withFactsOfCopy<T extends Judged>(context: CliContext, result: T): T {
  const { verdict, risks, unknowns, unchecked = [] } = result.judgement;
  const knowledge = knowledgeOf(context.open().view);
  const staleBrokers = knowledge?.staleBrokers;
  const text = hiddenCopyText(context);
  const judgement = judge(
    verdict === 'not safe',
    staleBrokers ? [staleBrokersText(staleBrokers), ...risks] : risks,
    text ? [{ fact: 'hiddenCopy', text, commands: [] }, ...unknowns] : unknowns,
  );
  return {
    ...result,
    judgement: {
      ...judgement,
      isAboutCopy: knowledge !== undefined,
      unchecked,
    },
  };
}
