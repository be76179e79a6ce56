import { acksText } from '../../../../base/text/acksText';
import type { Phrase } from '../../../../base/text/phrase';
import { brokersPhrase } from '../../../../sim/story/basicEvents';
import { countsAsFailure } from '../model/transitions';
import type { Episode } from '../script/episodes';
import { scriptOf } from '../script/script';
import { acksForShrink, type ScriptPause } from '../script/scriptWriter';
import { eventClauses, failureClause, isCommanded, storyOf } from '../script/story';
import type { Goal } from '../terms';
import type { FoundAccident } from '../tolerance';
import { clusterNaming, namingPhrase, scriptBrokerIds, settingsPhrase } from './report';

/** A part of an accident, with the commands that play it. Their words need no quotes. */
export interface ToldEvent {
  readonly clauses: readonly Phrase[];
  readonly isFailure: boolean;
  readonly commands: readonly string[];
}

/** An accident as data. Its commands are those of the proved script, in the same order. */
export interface ToldAccident {
  readonly goal: Goal;
  readonly settings: Phrase;
  /** Undefined if the brokers have the ids that they have in the user's cluster. */
  readonly naming: Phrase | undefined;
  /** These commands build the partition as it is before the accident. */
  readonly setUp: readonly string[];
  readonly events: readonly ToldEvent[];
  readonly result: Phrase;
  /** The result appears during these commands at the latest. */
  readonly ending: readonly string[];
}

const sameId = (id: number): number => id;

/** Splits an accident's script into the events of its story. */
export function toldAccident({ cell, proof, topic }: FoundAccident): ToldAccident {
  const { accident, group } = proof;
  const parts: (ScriptPause & { readonly commands: readonly string[] })[] = [];
  let commands: string[] = [];
  for (const line of scriptOf(accident, topic)) {
    if ('command' in line) commands.push(line.command);
    if (!('episodes' in line)) continue;
    parts.push({ ...line, commands });
    commands = [];
  }
  const setUp = parts.shift();
  const toldCount = parts.findLastIndex(({ episodes }) => episodes.some(isCommanded)) + 1;
  const counter = new FailureCounter(cell.failureCount!);
  const events = parts.slice(0, toldCount).map(({ episodes, heldIds, commands: own }, index): ToldEvent => {
    const clauses = episodes.flatMap((episode) =>
      countsAsFailure(episode.transition) ? [counter.next(episode)] : clausesOf(episode),
    );
    const newlyHeld = heldIds.filter((id) => !parts[index - 1]?.heldIds.includes(id));
    if (newlyHeld.length > 0) clauses.push(['fetching is slow on {0}', brokersPhrase(newlyHeld)]);
    return { clauses, isFailure: episodes.some(({ transition }) => countsAsFailure(transition)), commands: own };
  });
  const hasOwnIds = scriptBrokerIds(accident).every((id) => clusterNaming(proof)(id) === id);
  return {
    goal: accident.goal,
    settings: settingsPhrase(group.shape),
    naming: hasOwnIds ? undefined : namingPhrase(proof),
    setUp: setUp!.commands,
    events,
    result: storyOf(accident, sameId).result,
    ending: [...parts.slice(toldCount).flatMap((part) => part.commands), ...commands],
  };
}

/** The ISR shrinks only after a write, and the picture shows its record. */
function clausesOf(episode: Episode): readonly Phrase[] {
  const { transition, before } = episode;
  const clauses = eventClauses(episode, sameId);
  if (transition.kind !== 'shrink') return clauses;
  const acks = acksText(acksForShrink(before, transition.ids));
  return [['a new record (acks={0}) does not reach {1}', acks, brokersPhrase(transition.ids)], ...clauses];
}

/** Numbers the failures as the table of `tolerance` counts them. */
class FailureCounter {
  private count = 0;

  constructor(private readonly total: number) {}

  next(episode: Episode): Phrase {
    const { kind, ids } = episode.transition;
    const first = this.count + 1;
    // A rack is one failure. Brokers that fail at the same moment are one each.
    this.count += kind === 'rack' || kind === 'rack-cut' ? 1 : ids.length;
    const clause = failureClause(episode, sameId);
    if (first === this.count) return ['failure {0} of {1}: {2}', first, this.total, clause];
    if (first + 1 === this.count) return ['failures {0} and {1} of {2}: {3}', first, this.count, this.total, clause];
    return ['failures {0} to {1} of {2}: {3}', first, this.count, this.total, clause];
  }
}
