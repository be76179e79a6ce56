import { toBytes } from '../../../../base/bytes';
import type { TimeLimit } from '../../../../base/deadline';
import { releaseHad, releaseOf } from '../../../../base/oldEffects';
import type { CommandResult } from '../../../../base/text/commandResult';
import { fixedCommand, type Message, type Phrase } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import { readFileFromDisk } from '../../../../host/files/wholeText';
import type { Invocation } from '../../../../host/interfaces/processes';
import { innerInvocation, runWithInvocation } from '../../../../host/process/commandState';
import { capturingStreams, type Streams } from '../../../../host/terminal/streams';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { parseDuration } from '../../../../sim/model/time';
import { repairPart } from '../../../../sim/operations/repairs';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import type { ClusterSession } from '../../../../storage/sessions/clusterSession';
import { shareHeldFile, withHeldFile } from '../../../../storage/sessions/openSessions';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import { followRelease, withoutEmptyServers, wordsWithEffectOf } from '../../../common/command/replays/olderEffects';
import { type Application, work } from '../incident/applications';
import { kindOf, type Move } from './moves';
import { type Diagnosis, parseRequest, type Request } from './requests';
import { sentencesInDrill } from './rewording';

// The learner's commands, the set-up, the solution and the replay all run through `Play`. The score replays the moves
// and the solution on two copies of a new cluster. So a command must depend on nothing but its move: it gets no
// terminal input, and it cannot wait in real time.

/** What a drill needs from its process. */
export interface DrillHost
  extends Pick<CliContext, 'invocation' | 'runAsProgram' | 'readCall' | 'withCluster' | 'wallClock' | 'packageFolder'> {
  /** Called before the time of a move passes. */
  readonly onMove?: (move: Move) => void;
}

/**
 * A host that shows on a terminal how far the replay of these moves is.
 * @param taskOf the text for the line of progress, if it says more than the given one
 */
export function hostWithProgress(
  context: CliContext,
  moves: readonly Move[],
  taskOf: (replay: Phrase) => Phrase = (replay) => replay,
): DrillHost {
  const { invocation, runAsProgram, readCall, withCluster, wallClock, packageFolder, reportProgress } = context;
  reportProgress({ task: taskOf(['Preparing the replay']) });
  const onMove = (move: Move) => {
    const done = moves.indexOf(move) + 1;
    if (done > 0) reportProgress({ task: taskOf(['Replaying the commands']), done, total: moves.length });
  };
  return { invocation, runAsProgram, readCall, withCluster, wallClock, packageFolder, onMove };
}

/** The state of a drill outside the cluster's file. It is plain data. */
export interface PlayState {
  readonly applications: readonly Application[];
  /** The cluster time of the applications' last round, ms. */
  lastRoundMs: number;
  /** The cluster time since the alert in which an application did not work, ms. */
  downtimeMs: number;
  diagnoses: readonly Diagnosis[];
}

/** The cluster time that a command takes, besides its own waiting. */
export const commandCostMs = 15_000;
/** The cluster time that a request for a repair takes. */
export const repairCostMs = 120_000;
const maxRoundsPerWait = 4;
const maxWaitMs = 30 * 24 * 3_600_000;

/** A cluster with applications, on which moves are made. The learner's commands and the replay both use this class. */
export class Play {
  /** @param folder has the cluster's file */
  constructor(
    private readonly host: DrillHost,
    readonly folder: string,
    readonly state: PlayState,
  ) {}

  /**
   * Runs commands whose changes are stored together, if the action calls `commit` at its end. This is also much faster
   * than a transaction for each request.
   */
  inOneTransaction<T>(action: (commit: () => void) => Promise<T>): Promise<T> {
    return withHeldFile(this.host.invocation, clusterFileIn(this.folder), action);
  }

  get readCall(): CallReader {
    return this.host.readCall;
  }

  withSession<T>(action: (session: ClusterSession) => T): T {
    return this.host.withCluster(clusterFileIn(this.folder), action);
  }

  read<T>(action: (view: StoredCluster) => T): T {
    return this.withSession((session) => session.read(action));
  }

  followRelease(release: string): void {
    this.withSession((session) => followRelease(session, release));
  }

  /** A text that changes with everything that a later move depends on: history, clock and random numbers. */
  get position(): string {
    return this.read((view) => [view.past.nextOffset(), view.nowMs, view.meta('chance')].join(' '));
  }

  /**
   * Runs a command on this cluster. It cannot wait in real time, because a replay could not repeat that.
   * @param readFile replaces the files of the computer
   */
  run(
    [name = '', ...argv]: Move['words'],
    streams: Streams,
    readFile = readFileFromDisk,
    from = '',
    timeLimit?: TimeLimit,
  ): Promise<CommandResult> {
    const { folder, environment: inherited, ownsProcess } = this.host.invocation;
    const environment = { ...inherited, KAFKA_LAB_HOME: this.folder, KAFKA_LAB_FROM: from };
    const state: Invocation = {
      ...innerInvocation({ folder, environment, ownsProcess }),
      readFile,
      timeLimit,
      isMoveOfDrill: true,
    };
    shareHeldFile(this.host.invocation, state);
    return runWithInvocation(state, () =>
      this.host.runAsProgram(name, argv, { ...streams, replacedSentences: sentencesInDrill }),
    );
  }

  /** Runs a command with only the input and the files that the move contains. */
  async runRecorded(move: Move): Promise<{ readonly exitCode: number; readonly output: string }> {
    let output = '';
    const streams = capturingStreams(toBytes(move.input ?? '', 'base64'), (_, text) => {
      output += text;
    });
    const files = new Map(Object.entries(move.files ?? {}));
    const readFile = (path: string) => {
      const content = files.get(path);
      if (content === undefined) throw new Error(`${path} was not recorded`);
      return toBytes(content, 'base64');
    };
    const release = this.read(releaseOf);
    const removesEmptyServers = releaseHad(release, 'drillRemovesEmptyServers') && !move.keepsEmptyServers;
    const words = wordsWithEffectOf(release, removesEmptyServers ? withoutEmptyServers(move.words) : move.words);
    const { exitCode } = await this.run(
      words,
      streams,
      readFile,
      move.from,
      move.deadline && { deadline: move.deadline },
    );
    return { exitCode, output };
  }

  /**
   * Does what a subcommand of `kafka-lab drill` asks for, without passing time.
   * @returns the answer for the learner
   * @throws CliRefusal, RefusedOperation
   */
  request(words: readonly string[]): Message {
    const parsed = parseRequest(words.slice(2));
    if (!parsed.ok) throw new CliRefusal(parsed.error);
    const request = parsed.value;
    if (request.kind === 'repair') return this.repair(request, words);
    if (request.kind === 'diagnose') {
      this.state.diagnoses = request.diagnoses;
      return ['Noted. You can change the diagnosis until: {0}', fixedCommand`kafka-lab drill finish`];
    }
    const application = this.application(request.name);
    if (request.verb === 'stop') application.state = 'stopped';
    else if (application.state === 'stopped') application.state = 'working';
    return [request.verb === 'stop' ? '{0} is stopped.' : '{0} runs.', request.name];
  }

  /** @throws CliRefusal if there is no such application */
  application(name: string): Application {
    const { applications } = this.state;
    const application = applications.find((each) => each.name === name);
    if (application) return application;
    const names = applications.map((each) => each.name).join(', ');
    throw new CliRefusal(['There is no application {0}. The applications: {1}', name, names]);
  }

  private repair({ target }: Extract<Request, { kind: 'repair' }>, words: readonly string[]): Message {
    const ended = this.withSession((session) =>
      session.change({ kind: 'command', words }, (turn) => repairPart(turn, target)),
    );
    // This is an answer and no refusal, so that it costs a step like every other visit of the technician.
    if (ended === 'needs-stop')
      return ['A disk of broker {0} has failed. Stop the broker, then ask again', target.node];
    if (ended.length === 0) return ['The technician found nothing wrong there.'];
    if (target.part === 'link') return ['The technician repaired the link.'];
    return ended.includes('full-disk')
      ? ['The technician made space on the disk. The broker uses it after its next start.']
      : ['The technician replaced the disk.'];
  }

  /** Lets the time pass that a move costs. */
  payFor(move: Move): void {
    this.host.onMove?.(move);
    const { words } = move;
    const kind = kindOf(words, this.readCall);
    if (kind === 'wait') this.pass(waitOf(words, this.readCall) ?? 0);
    else if (kind !== 'request' || words[2] === 'app') this.pass(commandCostMs);
    else if (words[2] === 'repair') this.pass(repairCostMs, 2);
  }

  /** Moves the clock while the applications work. A long time has only a few rounds, so that it passes quickly. */
  pass(ms: number, maxRounds = maxRoundsPerWait): void {
    const rounds = Math.min(maxRounds, Math.ceil(ms / commandCostMs));
    const { state } = this;
    this.withSession((session) => {
      for (let round = 1; round <= rounds; round++) {
        session.advance(Math.floor((ms * round) / rounds) - Math.floor((ms * (round - 1)) / rounds));
        for (const application of state.applications) work(session, application);
        const nowMs = session.currentTimeMs;
        if (state.applications.some((each) => each.state !== 'working')) state.downtimeMs += nowMs - state.lastRoundMs;
        state.lastRoundMs = nowMs;
      }
    });
  }
}

/** The duration of `kafka-lab clock advance`, ms. Undefined if it is invalid or longer than 30 days. */
export function waitOf(words: readonly string[], readCall: CallReader): number | undefined {
  const { operands, strayWords } = readCall(words)!;
  const ms = operands.length === 1 && strayWords.length === 0 ? parseDuration(operands[0]!) : undefined;
  return ms !== undefined && ms <= maxWaitMs ? ms : undefined;
}
