import type { FilmPart, Frame } from '../cli/picture/film';
import type { Scene, ScenePartition } from '../cli/picture/scene';
import { tell } from './start';

/** The events that the page has received so far. */
export interface Story {
  readonly partitions: readonly ScenePartition[];
  readonly frames: readonly Frame[];
}

/** Maximum number of frames. The page drops older ones. */
const maxFrames = 3000;

/** The empty story. */
export const noStory: Story = { partitions: [], frames: [] };

/** Adds the next part to the story. */
export function withNextPart(story: Story, part: FilmPart): Story {
  const before = part.isFirst ? noStory : story;
  return {
    partitions: [...before.partitions, ...part.partitions],
    frames: [...before.frames, ...part.frames].slice(-maxFrames),
  };
}

/** The cluster after a moment of the story. */
export function sceneAt({ partitions, frames }: Story, at: number): Scene | undefined {
  const frame = frames[at];
  return frame && { ...frame.scene, partitions: frame.partitions.map((number) => partitions[number]!) };
}

/** The latest matching event up to a moment, with its cause, or ''. */
export function lastEventText(
  { frames }: Story,
  at: number,
  matches: (event: Frame['events'][number]) => boolean,
): string {
  for (let index = Math.min(at, frames.length - 1); index >= 0; index--) {
    const event = frames[index]!.events.findLast(matches);
    if (event) return tell(['Last: {0}, {1}.', event.what, event.why]);
  }
  return '';
}

/** Formats cluster time (ms since the epoch) as a time of day. */
export function clockText(ms: number): string {
  return `${new Date(ms).toISOString().slice(11, 19)} UTC`;
}
