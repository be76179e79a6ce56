/** What `kafka-lab watch` shows. The user changes it by pressing keys. */
export interface ViewOptions {
  /** Shows topics whose names contain this text. If it is empty, shows all topics except the internal ones. */
  readonly topic: string;
  readonly isTyping: boolean;
  /** Sorts partitions by name. If false, the partitions with the most serious problems come first. */
  readonly byName: boolean;
  readonly scrollOffset: number;
  /** The last offset of the history that is shown; undefined for the present. */
  readonly untilOffset: number | undefined;
  /** A move through the history that is requested, but not shown yet. A negative number goes back. */
  readonly chapters: number;
  readonly hasQuit: boolean;
}

/** The view before the user presses a key. */
export const initialOptions: ViewOptions = {
  topic: '',
  isTyping: false,
  byName: false,
  scrollOffset: 0,
  untilOffset: undefined,
  chapters: 0,
  hasQuit: false,
};

/** Facts about the current screen that the key actions need. */
export interface ScreenInfo {
  /** Number of partitions by which Page Up and Page Down scroll. */
  readonly pageSize: number;
  /** Names of topics that the user can choose. */
  readonly topics: readonly string[];
  readonly lastOffset: number;
}

/** The new options after the user has pressed a key. */
export function afterKey(options: ViewOptions, key: string, screen: ScreenInfo): ViewOptions {
  if (key === 'ctrl-c' || key === 'ctrl-d') return { ...options, hasQuit: true };
  return options.isTyping ? afterTyping(options, key) : (keys[key]?.(options, screen) ?? options);
}

type KeyAction = (options: ViewOptions, screen: ScreenInfo) => ViewOptions;

const scrollBy =
  (by: (pageSize: number) => number): KeyAction =>
  (options, { pageSize }) => ({ ...options, scrollOffset: Math.max(0, options.scrollOffset + by(pageSize)) });
const moveBy =
  (chapters: number): KeyAction =>
  (options) => ({ ...options, chapters: options.chapters + chapters });
const quit: KeyAction = (options) => ({ ...options, hasQuit: true });
/** Freezes the screen at the current end of the history. If it already shows the past, returns to the present. */
const pause: KeyAction = (options, { lastOffset }) => ({
  ...options,
  untilOffset: options.untilOffset === undefined ? lastOffset : undefined,
});

const keys: Readonly<Record<string, KeyAction>> = {
  q: quit,
  t: (options, { topics }) => ({ ...options, topic: nextTopic(topics, options.topic), scrollOffset: 0 }),
  T: (options, { topics }) => ({ ...options, topic: nextTopic(topics.toReversed(), options.topic), scrollOffset: 0 }),
  '/': (options) => ({ ...options, topic: '', isTyping: true, scrollOffset: 0 }),
  escape: (options) => ({ ...options, topic: '', scrollOffset: 0, untilOffset: undefined }),
  s: (options) => ({ ...options, byName: !options.byName, scrollOffset: 0 }),
  p: pause,
  ' ': pause,
  left: moveBy(-1),
  right: moveBy(1),
  home: moveBy(Number.NEGATIVE_INFINITY),
  end: (options) => ({ ...options, untilOffset: undefined }),
  down: scrollBy(() => 1),
  up: scrollBy(() => -1),
  pagedown: scrollBy((pageSize) => pageSize),
  pageup: scrollBy((pageSize) => -pageSize),
};

/** The next topic in the list. After the last topic it returns '', which selects all topics. */
function nextTopic(topics: readonly string[], topic: string): string {
  return topics[topics.indexOf(topic) + 1] ?? '';
}

function afterTyping(options: ViewOptions, key: string): ViewOptions {
  if (key === 'return' || key === 'enter') return { ...options, isTyping: false };
  if (key === 'escape') return { ...options, topic: '', isTyping: false };
  if (key === 'backspace') return { ...options, topic: options.topic.slice(0, -1) };
  return key.length === 1 ? { ...options, topic: options.topic + key } : options;
}
