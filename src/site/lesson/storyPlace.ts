import { useAndClose } from '../../base/useAndClose';
import {
  type StoredStretch,
  stretchesInOrder,
  stretchesMetaName,
  stretchTotals,
} from '../../storage/sessions/stretches';
import { openStore, type SqliteStore } from '../../storage/store/sqliteStore';
import { metaAfterUndos } from '../../storage/store/undoRedo';
import type { OwnCluster } from './lesson';
import { detourLength, placeAfter, type StoryPlace, storyCommands, storyEnd, storySteps } from './story';

type PlaceInStory = Pick<OwnCluster, 'story' | 'detourLength'>;

/** A command is stored as one stretch for each of its waits. No command of the story needs more than this. */
const maxStretchesPerCommand = 4;

/** Reads the place from the cluster's own commands. So it is also right after a reload, an undo or a typed command. */
export function storyPlaceOf(path: string): PlaceInStory | undefined {
  return useAndClose(openStore(path), (store) => store.withReadableErrors(() => placeIn(store)));
}

function placeIn(store: SqliteStore): PlaceInStory | undefined {
  const { view } = store;
  const totals = stretchTotals(view.meta(stretchesMetaName));
  if (!totals || totals.count > storyCommands.length * maxStretchesPerCommand) return undefined;
  const stretches = store.firstStretches(totals.count).map((json) => JSON.parse(json) as StoredStretch);
  const commandsAt = (meta: (name: string) => string | undefined): readonly string[] => {
    // A live clock would make a text wrong while the visitor reads it.
    if (meta('clockMode') === 'live') return [];
    const stored = stretches.slice(0, stretchTotals(meta(stretchesMetaName))?.count ?? 0);
    return stretchesInOrder(stored).flatMap(({ words }) => (words ? [words.join(' ')] : []));
  };
  const place = placeAfter(commandsAt((name) => view.meta(name)));
  if (place) return isTextTrue(view, place) ? { story: place } : undefined;
  // Undo counts a command again each time that it continues after another one, as a producer does.
  return { detourLength: detourLength(metaAfterUndos(view).map((meta) => commandsAt((name) => meta[name]))) };
}

/** The same commands can have another result: with other choices of `init`, or after a consumer has waited. */
function isTextTrue(view: SqliteStore['view'], { step, commandsDone }: StoryPlace): boolean {
  // A text describes the cluster before the step's first command.
  if (commandsDone > 0) return true;
  const { leader, records } = (storySteps[step] ?? storyEnd).facts;
  const topic = view.topic('orders');
  const partition = topic && view.partition(topic, 0);
  if (partition?.leader !== leader) return false;
  const logs = view.replicaLogs(partition);
  return records.every((count, index) => logs.get(index + 1)?.endOffset === count);
}
