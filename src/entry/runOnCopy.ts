import { toBytes } from '../base/bytes';
import { DeadlineReached } from '../base/deadline';
import { LimitReached } from '../base/jvm/limit';
import { ResultNotes } from '../base/text/commandResult';
import type { TrialPlan } from '../features/advice/slips/trialPlan';
import { allowsQuickTrial } from '../features/common/command/cluster/trialLimit';
import { commandStreams, withChanges } from '../features/common/command/commandStreams';
import type { CommandStreams } from '../features/common/command/context';
import { TrialOver, TrialWatcher } from '../features/common/command/toolRuns/trialWatcher';
import { ClusterFileError } from '../host/files/fileErrors';
import { inScratchFolder } from '../host/files/scratchFolder';
import type { Invocation } from '../host/interfaces/processes';
import { currentCommand, innerInvocation, runWithInvocation } from '../host/process/commandState';
import { interruptedExitCode } from '../host/process/exitCodes';
import { capturingStreams } from '../host/terminal/streams';
import type { ClusterView } from '../sim/model/turn';
import { saveCluster } from '../storage/files/savedClusters';
import { clusterFileIn, currentPaths } from '../storage/locations/clusterPaths';
import { closeSessions, shareHeldFile, withHeldFile, withSession } from '../storage/sessions/openSessions';
import { type OpenContext, runTool } from './runTool';

/** The cluster time after which a client gets Ctrl-C. By default, a producer has given up by then. */
const maxClientMs = 200_000;

/**
 * Runs a tool on a copy of the cluster, with the user's files, and returns Kafka's error. Undefined if it succeeds, or
 * if no copy can be made. The sessions of the current command stay open.
 */
export async function errorOnCopy(
  plan: TrialPlan,
  { view, undoesFirst }: { readonly view: ClusterView; readonly undoesFirst: boolean },
  openContext: OpenContext,
): Promise<string | undefined> {
  const { path } = currentPaths;
  if (!allowsQuickTrial(view, path)) return undefined;
  const { folder, environment } = currentCommand();
  try {
    return await inScratchFolder('trial', (home) => {
      saveCluster(path, clusterFileIn(home));
      const place = { folder, environment: { ...environment, KAFKA_LAB_HOME: home }, ownsProcess: false };
      // With a held file, a consumer does not wait in real time for members that run only in the original.
      const invocation = innerInvocation(place);
      return runWithInvocation(invocation, () =>
        withHeldFile(invocation, currentPaths.path, () => errorOf(invocation, plan, undoesFirst, openContext)),
      );
    });
  } catch (error) {
    if (error instanceof ClusterFileError) return undefined;
    throw error;
  }
}

function errorOf(
  invocation: Invocation,
  plan: TrialPlan,
  undoesFirst: boolean,
  openContext: OpenContext,
): Promise<string | undefined> {
  const given = { ...capturingStreams(toBytes(plan.input), () => undefined), hidesHints: true };
  const streams = commandStreams(given, invocation, new ResultNotes(plan.words));
  const startMs = withSession(currentPaths.path, streams, (session) => {
    if (undoesFirst) session.undo(1);
    return session.currentTimeMs;
  });
  const deadline = { atMs: startMs + maxClientMs, signal: interruptedExitCode };
  return withChanges(streams, { timeLimit: plan.isClient ? { deadline } : undefined }, (own) => {
    shareHeldFile(invocation, own.invocation);
    return errorOfTool(plan, own, openContext).finally(() => closeSessions(own.invocation));
  });
}

async function errorOfTool(
  { words: [name = '', ...argv], isClient }: TrialPlan,
  streams: CommandStreams,
  openContext: OpenContext,
): Promise<string | undefined> {
  const watcher = new TrialWatcher([name, ...argv], streams, isClient);
  try {
    return watcher.errorAfter(await runTool(name, argv, streams, openContext, watcher));
  } catch (error) {
    // A limit of the simulation is no error of Kafka, and may not apply on the user's terminal.
    const isStopped = [TrialOver, DeadlineReached, LimitReached].some((kind) => error instanceof kind);
    if (!isStopped) throw error;
    return watcher.errorAfter(interruptedExitCode);
  }
}
