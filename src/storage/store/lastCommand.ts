import { english } from '../../base/text/phrase';
import type { LastCommand } from '../../sim/model/history';
import { lastEventGroups } from './eventRows';
import type { CommandStart } from './latestCommands';
import type { StateView } from './stateView';

const maxSearchedGroups = 300;

/**
 * The last command that changed something; undefined if none is known. The result has the events since that command,
 * but only the newest `maxSearchedGroups` groups of them.
 */
export function lastCommand(view: StateView, translate = english): LastCommand | undefined {
  // `changes` is 1 if the command changed something. `start` is the state before the command, as JSON.
  const row = view.sql('SELECT words, start FROM command WHERE changes = 1 ORDER BY id DESC LIMIT 1').get() as
    | { words: string; start: string }
    | undefined;
  // Each group stands for similar events of one cause. `first` is the earliest of them.
  const groups = lastEventGroups(view, maxSearchedGroups, /* topics */ undefined, /* until */ undefined, translate);
  if (row) {
    // For each table of the history, `next` has the id at which the command's own rows begin.
    const { next: firstRowIds } = JSON.parse(row.start) as CommandStart;
    const events = groups.filter(({ first }) => first.cause.id >= firstRowIds.cause);
    return { words: JSON.parse(row.words) as readonly string[], events, canBeUndone: true };
  }
  // An imported cluster does not keep its commands, but it keeps their events.
  const last = groups.findLast(({ first }) => first.cause.kind === 'command')?.first.cause;
  if (last?.kind !== 'command') return undefined;
  const events = groups.filter(({ first }) => first.cause.id >= last.id);
  return { words: last.words, events, canBeUndone: false };
}

/** The id and the words of the last command that changed something; '' if none is known. */
export function lastCommandKey(view: StateView): string {
  const row = view.sql('SELECT id, words FROM command WHERE changes = 1 ORDER BY id DESC LIMIT 1').get();
  return JSON.stringify(row) ?? '';
}

const maxCommandLines = 20;

/** The newest command comes first. */
export function latestCommandLines(view: StateView): readonly (readonly string[])[] {
  const rows = view.sql('SELECT words FROM command ORDER BY id DESC LIMIT ?').all(maxCommandLines) as {
    words: string;
  }[];
  return rows.map(({ words }) => JSON.parse(words) as readonly string[]);
}

/** See `History.commandStarts`. */
export function commandStarts(view: StateView): ReadonlySet<number> {
  return new Set(view.sql("SELECT start ->> '$.next.record' FROM command").pluck().all() as number[]);
}
