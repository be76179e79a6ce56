import type { Phrase } from '../../../../base/text/phrase';
import type { CliContext } from '../../../common/command/context';
import type { Answer, Cell } from '../search/answer';
import type { ShapeGroup } from '../survey/survey';
import { accidentsOf, letsFollowersJoin, type TransitionFilter } from './accidents';
import type { Accident, Start } from './episodes';
import { builtStarts } from './starts';
import { namesPhrase } from './story';
import { disagreementAbout } from './trial';

/** A number of the table. It has a count only if the simulator has played an accident with that many failures. */
export interface ProvedCell extends Cell {
  readonly proof?: { readonly accident: Accident; readonly group: ShapeGroup };
  /** Why the model's accident is not proved. The true number is above `searchedUpTo` in any case. */
  readonly doubt?: Phrase;
}

type Attempt = Accident | 'cannot-rebuild' | 'no-script' | { readonly disagreement: string };

const isAccident = (attempt: Attempt): attempt is Accident => typeof attempt === 'object' && 'episodes' in attempt;

const maxTrials = 8;
const maxGroups = 4;

/** Plays the model's accidents on the whole simulator, each only once. */
export class Proofs {
  private readonly attempts = new Map<Answer, Attempt>();
  private readonly starts = new Map<string, readonly Start[]>();

  constructor(private readonly context: CliContext) {}

  /** @throws Error with KAFKA_LAB_DEBUG, if the simulator does not do what the model says */
  async prove(cell: Cell): Promise<ProvedCell> {
    if (cell.failureCount === undefined) return cell;
    const failed: Attempt[] = [];
    for (const { group, answer } of cell.weakest.slice(0, maxGroups)) {
      const attempt = this.attempts.get(answer) ?? (await this.bestAttempt(answer));
      this.attempts.set(answer, attempt);
      if (isAccident(attempt)) return { ...cell, proof: { accident: attempt, group } };
      failed.push(attempt);
    }
    const [first] = failed;
    if (
      typeof first === 'object' &&
      'disagreement' in first &&
      this.context.invocation.environment.KAFKA_LAB_DEBUG !== undefined
    )
      throw new Error(`an accident does not happen (${cell.kind}, ${cell.goal}) at: ${first.disagreement}`);
    const names = namesPhrase([...new Set(cell.weakest.flatMap(({ group }) => group.names))]);
    const doubt: Phrase =
      first === 'cannot-rebuild'
        ? ['Unknown: the search cannot rebuild the present faults of {0}.', names]
        : [
            'Unknown: the search has found an accident ({1}) of {0} that the simulator did not confirm.',
            names,
            `${cell.kind}, ${cell.goal}`,
          ];
    return { kind: cell.kind, goal: cell.goal, searchedUpTo: cell.failureCount - 1, weakest: [], doubt };
  }

  /** The model knows only one record, so only a trial shows whether a script can hold a follower back. */
  private async bestAttempt(answer: Answer): Promise<Attempt> {
    const tried = new Set<string>();
    const first = await this.attempt(answer, tried);
    if (answer.goal !== 'lose' || typeof first === 'string' || isAccident(first)) return first;
    const second = await this.attempt(answer, tried, letsFollowersJoin);
    return isAccident(second) ? second : first;
  }

  private async attempt(
    { shape, kind, goal, failureCount }: Answer,
    tried: Set<string>,
    isWanted?: TransitionFilter,
  ): Promise<Attempt> {
    const key = JSON.stringify(shape);
    const starts = this.starts.get(key) ?? builtStarts(shape);
    this.starts.set(key, starts);
    let failed: Attempt = starts.length === 0 ? 'cannot-rebuild' : 'no-script';
    let trialCount = 0;
    for (const accident of accidentsOf(starts, kind, goal, failureCount!, isWanted)) {
      const text = JSON.stringify([
        starts.indexOf(accident.start),
        accident.episodes.map(({ transition }) => transition),
      ]);
      if (tried.has(text)) continue;
      const disagreement = await disagreementAbout(this.context, accident);
      if (disagreement === undefined) return accident;
      if (tried.add(text).size === 1) failed = { disagreement };
      if (++trialCount === maxTrials) break;
    }
    return failed;
  }
}
