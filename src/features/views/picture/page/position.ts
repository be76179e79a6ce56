import type { Frame } from '../film';
import type { Scene } from '../scene';
import { applyStep, nameOf, withoutRecords, withTruncations } from '../step';
import { type Shown, type Story, sceneAt } from './story';

/** A step of the history. A frame without beats has only the position 0, which shows its events. */
export interface Position {
  /** The number of the frame in the whole history, including `Story.droppedFrames`. */
  readonly frame: number;
  /** An index into `Frame.beats`. */
  readonly beat: number;
}

/** The number of positions in a frame. 0 if nothing visible happened. */
export function beatCount({ beats, headline }: Frame): number {
  return beats.length || Math.min(1, headline.length);
}

/** The last position in a frame. Undefined if there is no such frame. */
export function endOfFrame({ frames, droppedFrames }: Story, frameIndex: number): Position | undefined {
  const frame = frames[frameIndex];
  return frame && { frame: droppedFrames + frameIndex, beat: Math.max(0, frame.beats.length - 1) };
}

/** The previous or the next position. It skips frames in which nothing visible happened. Undefined at the ends. */
export function neighbourOf(story: Story, { frame, beat }: Position, direction: -1 | 1): Position | undefined {
  const { frames, droppedFrames } = story;
  if (frames[frame - droppedFrames]?.beats[beat + direction]) return { frame, beat: beat + direction };
  for (let index = frame - droppedFrames + direction; frames[index]; index += direction)
    if (beatCount(frames[index]!) > 0)
      return direction > 0 ? { frame: droppedFrames + index, beat: 0 } : endOfFrame(story, index);
  return undefined;
}

/** What the picture draws for the present. */
export function shownPresent(story: Story, scene: Scene): Shown {
  const frameIndex = story.frames.length - 1;
  const truncations = story.frames[frameIndex]?.truncations ?? [];
  return { story, frameIndex, scene, partitions: scene.partitions, truncations, beat: [] };
}

/** What the picture draws at a position. The last beat of a frame shows the stored state, not a computed one. */
export function shownAt(story: Story, position: Position): Shown {
  const frameIndex = position.frame - story.droppedFrames;
  const { beats, truncations } = story.frames[frameIndex]!;
  const scene = sceneAt(story, frameIndex)!;
  const shown = {
    story,
    frameIndex,
    scene,
    partitions: scene.partitions,
    truncations,
    beat: beats[position.beat] ?? [],
  };
  const before = sceneAt(story, frameIndex - 1);
  if (!before || position.beat >= beats.length - 1) return shown;
  const done = beats.slice(0, position.beat + 1).flat();
  const unfinished = new Set(beats.slice(position.beat + 1).flatMap((beat) => beat.map(({ partition }) => partition)));
  const partitions = scene.partitions.map((final) => {
    const name = nameOf(final);
    if (!unfinished.has(name)) return final;
    const start = before.partitions.find((each) => nameOf(each) === name) ?? withoutRecords(final);
    return done.filter(({ partition }) => partition === name).reduce((now, step) => applyStep(now, step, final), start);
  });
  const lostIn = (all: Scene['partitions']) => all.reduce((sum, { lostRecords }) => sum + lostRecords, 0);
  return {
    ...shown,
    // The bar must not count a loss before the step that causes it.
    scene: { ...scene, lostRecords: scene.lostRecords - lostIn(scene.partitions) + lostIn(partitions) },
    partitions,
    truncations: withTruncations(story.frames[frameIndex - 1]!.truncations, done),
  };
}
