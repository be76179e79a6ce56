import type { Phrase } from '../../../../base/text/phrase';
import type { PictureUpdate, Present } from '../feed';
import type { FilmPart, Frame } from '../film';
import type { Scene, ScenePartition } from '../scene';
import type { Beat, TruncationStep } from '../step';

/** The history of the cluster, as far as the picture has received it. */
export interface Story {
  /** All states of partitions. Frames refer to them by index, so that an unchanged state is sent only once. */
  readonly partitions: readonly ScenePartition[];
  /** The cluster after each command or timer, oldest first. */
  readonly frames: readonly Frame[];
  /** Grows whenever the history begins again, as after an undo or in another lab. */
  readonly generation: number;
  /** The number of old frames that are no longer in `frames`. */
  readonly droppedFrames: number;
  /** The frames have reached the present. False while the history is loading. */
  readonly isComplete: boolean;
}

/** All that the picture knows about the cluster. `present` is undefined until the first update. */
export interface Received {
  readonly present: Present | undefined;
  readonly story: Story;
  /** The frames that lead to `present` have not all arrived. */
  readonly awaitsFrames?: boolean;
}

/** What the parts of the picture draw: one scene, and the story up to its frame. */
export interface Shown {
  readonly scene: Scene;
  readonly story: Story;
  /** The index of the scene's frame in `story.frames`. */
  readonly frameIndex: number;
  /** The partitions after `beat`. Those of `scene` are the result of all beats of the frame. */
  readonly partitions: readonly ScenePartition[];
  /** The steps that happen now. Empty in the present. */
  readonly beat: Beat;
  readonly truncations: readonly TruncationStep[];
}

/** Maximum number of frames. The picture drops older ones. */
const maxFrames = 3000;

/** The state before the first update. */
export const nothingReceived: Received = { present: undefined, story: emptied({ generation: -1 }) };

export function withUpdate({ present, story }: Received, { name, data }: PictureUpdate): Received {
  if (name === 'past') return { present, story: withNextPart(story, data), awaitsFrames: !data.isLast };
  if (data.kind === 'cluster') return { present: data, story, awaitsFrames: true };
  return { present: data, story: emptied(story) };
}

/** A saved film. Its last frame takes the place of the present. */
export function wholeFilm(parts: readonly FilmPart[]): Received {
  const story = parts.reduce(withNextPart, nothingReceived.story);
  return { story, present: { kind: 'cluster', scene: sceneAt(story, story.frames.length - 1)! } };
}

function emptied({ generation }: Pick<Story, 'generation'>): Story {
  return { partitions: [], frames: [], generation: generation + 1, droppedFrames: 0, isComplete: false };
}

function withNextPart(story: Story, part: FilmPart): Story {
  const { partitions, frames, generation, droppedFrames } = part.isFirst ? emptied(story) : story;
  return {
    partitions: [...partitions, ...part.partitions],
    frames: [...frames, ...part.frames].slice(-maxFrames),
    generation,
    droppedFrames: droppedFrames + Math.max(0, frames.length + part.frames.length - maxFrames),
    isComplete: part.isLast,
  };
}

export function sceneAt({ partitions, frames }: Story, frameIndex: number): Scene | undefined {
  const frame = frames[frameIndex];
  return frame && { ...frame.scene, partitions: frame.partitions.map((index) => partitions[index]!) };
}

/** With a live clock, a command takes up to this cluster time after its last write. */
const liveSlackMs = 1000;

/** A write that reaches no leader is not in the history. Only the clock shows that a producer may have waited. */
export function mayHaveTimedOutSince(frameIndex: number, { story, scene }: Shown): boolean {
  return scene.nowMs - story.frames[frameIndex]!.timeMs > (scene.clockMode === 'live' ? liveSlackMs : 0);
}

/** Adds the latest matching event up to the shown frame to a description, with its cause. */
export function withLastEvent(
  description: Phrase,
  { story, frameIndex }: Shown,
  matches: (event: Frame['events'][number]) => boolean,
): Phrase {
  for (let index = frameIndex; index >= 0; index--) {
    const event = story.frames[index]!.events.findLast(matches);
    if (event) return ['{0} Last: {1}, {2}.', description, event.what, event.why];
  }
  return description;
}

/** Formats cluster time (ms since the epoch) as a time of day. */
export function clockText(ms: number): string {
  return `${new Date(ms).toISOString().slice(11, 19)} UTC`;
}
