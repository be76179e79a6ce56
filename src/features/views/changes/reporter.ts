import { storedWords } from '../../../base/secrets/storedWords';
import { ClusterFileError } from '../../../host/files/fileErrors';
import type { Streams } from '../../../host/terminal/streams';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { withSession } from '../../../storage/sessions/openSessions';
import { pathExists } from '../../../storage/store/clusterFile';
import type { CliContext } from '../../common/command/context';
import { isFreePlay } from '../../common/command/hints/freePlay';
import { ignoreFailedSearch, printHintLine } from '../../common/command/hints/hint';
import { terminalTranslator } from '../../common/command/language';
import { terminalCanvas } from '../../common/command/printing/canvas';
import { lossFindings } from './losses';
import { reportLines } from './report';
import { clusterStateOf, type LossState, lossStateOf } from './states';

/** Prints what has changed since it was made. Call it when the command has ended. */
export type Reporter = (hasSucceeded: boolean) => Promise<void>;

/**
 * For a command of kafka-lab that changes the cluster. If its output goes elsewhere than to the terminal, it gets only
 * the note about a loss. Undefined if it gets nothing.
 */
export function changeReporter(context: CliContext): Reporter | undefined {
  const { streams } = context;
  if (!streams.isTerminal(1)) return lossReporter(streams);
  const before = isFreePlay(streams) ? peek(streams, clusterStateOf) : undefined;
  if (!before) return undefined;
  return async (hasSucceeded) => {
    const canvas = await terminalCanvas(context);
    // This read runs the timers that are due now. Otherwise the next command would, and would find another cluster.
    const lines = withOwnSession(streams, (session) =>
      session.read((view) => {
        const after = clusterStateOf(session, before);
        const isRefusal = !hasSucceeded && after.lastRecord === before.lastRecord;
        return isRefusal || after.clusterId !== before.clusterId ? [] : reportLines(view, before, after, canvas);
      }),
    );
    for (const line of lines ?? []) context.out(line);
  };
}

/**
 * For every other command. Even one that only reads runs the timers that are due, and these can lose records.
 * @param words of a command that may run for long. It leaves a loss to the other command that has caused it
 */
export function lossReporter(streams: Streams, words?: readonly string[]): Reporter | undefined {
  const before = isFreePlay(streams) ? peek(streams, lossStateOf) : undefined;
  if (!before) return undefined;
  return async () => {
    const findings = peek(streams, (session) => {
      const { view } = session;
      if (view.past.nextOffset() === before.nextOffset || view.clusterId !== before.clusterId) return [];
      const losses = lossFindings(view, before, lossStateOf(session)).filter(({ tone }) => tone === 'bad');
      return losses.length > 0 && words && hasOtherCommandActed(view, before, words) ? [] : losses;
    });
    for (const { text } of findings ?? []) printHintLine(streams, terminalTranslator(streams)(text));
  };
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
function peek<T>(streams: Streams, read: (session: ClusterSession) => T): T | undefined {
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
function withOwnSession<T>({ output }: Streams, action: (session: ClusterSession) => T): T | undefined {
  try {
    return pathExists(currentPaths.path) ? withSession(currentPaths.path, output, action) : undefined;
  } catch (error) {
    // The command itself names a damaged file.
    return error instanceof ClusterFileError ? undefined : ignoreFailedSearch(error);
  }
}
