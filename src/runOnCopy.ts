import { allowsTrials } from './features/advice/explain/diagnosis/trials';
import { type NoteSearches, ToolWatcher } from './features/common/command/toolWatcher';
import { ClusterFileError } from './host/files/fileErrors';
import { inScratchFolder } from './host/files/scratchFolder';
import { fileSystem } from './host/host';
import { currentCommand, innerCommandState, runWithState } from './host/process/commandState';
import { capturingStreams } from './host/terminal/streams';
import { type OpenContext, runTool } from './runTool';
import type { ClusterView } from './sim/model/turn';
import { saveCluster } from './storage/files/savedClusters';
import { clusterFileIn, currentPaths } from './storage/locations/clusterPaths';
import { closeSessions, withSession } from './storage/sessions/openSessions';

/** To copy a larger file takes too long for a hint. */
const maxCopiedBytes = 100 * 1024 * 1024;

const noNote = async (): Promise<undefined> => undefined;
const noSearches: NoteSearches = { slip: noNote, notice: noNote, hint: noNote, repetition: async (error) => error };

/**
 * Runs a tool on a copy of the cluster, with the user's files, and returns Kafka's error. Undefined if it succeeds, or
 * if no copy can be made. The sessions of the current command stay open.
 */
export async function errorOnCopy(
  [name = '', ...argv]: readonly string[],
  { view, undoesFirst }: { readonly view: ClusterView; readonly undoesFirst: boolean },
  openContext: OpenContext,
): Promise<string | undefined> {
  const { path } = currentPaths;
  if (!allowsTrials(view) || fileSystem().status(path).size > maxCopiedBytes) return undefined;
  const { folder, environment } = currentCommand();
  const streams = { ...capturingStreams(new Uint8Array(), () => undefined), hidesHints: true };
  const run = async (): Promise<string | undefined> => {
    if (undoesFirst) withSession(currentPaths.path, streams.output, (session) => session.undo(1));
    const watcher = new ToolWatcher([name, ...argv], streams, noSearches);
    const exitCode = await runTool(name, argv, streams, openContext, watcher).finally(closeSessions);
    return watcher.errorAfter(exitCode);
  };
  try {
    return await inScratchFolder('trial', (home) => {
      saveCluster(path, clusterFileIn(home));
      const place = { folder, environment: { ...environment, KAFKA_LAB_HOME: home }, ownsProcess: false };
      return runWithState(innerCommandState(place), run);
    });
  } catch (error) {
    if (error instanceof ClusterFileError) return undefined;
    throw error;
  }
}
