import { storedWords } from '../../../base/secrets/storedWords';
import { loadPaint } from '../../../base/text/paint';
import { escapeControls } from '../../../base/text/visible';
import { ClusterFileError } from '../../../host/files/fileErrors';
import { commandListener } from '../../../host/process/commandState';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { withSession } from '../../../storage/sessions/openSessions';
import { pathExists } from '../../../storage/store/clusterFile';
import type { CliContext, CommandStreams } from '../../common/command/context';
import { isFreePlay, reportSetting, showsReport } from '../../common/command/hints/freePlay';
import { ignoreFailedSearch, printHintLine, showsHints } from '../../common/command/hints/hint';
import { localized, userTranslator } from '../../common/command/language';
import { freeRows } from '../../common/command/printing/scrolling';
import { lossFindings } from './losses';
import { reportLines } from './report';
import { findingLines, type ReportCanvas, reportSize } from './reportCanvas';
import { clusterStateOf, hasContinued, type LossState, lossStateOf } from './states';
import { type WarningFinder, withTriedWarnings } from './triedWarnings';

/** Prints what has changed since it was made. Call it when the command has ended. */
export type Reporter = (hasSucceeded: boolean) => Promise<void>;

/** A command, as far as its report depends on it. */
export interface ReportedCommand {
  readonly streams: CommandStreams;
  readonly words: readonly string[];
  /** Most commands have nothing to report, and then a tool needs no context. */
  readonly openContext: () => Promise<CliContext>;
}

/** A tool that only reads has run on, or has waited for a broker, if it takes this long. Cluster time, ms. */
const longRunMs = 1000;

/** For a command of kafka-lab that changes the cluster. Undefined if it gets nothing. */
export function changeReporter(command: ReportedCommand): Reporter | undefined {
  return stateReporter(command, /* followsTool */ false, () => true);
}

/** For one of Kafka's tools. One that only reads shows the present, so it needs a report only after a wait. */
export function toolReporter(command: ReportedCommand, mayChange: () => boolean): Reporter | undefined {
  return stateReporter(command, /* followsTool */ true, ({ waitedMs }) => waitedMs >= longRunMs || mayChange());
}

/** For the simulated `docker`. A command that it runs, as with `docker exec`, has its own report. */
export function dockerReporter(command: ReportedCommand): Reporter | undefined {
  return stateReporter(command, /* followsTool */ true, ({ hasOtherActed }) => !hasOtherActed);
}

/** What happened between the start and the end of a command. */
interface Run {
  /** Cluster time. */
  readonly waitedMs: number;
  readonly hasOtherActed: boolean;
}

/** @param needsReport if not, it reports only a loss */
function stateReporter(
  command: ReportedCommand,
  followsTool: boolean,
  needsReport: (run: Run) => boolean,
): Reporter | undefined {
  const { streams, words } = command;
  warnOfWrongSetting(command.streams);
  if (!showsReport(streams)) return lossReporter(command);
  const before = peek(streams, clusterStateOf);
  if (!before) return undefined;
  const isSameCluster = clusterCheck(before, /* mayGoBack */ !followsTool);
  return async (hasSucceeded) => {
    if (followsTool && peek(streams, ({ view }) => view.past.nextOffset()) === before.nextOffset) return;
    const context = await command.openContext();
    const canvas = await reportCanvas(context, followsTool);
    // This read runs the timers that are due now. Otherwise the next command would, and would find another cluster.
    const linesWith = (warningFor: WarningFinder) =>
      withOwnSession(streams, (session) =>
        session.read((view) => {
          const after = clusterStateOf(session, before);
          const isRefusal = !hasSucceeded && after.lastRecord === before.lastRecord;
          if (isRefusal || !isSameCluster(view)) return [];
          const hasOtherActed = followsTool && hasOtherCommandActed(view, before, words);
          const losses = hasOtherActed ? [] : lossFindings(view, before, after);
          return needsReport({ waitedMs: after.nowMs - before.nowMs, hasOtherActed })
            ? reportLines(view, { before, after, losses, warningFor: (texts) => warningFor(view, texts) }, canvas)
            : losses.flatMap((each) => findingLines(each, canvas));
        }),
      );
    const lines = await withTriedWarnings(context, linesWith);
    printReport(context, lines ?? []);
  };
}

/**
 * For every other command. Even one that only reads runs the timers that are due, and these can lose records. It leaves
 * a loss to the other command that has caused it.
 */
export function lossReporter({ streams, words, openContext }: ReportedCommand): Reporter | undefined {
  const isWanted = (showsHints(streams) && isFreePlay(streams)) || showsReport(streams);
  const before = isWanted ? peek(streams, lossStateOf) : undefined;
  if (!before) return undefined;
  const isSameCluster = clusterCheck(before, /* mayGoBack */ true);
  return async () => {
    const findings = peek(streams, (session) => {
      const { view } = session;
      if (view.past.nextOffset() === before.nextOffset || !isSameCluster(view)) return [];
      const losses = lossFindings(view, before, lossStateOf(session)).filter(({ tone }) => tone === 'bad');
      return losses.length > 0 && hasOtherCommandActed(view, before, words) ? [] : losses;
    });
    for (const finding of findings ?? []) {
      const context = await openContext();
      if (reportSetting(streams.invocation) !== 'always') printHintLine(streams, localized(context, finding.text));
      else printReport(context, findingLines(finding, await reportCanvas(context, /* followsTool */ true)));
    }
  };
}

/**
 * While a command runs, another terminal may open a link or load a file. Clusters with one seed have the same id.
 * @param mayGoBack the command itself may replace the history, as `undo` does
 */
function clusterCheck(before: LossState, mayGoBack: boolean): (view: StoredCluster) => boolean {
  const { path } = currentPaths;
  return (view) =>
    currentPaths.path === path && view.clusterId === before.clusterId && (mayGoBack || hasContinued(view, before));
}

function warnOfWrongSetting(streams: CommandStreams): void {
  const setting = reportSetting(streams.invocation);
  if (!['', 'always', 'never'].includes(setting))
    commandListener()?.warn(["KAFKA_LAB_REPORT must be always or never, not '{0}'. It is ignored.", setting]);
}

/** A report that the user has asked for does not depend on the window. */
async function reportCanvas(context: CliContext, followsTool: boolean): Promise<ReportCanvas> {
  const { columns, rows } = reportSize;
  const fitsWindow = reportSetting(context.invocation) !== 'always';
  return {
    paint: await loadPaint(context.errorColour),
    translate: userTranslator(context),
    columns: fitsWindow ? Math.min(context.columns ?? columns, columns) : columns,
    rows: fitsWindow ? Math.min(freeRows(context), rows) : rows,
    followsTool,
  };
}

function printReport({ streams: { output }, errorColour }: CliContext, lines: readonly string[]): void {
  for (const line of lines) output.write(2, `${errorColour?.forTerminal(line) ?? escapeControls(line)}\n`);
}

function hasOtherCommandActed(view: StoredCluster, before: LossState, words: readonly string[]): boolean {
  const ownLine = storedWords(words).join(' ');
  return view.events
    .groupedSince(before.nextOffset)
    .some(
      ({ first: { kind, cause } }) =>
        kind !== 'refusal' && cause.kind === 'command' && cause.words.join(' ') !== ownLine,
    );
}

/** Reads the cluster without running a timer, so that the effects of the due ones count as the command's. */
function peek<T>(streams: CommandStreams, read: (session: ClusterSession) => T): T | undefined {
  return withOwnSession(streams, (session) =>
    session.store.withReadableErrors(() => {
      session.store.begin('read');
      try {
        return read(session);
      } finally {
        session.store.commit();
      }
    }),
  );
}

/** This session is no part of the command, so `undo` and links do not see it. */
function withOwnSession<T>(streams: CommandStreams, action: (session: ClusterSession) => T): T | undefined {
  try {
    return pathExists(currentPaths.path) ? withSession(currentPaths.path, streams, action) : undefined;
  } catch (error) {
    // The command itself names a damaged file.
    return error instanceof ClusterFileError ? undefined : ignoreFailedSearch(error);
  }
}
