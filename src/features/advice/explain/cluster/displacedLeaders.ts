import { partitionText } from '../../../../base/protocol/topicPartition';
import { countPhrase, type Phrase, somePartitions } from '../../../../base/text/phrase';
import { hasActiveLeader } from '../../../../sim/log/replication';
import type { Partition } from '../../../../sim/model/cluster';
import { findPartition } from '../../../../sim/model/findPartition';
import { addressText } from '../../../../sim/model/listeners';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { isInternalTopic } from '../../../../sim/model/topicNames';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { allowsTrials } from '../../../common/command/cluster/trialLimit';
import { waitOnCopy } from '../../../common/command/cluster/waitOnCopy';
import type { CliContext } from '../../../common/command/context';
import type { FormatOption } from '../../../common/command/printing/output';
import { nameList } from '../../../common/findings/effects';
import type { FirstLine } from '../../../views/description/forecast';
import { timedLine } from '../../../views/description/forecastText';
import { statusAfter } from '../diagnosis/afterwards';
import { printForecast } from '../diagnosis/diagnosisPage';
import { commandLines, printAfterwards } from '../diagnosis/fixBlocks';
import { type Horizon, horizonOf, horizonText } from '../diagnosis/horizon';
import { withTrials } from '../diagnosis/trials';
import { addressForElection, electionCommand, rebalanceRule } from '../partition/nextLeader';
import type { ExplainPrinter } from '../printer';
import { blockIndent } from '../printer';
import { planFile } from '../repairs/reassignmentPlans';
import type { Repair } from '../repairs/repair';
import { stepsWithPlan } from '../repairs/repairs';

/** A longer plan would fill the screen. */
const maxInPlan = 12;

/** Partitions whose preferred leader runs, but does not lead. `--format json` prints these fields. */
export interface DisplacedLeaders extends Horizon {
  readonly partitions: readonly string[];
  /** Those whose preferred leader is not in the ISR. */
  readonly notInSync: readonly string[];
  /** When the controller elects preferred leaders by itself. */
  readonly text: Phrase;
  /** The cluster time (ms) at which all lead without a command. Null if some do not, and missing without a trial. */
  readonly endsAtMs?: number | null;
  /** Those that still have another leader at the end of that trial. */
  readonly lasting?: readonly string[];
  /** It has worked on a copy. */
  readonly election?: Election;
  /** How `status` begins at `endsAtMs`. Missing in JSON. */
  readonly atEnd?: FirstLine | undefined;
}

type Election = Pick<Repair, 'commands' | 'plan' | 'afterwards'> & { readonly partitionCount: number };

const isDisplaced = ({ leader, replicas }: Partition): boolean => leader !== replicas[0];
const isInSync = ({ isr, replicas }: Partition): boolean => isr.includes(replicas[0]!);

type Scope = (partition: Partition) => boolean;

/** It closes the sessions of this process. @param needsTrials false if the page only names the partitions */
export async function displacedLeaders(
  context: CliContext,
  isInScope: Scope,
  needsTrials: boolean,
  format: FormatOption['format'],
): Promise<DisplacedLeaders | undefined> {
  const found = context.open().read((view) => inspect(view, isInScope));
  if (!found?.canTry || !needsTrials) return found?.facts;
  const { facts, partitions, electable, election, nowMs } = found;
  return withTrials(context, async (runTrial) => {
    const forecast = await runTrial([], (copy) => waitForReturn(copy, partitions));
    const areElected = ({ view }: ClusterSession): boolean =>
      stillDisplaced(view, electable.slice(0, election?.partitionCount)).length === 0;
    const works = election && (await runTrial(stepsWithPlan(election), areElected));
    const tried = { ...facts, ...forecast, ...(works && { election }) };
    if (format === 'json') return tried;
    return {
      ...tried,
      atEnd: tried.endsAtMs ? await statusAfter(runTrial, [], tried.endsAtMs - nowMs) : undefined,
      ...(works && { election: { ...election, afterwards: await statusAfter(runTrial, stepsWithPlan(election)) } }),
    };
  });
}

interface Inspection {
  readonly facts: DisplacedLeaders;
  readonly partitions: readonly Partition[];
  readonly electable: readonly Partition[];
  readonly election: Election | undefined;
  readonly canTry: boolean;
  readonly nowMs: number;
}

function inspect(view: StoredCluster, isInScope: Scope): Inspection | undefined {
  if (!view.hasPartitionWithoutPreferredLeader()) return undefined;
  const all = view.topics().flatMap((each) => (each.deleting ? [] : view.partitions(each).filter(isDisplaced)));
  // An outage, a broker that is down, and a replica that a move adds have their own diagnoses.
  const partitions = all
    .filter((each) => isInScope(each) && hasActiveLeader(view, each))
    .filter(
      ({ replicas: [id], addingReplicas }) => view.node(id!)?.process === 'running' && !addingReplicas.includes(id!),
    )
    .sort((one, other) => Number(isInternalTopic(one.topic)) - Number(isInternalTopic(other.topic)));
  if (partitions.length === 0) return undefined;
  const electable = partitions.filter(isInSync);
  const notInSync = partitions.filter((each) => !isInSync(each)).map(partitionText);
  return {
    facts: { partitions: partitions.map(partitionText), notInSync, text: rebalanceRule(view) },
    partitions,
    electable,
    election: electionOf(view, electable, electable.length === all.length),
    canTry: allowsTrials(view),
    nowMs: view.nowMs,
  };
}

/** @param areAll an election in the whole cluster would concern no other partition */
function electionOf(view: StoredCluster, partitions: readonly Partition[], areAll: boolean): Election | undefined {
  const [first] = partitions;
  if (!first) return undefined;
  const address = addressForElection(view, first.leader);
  if (partitions.length === 1) return { commands: [electionCommand(address, first, 'PREFERRED')], partitionCount: 1 };
  const tool = ['kafka-leader-election', '--bootstrap-server', addressText(address), '--election-type', 'PREFERRED'];
  if (areAll) return { commands: [[...tool, '--all-topic-partitions']], partitionCount: partitions.length };
  const listed = partitions.slice(0, maxInPlan).map(({ topic, partition }) => ({ topic, partition }));
  return {
    commands: [[...tool, '--path-to-json-file', planFile]],
    plan: JSON.stringify({ partitions: listed }),
    partitionCount: listed.length,
  };
}

function stillDisplaced(view: StoredCluster, partitions: readonly Partition[]): readonly Partition[] {
  return partitions.flatMap((each) => findPartition(view, each) ?? []).filter(isDisplaced);
}

function waitForReturn(
  copy: ClusterSession,
  partitions: readonly Partition[],
): Pick<DisplacedLeaders, 'endsAtMs' | 'lasting' | 'lookedUntilMs'> {
  const ends = waitOnCopy(copy, () => stillDisplaced(copy.view, partitions).length === 0);
  const lasting = stillDisplaced(copy.view, partitions);
  return {
    endsAtMs: ends ? copy.view.nowMs : null,
    lasting: lasting.map(partitionText),
    ...copy.read((view) => horizonOf(view, lasting, ({ replicas }) => replicas.slice(0, 1))),
  };
}

export function displacedText({ partitions }: DisplacedLeaders): Phrase {
  return ['The preferred leader runs, but does not lead {0}.', somePartitions(partitions.length, partitions[0]!)];
}

/** The reason, the forecast and the fix, below `displacedText`. */
export function printDisplacedLeaders(
  printer: ExplainPrinter,
  { partitions, notInSync, text: rule, endsAtMs, lasting = [], lookedUntilMs, election, atEnd }: DisplacedLeaders,
  nowMs: number,
): void {
  if (endsAtMs && atEnd) printForecast(printer, [timedLine(endsAtMs, nowMs, atEnd)]);
  printer.beginBlock(['Why']);
  if (notInSync.length > 0)
    printer.printText(['It must first return to the ISR of {0}.', nameList(notInSync)], blockIndent);
  printer.printText(rule, blockIndent);
  printer.beginBlock();
  if (!endsAtMs && lasting.length > 0)
    printer.printText(['In a dry run, waiting has not made it the leader of {0}.', nameList(lasting)]);
  if (lookedUntilMs) printer.printText(horizonText(lookedUntilMs));
  printer.beginBlock();
  if (election) {
    printer.printPainted(
      ['Fix: an election makes it the leader of {0}', countPhrase(election.partitionCount, 'partition')],
      'good',
    );
    printer.printCommands(commandLines(election), blockIndent);
    printAfterwards(printer, election);
  } else if (endsAtMs !== undefined && notInSync.length < partitions.length)
    printer.printText(['It is in sync, but a preferred election has failed in a dry run.']);
}
