import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { CliRefusal } from '../context';
import { suggested } from '../hints/suggestedCommand';
import { suggestedServer } from '../hints/suggestedServer';

export interface TopicPattern {
  /** The pattern as the user typed it. */
  readonly text: string;
  readonly matches: (topic: string) => boolean;
}

/** @throws CliRefusal if the pattern matches none of these names */
export function requireTopic(
  view: StoredCluster,
  { text, matches }: TopicPattern,
  names: Iterable<string> = view.topics().map(({ name }) => name),
): void {
  for (const name of names) if (matches(name)) return;
  throw new CliRefusal([
    'There is no topic {0}. List them with: {1}',
    text,
    suggested`kafka-topics --bootstrap-server ${suggestedServer(view)} --list`,
  ]);
}
