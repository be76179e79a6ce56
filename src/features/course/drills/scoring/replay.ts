import { releaseOf } from '../../../../base/oldEffects';
import { english, type Phrase, type Translator } from '../../../../base/text/phrase';
import type { CallReader } from '../../../../base/typedCall';
import { Box } from '../../../../host/box/box';
import { inScratchFolder } from '../../../../host/files/scratchFolder';
import { fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import type { EventGroup } from '../../../../sim/model/event';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import { evaluateCheck, parseCheck } from '../../../common/checks/check';
import { groupOverviews } from '../../../common/findings/groups';
import type { Application } from '../incident/applications';
import { fill, type Incident, type Scenario } from '../incident/scenario';
import { type PreparedPlay, setUp } from '../incident/setUp';
import { withCarefulWork } from '../lint/carefulWork';
import { isPreferredElection, kindOf, type Move, movesOf } from '../playing/moves';
import { type DrillHost, Play, type PlayState } from '../playing/play';
import type { Diagnosis } from '../playing/requests';
import { effectOf, type Moment, momentBefore, momentOf } from './controls';
import { withFreeMoves } from './freeChanges';
import { isEditOf, type Leftover, leftoversOf } from './leftovers';
import { lostRecordCount, removalsSince } from './loss';
import { eventsSince, isHarmful, type PlayedMove, playMove } from './playedMove';
import { type Ending, type Weakness, weaknessesOf } from './weaknesses';

/** How a list of moves ends. */
export interface Outcome {
  readonly steps: readonly PlayedMove[];
  readonly diagnoses: readonly Diagnosis[];
  /** What is still wrong. Empty if the cluster is repaired. */
  readonly problems: readonly Phrase[];
  /** What is worse than in the healthy cluster. These are the problems, once the alerts have ended. */
  readonly weaknesses: readonly Weakness[];
  readonly leftovers: readonly Leftover[];
  readonly end: Moment;
  readonly ending: Ending;
  readonly applications: readonly Application[];
  readonly lostRecords: number;
  readonly downtimeMs: number;
}

/** After the last move, the cluster gets this time to recover: replicas catch up, and sessions expire. */
const recoveryMs = 60_000;

/** A stage without its folder, on which further hand-ins can be played without a set-up. */
export interface PackedStage {
  readonly facts: StageFacts;
  readonly scenario: Scenario;
  readonly cluster: Uint8Array;
  readonly state: PlayState;
  readonly faultOffset: number;
}

/** What is the same for all moves. */
interface StageFacts {
  best?: Promise<Outcome>;
  healthy?: Moment;
  atAlert?: Moment;
}

/** A scenario at the time of its alert. Each list of moves is played on a copy of it. */
export class Stage {
  private copyCount = 0;

  private constructor(
    private readonly host: DrillHost,
    readonly scenario: Scenario,
    private readonly start: PreparedPlay,
    private readonly box: Box,
    private readonly facts: StageFacts = {},
  ) {}

  /** Runs the set-up of a release in a temporary folder, which exists while `action` runs. @throws CliRefusal */
  static use<T>(
    host: DrillHost,
    scenario: Scenario,
    action: (stage: Stage) => Promise<T>,
    release?: string,
  ): Promise<T> {
    return inScratchFolder('drill', async (folder) => {
      const box = new Box(folder);
      return action(new Stage(host, scenario, await box.run(() => setUp(host, folder, scenario, release)), box));
    });
  }

  static usePacked<T>(host: DrillHost, packed: PackedStage, action: (stage: Stage) => Promise<T>): Promise<T> {
    const { scenario, cluster, state, faultOffset, facts } = packed;
    return inScratchFolder('drill', (folder) => {
      fileSystem().write(clusterFileIn(folder), cluster, { mode: 0o600 });
      return action(
        new Stage(host, scenario, { play: new Play(host, folder, state), faultOffset }, new Box(folder), facts),
      );
    });
  }

  pack(): PackedStage {
    const { scenario, facts } = this;
    const { play, faultOffset } = this.start;
    return { scenario, cluster: fileSystem().read(clusterFileIn(play.folder)), state: play.state, faultOffset, facts };
  }

  get readCall(): CallReader {
    return this.host.readCall;
  }

  get solution(): readonly string[] {
    return solutionOf(this.scenario.incidents);
  }

  /** The events between the healthy past and the alert. */
  eventsOfFault(translate: Translator): readonly EventGroup[] {
    return eventsSince(this.start.play, this.start.faultOffset, translate);
  }

  copy(): Play {
    const { folder, state } = this.start.play;
    this.copyCount++;
    const copyFolder = join(folder, String(this.copyCount));
    fileSystem().makeFolder(copyFolder, { mode: 0o700 });
    fileSystem().copy(clusterFileIn(folder), clusterFileIn(copyFolder));
    return new Play(this.host, copyFolder, JSON.parse(JSON.stringify(state)));
  }

  playSolution(): Promise<Outcome> {
    this.facts.best ??= this.run(movesOf(this.solution, this.readCall), english);
    return this.facts.best;
  }

  /** Plays moves, and compares their end with the healthy cluster and with the solution. */
  async play(moves: readonly Move[], translate: Translator = english): Promise<Outcome> {
    const best = await this.playSolution();
    const outcome = await this.run(moves, translate);
    const { play, faultOffset } = this.start;
    this.facts.healthy ??= play.read((view) => momentBefore(view, faultOffset));
    const [healthy, atAlert] = [this.facts.healthy, this.facts.atAlert!];
    const weaknesses = weaknessesOf(outcome.ending, {
      healthy: healthy.condition,
      atAlert: atAlert.condition,
      solved: best.ending,
      affectedTopics: this.scenario.incidents.map(({ values }) => values.topic!),
    });
    const problems = outcome.problems.length > 0 ? outcome.problems : weaknesses.map(({ problem }) => problem);
    const leftovers = leftoversOf(outcome, { healthy, atAlert, best, sensibleWords: this.sensibleEntries.flat() });
    const steps = outcome.steps.map((played) => ({
      ...played,
      isCountedAsLeftover:
        leftovers.some(({ cause }) => cause === played.move) &&
        !isHarmful(played) &&
        !played.edits.some((edit) => isEditOf(best, edit)),
    }));
    const withFree = { steps: withFreeMoves({ ...outcome, steps }, best), leftovers };
    const judged = withCarefulWork(withFree, best, atAlert, play.read(releaseOf));
    return { ...outcome, ...judged, problems, weaknesses };
  }

  /** The moves may come from another person's hand-in. */
  private run(moves: readonly Move[], translate: Translator): Promise<Outcome> {
    const play = this.copy();
    return this.box.run(() => play.inOneTransaction(() => this.runOn(play, moves, translate)));
  }

  private async runOn(play: Play, moves: readonly Move[], translate: Translator): Promise<Outcome> {
    const { state } = play;
    const alertOffset = play.read((view) => view.past.nextOffset());
    const release = play.read(releaseOf);
    const readMoment = () => play.read((view) => momentOf(view, state.applications));
    this.facts.atAlert ??= readMoment();
    const { topicIds } = this.facts.atAlert.condition;
    const groups = play.read(groupOverviews).map(({ group }) => group);
    let moment = this.facts.atAlert;
    const steps: PlayedMove[] = [];
    for (const move of moves) {
      if (['closed', 'free'].includes(kindOf(move.words, this.readCall))) continue;
      const atMs = state.lastRoundMs - this.start.play.state.lastRoundMs;
      const played = await playMove(play, move, { atMs, groups }, translate);
      const before = moment;
      if (played.changes > 0) moment = readMoment();
      const { edits, strengthens } = effectOf(before, moment);
      const writesOwnTopic = played.edits.some(({ after }) => after?.kind === 'records' && !topicIds.has(after.topic!));
      const isSensible = writesOwnTopic || this.isSensible(move, release);
      steps.push({ ...played, edits: [...played.edits, ...edits], strengthens, isSensible });
    }
    play.pass(recoveryMs, 2);
    const end = readMoment();
    return {
      steps,
      diagnoses: state.diagnoses,
      problems: this.problemsOf(play),
      weaknesses: [],
      leftovers: [],
      end,
      ending: { ...end.condition, removals: play.read((view) => removalsSince(view, alertOffset)) },
      applications: state.applications,
      lostRecords: play.read((view) => lostRecordCount(view, state.applications)),
      downtimeMs: state.downtimeMs,
    };
  }

  private isSensible(move: Move, release: string): boolean {
    if (isPreferredElection(move, release)) return true;
    const options = this.readCall(move.words)?.options ?? [];
    const parts = [...move.words, ...options.map(({ text }) => text)].join(' ').split(/[ ,]/);
    return this.sensibleEntries.some((entry) => entry.every((word) => parts.includes(word)));
  }

  private get sensibleEntries(): readonly (readonly string[])[] {
    return this.scenario.incidents.flatMap(({ file, values }) =>
      file.drill.sensible.map((entry) => fill(entry, values).split(' ')),
    );
  }

  private problemsOf(play: Play): readonly Phrase[] {
    const { applications } = play.state;
    const topics = new Set(applications.map(({ topic }) => topic));
    const checks = new Set([
      'controller available',
      ...[...topics].flatMap((topic) => [`topic ${topic} offline none`, `topic ${topic} under-replicated none`]),
      ...this.scenario.incidents.flatMap(({ file, values }) => file.drill.checks.map((check) => fill(check, values))),
    ]);
    return [
      ...applications
        .filter(({ state }) => state !== 'working')
        .map(({ name }): Phrase => ['the application {0} does not work', name]),
      ...failedChecks(play, [...checks]),
    ];
  }
}

/** The commands of the solution. The second fault came last, so it is repaired first. */
export function solutionOf(incidents: readonly Incident[]): readonly string[] {
  return incidents.toReversed().flatMap(({ file, values }) => file.drill.solution.map((each) => fill(each, values)));
}

/** The messages of the checks that fail or cannot be parsed. */
export function failedChecks(play: Play, checks: readonly string[]): readonly Phrase[] {
  return play.read((view) =>
    checks.flatMap((text) => {
      const check = parseCheck(text);
      if (!check.ok) return [check.error];
      const { passed, message } = evaluateCheck(view, check.value);
      return passed ? [] : [message];
    }),
  );
}
