/** What the user wants to see. Keys change it. */
export interface ViewOptions {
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
export const initialOptions: ViewOptions = {
  topic: '',
  isTyping: false,
  byName: false,
  above: 0,
  until: undefined,
  steps: 0,
  hasEnded: false,
};

/** Facts about the present screen that keys depend on. */
export interface ScreenInfo {
  /** Number of partitions on a page. */
  readonly page: number;
  /** Names of topics that the user can choose. */
  readonly topics: readonly string[];
  /** The last offset of the history. */
  readonly lastOffset: number;
}

/** What the user wants to see after a key. */
export function afterKey(options: ViewOptions, key: string, screen: ScreenInfo): ViewOptions {
  if (key === 'ctrl-c' || key === 'ctrl-d') return { ...options, hasEnded: true };
  return options.isTyping ? afterTyping(options, key) : (keys[key]?.(options, screen) ?? options);
}

type KeyAction = (options: ViewOptions, screen: ScreenInfo) => ViewOptions;

const scrollBy =
  (by: (page: number) => number): KeyAction =>
  (options, { page }) => ({ ...options, above: Math.max(0, options.above + by(page)) });
const stepBy =
  (steps: number): KeyAction =>
  (options) => ({ ...options, steps: options.steps + steps });
const end: KeyAction = (options) => ({ ...options, hasEnded: true });
const pause: KeyAction = (options, { lastOffset }) => ({
  ...options,
  until: options.until === undefined ? lastOffset : undefined,
});

const keys: Readonly<Record<string, KeyAction>> = {
  q: end,
  t: (options, { topics }) => ({ ...options, topic: nextOf(topics, options.topic), above: 0 }),
  T: (options, { topics }) => ({ ...options, topic: nextOf(topics.toReversed(), options.topic), above: 0 }),
  '/': (options) => ({ ...options, topic: '', isTyping: true, above: 0 }),
  escape: (options) => ({ ...options, topic: '', above: 0, until: undefined }),
  s: (options) => ({ ...options, byName: !options.byName, above: 0 }),
  p: pause,
  ' ': pause,
  left: stepBy(-1),
  right: stepBy(1),
  home: stepBy(Number.NEGATIVE_INFINITY),
  end: (options) => ({ ...options, until: undefined }),
  down: scrollBy(() => 1),
  up: scrollBy(() => -1),
  pagedown: scrollBy((page) => page),
  pageup: scrollBy((page) => -page),
};

/** The next topic. After the last one: all topics. */
function nextOf(topics: readonly string[], topic: string): string {
  return topics[topics.indexOf(topic) + 1] ?? '';
}

function afterTyping(options: ViewOptions, key: string): ViewOptions {
  if (key === 'return' || key === 'enter') return { ...options, isTyping: false };
  if (key === 'escape') return { ...options, topic: '', isTyping: false };
  if (key === 'backspace') return { ...options, topic: options.topic.slice(0, -1) };
  return key.length === 1 ? { ...options, topic: options.topic + key } : options;
}
