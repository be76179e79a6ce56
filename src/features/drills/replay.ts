import { english, type Phrase, PhraseError, type Translator } from '../../base/text/phrase';
import { inScratchFolder } from '../../host/files/scratchFolder';
import { fileSystem } from '../../host/host';
import { join } from '../../host/paths';
import type { EventGroup } from '../../sim/model/event';
import { clusterFileIn } from '../../storage/locations/clusterPaths';
import { evaluateCheck, parseCheck } from '../labs/checks/check';
import type { Application } from './applications';
import { type Condition, conditionBefore, conditionOf } from './condition';
import {
  type Effect,
  editsBetween,
  effectOf,
  type FreeReason,
  freeReasonsOf,
  momentOf,
  offsetsOf,
  splitChangesOf,
} from './freeChanges';
import { lostRecordCount, removalsSince } from './loss';
import { isHarmless, kindOf, type Move, movesOf } from './moves';
import { type DrillHost, Play } from './play';
import type { Diagnosis } from './requests';
import { fill, type Scenario } from './scenario';
import { type PreparedPlay, setUp } from './setUp';
import { type Ending, type Weakness, weaknessesOf } from './weaknesses';

/** What a move did. */
export interface Step extends Effect {
  readonly move: Move;
  /** The cluster time since the alert at which the move began, ms. */
  readonly atMs: number;
  /** The events of the command, and of the time that it cost. */
  readonly events: readonly EventGroup[];
  /** How many changes the move made or asked for. A command that stops three brokers makes three. */
  readonly changes: number;
  /** The repair does not need this change, but a careful operator may make it. */
  readonly isSensible: boolean;
  /** Set if the change goes beyond the solution, and costs no points for this reason. */
  readonly freeReason?: FreeReason;
  readonly lostRecords: number;
  /** The applications that worked before a change, and fail after it. One that the learner stops does not fail. */
  readonly broken: readonly string[];
  /** The applications that work again after the move. */
  readonly restored: readonly string[];
  readonly hasFailed: boolean;
}

/** Whether a step has lost records or broken an application. */
export function isHarmful({ lostRecords, broken }: Step): boolean {
  return lostRecords > 0 || broken.length > 0;
}

/** The changes of a step that the score compares with those of the solution. */
export function countedChanges(step: Step): number {
  return step.freeReason || (step.isSensible && !isHarmful(step)) ? 0 : step.changes;
}

/** The sum of the counted changes. */
export function countedSum(steps: readonly Step[]): number {
  return steps.reduce((sum, step) => sum + countedChanges(step), 0);
}

/** How a list of moves ends. */
export interface Outcome {
  readonly steps: readonly Step[];
  readonly diagnoses: readonly Diagnosis[];
  /** What is still wrong. Empty if the cluster is repaired. */
  readonly problems: readonly Phrase[];
  /** What is worse than in the healthy cluster. These are the problems, once the alerts have ended. */
  readonly weaknesses: readonly Weakness[];
  readonly ending: Ending;
  readonly applications: readonly Application[];
  readonly lostRecords: number;
  readonly downtimeMs: number;
}

/** After the last move, the cluster gets this time to recover: replicas catch up, and sessions expire. */
const recoveryMs = 60_000;

/** A scenario at the time of its alert. Each list of moves is played on a copy of it. */
export class Stage {
  private copyCount = 0;
  private best: Promise<Outcome> | undefined;
  private healthy: Condition | undefined;

  private constructor(
    private readonly host: DrillHost,
    readonly scenario: Scenario,
    private readonly start: PreparedPlay,
  ) {}

  /** Runs the set-up in a temporary folder, which exists while `action` runs. @throws CliRefusal */
  static use<T>(host: DrillHost, scenario: Scenario, action: (stage: Stage) => Promise<T>): Promise<T> {
    return inScratchFolder('drill', async (folder) =>
      action(new Stage(host, scenario, await setUp(host, folder, scenario))),
    );
  }

  /** The commands of the solution. The second fault came last, so it is repaired first. */
  get solution(): readonly string[] {
    return [...this.scenario.incidents]
      .reverse()
      .flatMap(({ file, values }) => file.drill.solution.map((command) => fill(command, values)));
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
    this.best ??= this.run(movesOf(this.solution), english);
    return this.best;
  }

  /** Plays moves, and compares their end with the healthy cluster and with the solution. */
  async play(moves: readonly Move[], translate: Translator = english): Promise<Outcome> {
    const best = await this.playSolution();
    const outcome = await this.run(moves, translate);
    const { play, faultOffset } = this.start;
    this.healthy ??= play.read((view) => conditionBefore(view, faultOffset));
    const weaknesses = weaknessesOf(outcome.ending, {
      healthy: this.healthy,
      atAlert: play.read(conditionOf),
      solved: best.ending,
      affectedTopics: this.scenario.incidents.map(({ values }) => values.topic!),
    });
    const problems = outcome.problems.length > 0 ? outcome.problems : weaknesses.map(({ problem }) => problem);
    return { ...outcome, steps: withFreeSteps(outcome, best), problems, weaknesses };
  }

  /** It runs only open commands of the simulation, and they read no file of this computer. */
  private run(moves: readonly Move[], translate: Translator): Promise<Outcome> {
    const play = this.copy();
    return play.inOneTransaction(() => this.runOn(play, moves, translate));
  }

  private async runOn(play: Play, moves: readonly Move[], translate: Translator): Promise<Outcome> {
    const { state } = play;
    const alertOffset = play.read((view) => view.past.nextOffset());
    const readMoment = () => play.read((view) => momentOf(view, state.applications));
    let moment = readMoment();
    const steps: Step[] = [];
    for (const move of moves) {
      if (['closed', 'free'].includes(kindOf(move.words))) continue;
      const step = await takeStep(play, move, state.lastRoundMs - this.start.play.state.lastRoundMs, translate);
      const before = moment;
      if (step.changes > 0) moment = readMoment();
      const { edits, strengthens } = effectOf(before, moment);
      steps.push({ ...step, edits: [...step.edits, ...edits], strengthens, isSensible: this.isSensible(move) });
    }
    play.pass(recoveryMs, 2);
    return {
      steps,
      diagnoses: state.diagnoses,
      problems: this.problemsOf(play),
      weaknesses: [],
      ending: play.read((view) => ({ ...conditionOf(view), removals: removalsSince(view, alertOffset) })),
      applications: state.applications,
      lostRecords: play.read((view) => lostRecordCount(view, state.applications)),
      downtimeMs: state.downtimeMs,
    };
  }

  private isSensible({ words }: Move): boolean {
    const command = words.join(' ');
    if (/^kafka-preferred-replica-election|^kafka-leader-election.* --election-type[ =]preferred/i.test(command))
      return true;
    const parts = command.split(/[ ,]/);
    return this.scenario.incidents.some(({ file, values }) =>
      file.drill.sensible.some((entry) =>
        fill(entry, values)
          .split(' ')
          .every((word) => parts.includes(word)),
      ),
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

/** The counted steps that have a reason to be free. */
function freeCandidates({ steps, ending }: Outcome): ReadonlyMap<Step, FreeReason> {
  const changing = steps.filter(({ changes }) => changes > 0);
  const changes = changing.map((step) => ({ ...step, isHarmful: isHarmful(step) }));
  const candidates = new Map<Step, FreeReason>();
  for (const [index, reason] of freeReasonsOf(changes, ending.usedBrokers).entries())
    if (reason && countedChanges(changing[index]!) > 0) candidates.set(changing[index]!, reason);
  return candidates;
}

/**
 * Marks the steps that cost nothing. The solution's own changes of that kind are counted, so as many of the learner's
 * are counted too. Otherwise each of them would pay for a needless change.
 */
function withFreeSteps(outcome: Outcome, best: Outcome): readonly Step[] {
  if (countedSum(outcome.steps) <= countedSum(best.steps)) return outcome.steps;
  const harmless = outcome.steps.filter((step) => countedChanges(step) > 0 && !isHarmful(step));
  const splitSteps = new Set(splitChangesOf(harmless, best.steps));
  const candidates = new Map([...freeCandidates(outcome)].filter(([step]) => !splitSteps.has(step)));
  const ofSolution = new Set(best.steps.flatMap(({ edits }) => edits.map(({ name }) => name)));
  const isLikeSolution = ({ edits }: Step) => Number(edits.some(({ name }) => ofSolution.has(name)));
  let remaining = countedSum([...freeCandidates(best).keys()]);
  for (const step of [...candidates.keys()].sort((one, other) => isLikeSolution(other) - isLikeSolution(one))) {
    if (step.changes > remaining) continue;
    remaining -= step.changes;
    candidates.delete(step);
  }
  for (const step of splitSteps) candidates.set(step, 'split');
  return outcome.steps.map((step) => (candidates.has(step) ? { ...step, freeReason: candidates.get(step)! } : step));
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

/** Plays one move. The `edits` of the result are only those of offsets. */
async function takeStep(
  play: Play,
  move: Move,
  atMs: number,
  translate: Translator,
): Promise<Omit<Step, 'isSensible' | 'strengthens'>> {
  const { applications } = play.state;
  const namesOf = (wanted: Application['state']) =>
    applications.filter(({ state }) => state === wanted).map(({ name }) => name);
  const lostCount = () => play.read((view) => lostRecordCount(view, applications));
  const kind = kindOf(move.words);
  const mayChange = kind === 'run' || kind === 'request';
  const before = { offset: play.read((view) => view.past.nextOffset()), working: namesOf('working') };
  // Counting reads every record, which is most of the work of a long replay.
  const lostBefore = mayChange && !isHarmless(move) ? lostCount() : undefined;
  const mayCommit = lostBefore !== undefined && move.words[0]!.includes('consumer');
  const offsets = () => (mayCommit ? play.read((view) => offsetsOf(view, applications)) : new Map());
  const offsetsBefore = offsets();
  let hasFailed = false;
  if (kind === 'run') hasFailed = move.wasRefused === true || (await play.runRecorded(move)).exitCode !== 0;
  if (kind === 'request') hasFailed = isRefused(() => play.request(move.words));
  const edits = editsBetween(offsetsBefore, offsets());
  const counted = mayChange ? changeCount(move, eventsSince(play, before.offset, english), hasFailed) : 0;
  const changes = Math.max(counted, Math.min(edits.length, 1));
  if (kind !== 'request' || !hasFailed) play.payFor(move);
  return {
    move,
    atMs,
    events: eventsSince(play, before.offset, translate),
    changes,
    edits,
    lostRecords: changes > 0 && lostBefore !== undefined ? Math.max(0, lostCount() - lostBefore) : 0,
    broken: changes > 0 ? before.working.filter((name) => namesOf('failing').includes(name)) : [],
    restored: namesOf('working').filter((name) => !before.working.includes(name)),
    hasFailed,
  };
}

function isRefused(action: () => unknown): boolean {
  try {
    action();
    return false;
  } catch (error) {
    if (error instanceof PhraseError) return true;
    throw error;
  }
}

function changeCount({ words }: Move, events: readonly EventGroup[], hasFailed: boolean): number {
  if (kindOf(words) === 'request') return words[2] === 'diagnose' || hasFailed ? 0 : 1;
  const own = events
    .map(({ first }) => first)
    .filter(({ cause, kind }) => cause.kind === 'command' && kind !== 'refusal');
  const nodes = new Set(own.filter(({ kind }) => kind === 'node').map(({ node }) => node));
  // A reset of offsets, the deletion of a group and the abort of a transaction have no event.
  const silentWords = [
    '--execute',
    '--delete-offsets',
    'abort',
    ...(words[0] === 'kafka-consumer-groups' ? ['--delete'] : []),
  ];
  const isSilentChange = !hasFailed && words.some((word) => silentWords.includes(word));
  return Math.max(nodes.size, own.length > 0 || isSilentChange ? 1 : 0);
}

/** Refused writes are left out, because the applications repeat them in each round. */
function eventsSince(play: Play, offset: number, translate: Translator): readonly EventGroup[] {
  return play.read((view) =>
    view.events.groupedSince(offset, translate).filter(({ first }) => first.kind !== 'refusal'),
  );
}
