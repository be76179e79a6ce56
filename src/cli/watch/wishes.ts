/** What the user wants to see. Keys change it. */
export interface Wishes {
  /** Shows topics whose names contain this text. If it is empty: all except Kafka's own. */
  readonly topic: string;
  /** The user is typing the topic's name. */
  readonly isTyping: boolean;
  /** Sorts partitions by name, and not the worst first. */
  readonly byName: boolean;
  /** Number of partitions that are scrolled out at the top. */
  readonly above: number;
  /** The last offset of the history that is shown; undefined for the present. */
  readonly until: number | undefined;
  /** Steps to go from there through the history; negative to go back. */
  readonly steps: number;
  readonly hasEnded: boolean;
}

/** The view before the user presses a key. */
export const firstWishes: Wishes = {
  topic: '',
  isTyping: false,
  byName: false,
  above: 0,
  until: undefined,
  steps: 0,
  hasEnded: false,
};

/** Facts about the present screen that keys depend on. */
export interface Shown {
  /** Number of partitions on a page. */
  readonly page: number;
  /** Names of topics that the user can choose. */
  readonly topics: readonly string[];
  /** The last offset of the history. */
  readonly lastOffset: number;
}

/** What the user wants to see after a key. */
export function afterKey(wishes: Wishes, key: string, shown: Shown): Wishes {
  if (key === 'ctrl-c' || key === 'ctrl-d') return { ...wishes, hasEnded: true };
  return wishes.isTyping ? afterTyping(wishes, key) : (keys[key]?.(wishes, shown) ?? wishes);
}

type KeyAction = (wishes: Wishes, shown: Shown) => Wishes;

const scrolled =
  (by: (page: number) => number): KeyAction =>
  (wishes, { page }) => ({ ...wishes, above: Math.max(0, wishes.above + by(page)) });
const gone =
  (steps: number): KeyAction =>
  (wishes) => ({ ...wishes, steps: wishes.steps + steps });
const end: KeyAction = (wishes) => ({ ...wishes, hasEnded: true });
const pause: KeyAction = (wishes, { lastOffset }) => ({
  ...wishes,
  until: wishes.until === undefined ? lastOffset : undefined,
});

const keys: Readonly<Record<string, KeyAction>> = {
  q: end,
  t: (wishes, { topics }) => ({ ...wishes, topic: nextOf(topics, wishes.topic), above: 0 }),
  T: (wishes, { topics }) => ({ ...wishes, topic: nextOf(topics.toReversed(), wishes.topic), above: 0 }),
  '/': (wishes) => ({ ...wishes, topic: '', isTyping: true, above: 0 }),
  escape: (wishes) => ({ ...wishes, topic: '', above: 0, until: undefined }),
  s: (wishes) => ({ ...wishes, byName: !wishes.byName, above: 0 }),
  p: pause,
  ' ': pause,
  left: gone(-1),
  right: gone(1),
  home: gone(Number.NEGATIVE_INFINITY),
  end: (wishes) => ({ ...wishes, until: undefined }),
  down: scrolled(() => 1),
  up: scrolled(() => -1),
  pagedown: scrolled((page) => page),
  pageup: scrolled((page) => -page),
};

/** The next topic. After the last one: all topics. */
function nextOf(topics: readonly string[], topic: string): string {
  return topics[topics.indexOf(topic) + 1] ?? '';
}

function afterTyping(wishes: Wishes, key: string): Wishes {
  if (key === 'return' || key === 'enter') return { ...wishes, isTyping: false };
  if (key === 'escape') return { ...wishes, topic: '', isTyping: false };
  if (key === 'backspace') return { ...wishes, topic: wishes.topic.slice(0, -1) };
  return key.length === 1 ? { ...wishes, topic: wishes.topic + key } : wishes;
}
