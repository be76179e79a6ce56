import { array, custom, is, number, object, string, unknown } from 'valibot';
import { thisRelease, unnamedReleases } from '../../../../base/oldEffects';
import { fixedCommand } from '../../../../base/text/phrase';
import { Box } from '../../../../host/box/box';
import { ClusterFileError, withFileErrors } from '../../../../host/files/fileErrors';
import { requireTrusted } from '../../../../host/files/ownership';
import { waitForLock } from '../../../../host/files/processLock';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import type { FileLock } from '../../../../host/interfaces/files';
import { makeTrustedFolder } from '../../../../storage/files/createCluster';
import { StateFile } from '../../../../storage/files/stateFile';
import { activeLab, clusterFileIn, isPartOfCluster, setActiveLab } from '../../../../storage/locations/clusterPaths';
import { drillFolder, drillLabId, isDrillRunning, runningDrillFile } from '../../../../storage/locations/drillFolder';
import { keepBrokenCluster } from '../../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../../../common/command/context';
import type { DrillCatalog, DrillFile } from '../format/catalog';
import { type DrillPath, drillPathOf, presentPathOf } from '../format/drillPath';
import { fill, type Scenario, scenarioOf } from '../incident/scenario';
import { setUp } from '../incident/setUp';
import { addResult, type PastResult, pastResults } from '../scoring/results';
import { type Story, storyOf } from '../scoring/story';
import { isMoveList, type Move } from './moves';
import { Play, type PlayState } from './play';
import { storedMove } from './storedMoves';

/** The content of a running drill's file. */
export interface DrillRecord extends DrillPath {
  readonly seed: number;
  readonly level: number;
  /** See `Attempt`. */
  readonly release?: string;
  readonly language: string;
  readonly alert: string;
  /** Undefined if the learner must not recognize the drill. */
  readonly story?: Story | undefined;
  readonly alertMs: number;
  /** The exam that the drill belongs to. Then `kafka-lab exam` ends the drill. */
  readonly exam?: string;
  /** It is the learner's first drill, and offers only the causes of `firstDrill`. */
  readonly isFirst?: boolean;
  readonly state: PlayState;
  readonly moves: Move[];
  /** The Markdown of the hints that the learner has seen. */
  readonly hints?: readonly string[];
  /** Which hints these are. Those of the first fault count from 0, and those of the second follow. */
  readonly hintOrder?: readonly number[];
  /** The cluster's `Play.position` after the last move. */
  position?: string;
  /** How many results the learner had when `drill finish` first stored one for this drill. */
  earlierResults?: number;
}

export type DrillChoice = Pick<DrillRecord, 'seed' | 'level' | 'language' | 'exam' | 'isFirst'> & {
  readonly tellsStory?: boolean;
};

/**
 * The drill that the learner plays in this folder. A move changes two files, the cluster and the record. So the next
 * record is written first under another name, and it counts from the moment at which the cluster has its position.
 */
export class RunningDrill {
  readonly play: Play;

  private constructor(
    private readonly context: CliContext,
    readonly record: DrillRecord,
    /** The command of the last move was killed before it could rename the next record. */
    private readonly isFromNextFile = false,
  ) {
    this.play = new Play(context, drillFolder(context.home), record.state);
  }

  /** Makes the drill's cluster, and lets all commands use it. @throws CliRefusal, ClusterFileError */
  static async begin(
    context: CliContext,
    catalog: DrillCatalog,
    file: DrillFile,
    { tellsStory, ...choice }: DrillChoice,
  ): Promise<RunningDrill> {
    const { home } = context;
    const scenario = scenarioOf(catalog, file, choice.seed, choice.level);
    if (!catalog.symptom(file.drill.symptom))
      throw new CliRefusal(['symptoms.yaml has no symptom {0}', file.drill.symptom]);
    const folder = drillFolder(home);
    requireTrusted(clusterFileIn(folder), home);
    makeTrustedFolder(folder);
    if (activeLab(home) === drillLabId) setActiveLab(home, undefined);
    endDrill(home);
    const lent = { path: fileSystem().realPath(folder), includes: isPartOfCluster };
    const { play } = await inScratchFolder('drill', (scratch) =>
      new Box(scratch, lent).run(() => setUp(context, lent.path, scenario)),
    );
    const { state } = play;
    const drill = new RunningDrill(context, {
      ...drillPathOf(file.path),
      ...choice,
      release: thisRelease,
      alert: alertOf(catalog, scenario, choice.language),
      story: tellsStory ? storyOf(scenario, choice.language) : undefined,
      alertMs: state.lastRoundMs,
      state,
      moves: [],
    });
    drill.save();
    setActiveLab(home, drillLabId);
    return drill;
  }

  /** @throws CliRefusal if no drill runs, ClusterFileError if its file is damaged */
  static load(context: CliContext): RunningDrill {
    requireRunningDrill(context.home);
    const path = runningDrillFile(context.home);
    const next = recordIn(nextRecordFile(context.home));
    const moved = next && new RunningDrill(context, next, /* isFromNextFile */ true);
    if (moved && moved.play.position === next.position) return moved;
    const record = recordIn(path);
    if (!record)
      throw new ClusterFileError(['{0} is damaged. End the drill: {1}', path, fixedCommand`kafka-lab drill quit`]);
    return new RunningDrill(context, record);
  }

  /**
   * Runs a move and lets its time pass. The change of the cluster and the recorded move are stored together or not at
   * all, also if the process is killed.
   * @param run returns the move that it has made on the drill's `play`, or undefined to take it back
   * @returns whether the move is stored
   * @throws CliRefusal, ClusterFileError
   */
  static async makeMove(
    context: CliContext,
    run: (drill: RunningDrill) => Promise<Move | undefined>,
  ): Promise<boolean> {
    const lock = takeMoveLock(context);
    try {
      const drill = RunningDrill.loadToChange(context);
      const { play, record } = drill;
      const isMade = await play.inOneTransaction(async (commit) => {
        // After an upgrade, the learner must see what the replay will count.
        play.followRelease(record.release ?? unnamedReleases[0]);
        const move = await run(drill);
        if (!move) return false;
        play.payFor(move);
        play.followRelease(thisRelease);
        record.moves.push(storedMove(move));
        record.position = play.position;
        drill.save(nextRecordFile(context.home));
        commit();
        return true;
      });
      if (isMade) drill.renameNextRecord();
      return isMade;
    } finally {
      lock.release();
    }
  }

  /**
   * Stores the result and ends the drill. If it is killed, the drill still runs, and the next call replaces the result.
   * @throws CliRefusal, ClusterFileError
   */
  static finish(context: CliContext, result: PastResult): void {
    const lock = takeMoveLock(context);
    try {
      const drill = RunningDrill.loadToChange(context);
      drill.record.earlierResults ??= pastResults(context).length;
      drill.save();
      addResult(context, result, drill.record.earlierResults);
      endDrill(context.home);
    } finally {
      lock.release();
    }
  }

  /** @throws CliRefusal, ClusterFileError */
  static update(
    context: CliContext,
    texts: Partial<Pick<DrillRecord, 'language' | 'alert' | 'story' | 'hints' | 'hintOrder'>>,
  ): void {
    const lock = takeMoveLock(context);
    try {
      const drill = RunningDrill.loadToChange(context);
      Object.assign(drill.record, texts);
      drill.save();
    } finally {
      lock.release();
    }
  }

  /** The caller has the lock. */
  private static loadToChange(context: CliContext): RunningDrill {
    const drill = RunningDrill.load(context);
    if (drill.isFromNextFile) drill.renameNextRecord();
    else removeFile(nextRecordFile(context.home));
    return drill;
  }

  private renameNextRecord(): void {
    const path = runningDrillFile(this.context.home);
    withFileErrors(path, 'written', () => fileSystem().rename(nextRecordFile(this.context.home), path));
  }

  private save(path = runningDrillFile(this.context.home)): void {
    withFileErrors(path, 'written', () => replaceText(path, JSON.stringify(this.record)));
  }
}

/** The Markdown of the alert. The set-up must have run, because it adds values to the scenario. */
export function alertOf(catalog: DrillCatalog, scenario: Scenario, language: string): string {
  const [{ file, values }] = scenario.incidents;
  return fill(catalog.symptom(file.drill.symptom, language)!.text, values) + demandsOf(catalog, scenario, language);
}

/** A second fault has no alert of its own, but its demand counts too. */
function demandsOf(catalog: DrillCatalog, { incidents }: Scenario, language: string): string {
  const topics = new Map<string, readonly string[]>();
  for (const { file, values } of incidents.filter((each) => drillPathOf(each.file.path).isBundled)) {
    const demand = catalog.symptom(file.drill.symptom, language)?.demand;
    if (demand) topics.set(demand, [...(topics.get(demand) ?? []), values.topic!]);
  }
  return [...topics].map(([demand, names]) => fill(demand, { topic: names.join('`, `') })).join('');
}

function requireRunningDrill(home: string): void {
  if (!isDrillRunning())
    throw new CliRefusal(['No drill is running. Start one: {0}', fixedCommand`kafka-lab drill start`]);
  requireTrusted(clusterFileIn(drillFolder(home)), home);
}

function nextRecordFile(home: string): string {
  return `${runningDrillFile(home)}.next`;
}

function removeFile(path: string): void {
  withFileErrors(path, 'written', () => fileSystem().removeIfExists(path));
}

const recordSchema = object({
  path: string(),
  seed: number(),
  level: number(),
  language: string(),
  alert: string(),
  moves: custom(isMoveList),
  state: object({ applications: array(unknown()) }),
});

/** @throws ClusterFileError */
export function storedDrill(path: string): StateFile<DrillRecord> {
  return new StateFile(
    path,
    custom<DrillRecord>((value) => is(recordSchema, value)),
  );
}

function recordIn(path: string): DrillRecord | undefined {
  const record = storedDrill(path).state;
  return record && { ...record, path: presentPathOf(record) };
}

/** Opens all commands again. They still use the drill's cluster. */
export function endDrill(home: string): void {
  keepBrokenCluster(clusterFileIn(drillFolder(home)));
  for (const path of [runningDrillFile(home), nextRecordFile(home)]) removeFile(path);
}

const lockWaitMs = 60_000;

/**
 * Lets one command at a time make a move, so that the recorded order is the order in which the moves ran.
 * @throws CliRefusal if no drill runs, or if another command keeps the lock for a minute
 */
function takeMoveLock({ home, wallClock }: CliContext): FileLock {
  requireRunningDrill(home);
  const path = `${runningDrillFile(home)}.lock`;
  const lock = withFileErrors(path, 'written', () => waitForLock(path, lockWaitMs, wallClock));
  if (!lock) throw new CliRefusal(['Another command of this drill is still running']);
  return lock;
}
