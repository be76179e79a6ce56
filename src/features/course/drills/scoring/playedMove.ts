import { PhraseError, type Translator } from '../../../../base/text/phrase';
import { succeeds } from '../../../../base/unlessFailed';
import type { EventGroup } from '../../../../sim/model/event';
import type { Application } from '../incident/applications';
import { isHarmless, kindOf, type Move } from '../playing/moves';
import type { Play } from '../playing/play';
import { parseRequest } from '../playing/requests';
import { controlsOf, type Effect, editsBetween, isEditOfData, offsetsOf, writesSince } from './controls';
import { lostRecordCount } from './loss';

/** Why a change costs no points. */
export type FreeReason = 'stronger' | 'temporary' | 'evacuation' | 'split' | 'careful';

/** What a move did. */
export interface PlayedMove extends Effect {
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
  /** The move leaves something needless or harmful behind, and has no part in the repair. That is counted instead. */
  readonly isCountedAsLeftover?: boolean;
  readonly lostRecords: number;
  /** The applications that worked before a change, and fail after it. One that the learner stops does not fail. */
  readonly broken: readonly string[];
  readonly leavesNoneWorking: boolean;
  /** The applications that work again after the move. */
  readonly restored: readonly string[];
  readonly hasFailed: boolean;
  /** The move is a valid `kafka-lab drill diagnose`. */
  readonly isDiagnosis: boolean;
}

/** Whether a move has lost records or broken an application. */
export function isHarmful({ lostRecords, broken }: PlayedMove): boolean {
  return lostRecords > 0 || broken.length > 0;
}

/** The changes of a move that the score compares with those of the solution. */
export function countedChanges(played: PlayedMove): number {
  if (played.isCountedAsLeftover) return 0;
  return played.freeReason || (played.isSensible && !isHarmful(played)) ? 0 : played.changes;
}

export function countedSum(moves: readonly PlayedMove[]): number {
  return moves.reduce((sum, played) => sum + countedChanges(played), 0);
}

/**
 * Plays one move. The `edits` of the result are only those of offsets and records.
 * @param groups the groups that existed at the alert. A learner who reads a topic creates others
 */
export async function playMove(
  play: Play,
  move: Move,
  { atMs, groups }: { readonly atMs: number; readonly groups: readonly string[] },
  translate: Translator,
): Promise<Omit<PlayedMove, 'isSensible' | 'strengthens'>> {
  const { applications } = play.state;
  const namesOf = (wanted: Application['state']) =>
    applications.filter(({ state }) => state === wanted).map(({ name }) => name);
  const lostCount = () => play.read((view) => lostRecordCount(view, applications));
  const kind = kindOf(move.words, play.readCall);
  const mayChange = kind === 'run' || kind === 'request';
  const before = { offset: play.read((view) => view.past.nextOffset()), working: namesOf('working') };
  // Counting reads every record, which is most of the work of a long replay.
  const lostBefore = mayChange && !isHarmless(move) ? lostCount() : undefined;
  const readControls = () =>
    play.read((view) => new Map([...controlsOf(view, applications), ...offsetsOf(view, groups)]));
  const controlsBefore = kind === 'run' && lostBefore !== undefined ? readControls() : undefined;
  let hasFailed = false;
  if (kind === 'run') hasFailed = move.wasRefused === true || (await play.runRecorded(move)).exitCode !== 0;
  if (kind === 'request') hasFailed = !succeeds(() => play.request(move.words), PhraseError);
  const ownEdits =
    controlsBefore && hasOwnRecords(play, before.offset)
      ? editsBetween(
          controlsBefore,
          new Map([...readControls(), ...play.read((view) => writesSince(view, before.offset))]),
        )
      : [];
  let changes = 0;
  if (kind === 'run')
    changes = changeCount(
      eventsSince(play, before.offset, /* no texts */ () => ''),
      ownEdits.length > 0,
    );
  const request = kind === 'request' ? parseRequest(move.words.slice(2)) : undefined;
  const isDiagnosis = request?.ok === true && request.value.kind === 'diagnose';
  if (kind === 'request' && !hasFailed && !isDiagnosis) changes = 1;
  if (kind !== 'request' || !hasFailed) play.payFor(move);
  return {
    move,
    atMs,
    events: eventsSince(play, before.offset, translate),
    changes,
    edits: ownEdits.filter(isEditOfData),
    lostRecords: changes > 0 && lostBefore !== undefined ? Math.max(0, lostCount() - lostBefore) : 0,
    broken: changes > 0 ? before.working.filter((name) => namesOf('failing').includes(name)) : [],
    leavesNoneWorking: namesOf('working').length === 0,
    restored: namesOf('working').filter((name) => !before.working.includes(name)),
    hasFailed,
    isDiagnosis,
  };
}

function hasOwnRecords(play: Play, firstOffset: number): boolean {
  return play.read((view) => [...view.past.records({ firstOffset })].some(({ cause }) => cause.kind === 'command'));
}

/** @param hasEdits some changes have no event, such as a reset of offsets */
function changeCount(events: readonly EventGroup[], hasEdits: boolean): number {
  const own = events
    .map(({ first }) => first)
    .filter(({ cause, kind }) => cause.kind === 'command' && kind !== 'refusal');
  const nodes = new Set(own.filter(({ kind }) => kind === 'node').map(({ node }) => node));
  return Math.max(nodes.size, own.length > 0 || hasEdits ? 1 : 0);
}

/** Refused writes are left out, because the applications repeat them in each round. */
export function eventsSince(play: Play, offset: number, translate: Translator): readonly EventGroup[] {
  return play.read((view) =>
    view.events.groupedSince(offset, translate).filter(({ first }) => first.kind !== 'refusal'),
  );
}
