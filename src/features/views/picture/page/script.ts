import type { Phrase } from '../../../../base/text/phrase';
import type { Beat, Step } from '../step';
import { describeKeys, describeOutcome } from './captions';
import { beatCount, type Position } from './position';
import { type Story, sceneAt } from './story';

/** A position of a replay, and the time for which it is shown. */
interface Cue extends Position {
  /** Empty if the frame has only a headline. */
  readonly steps: Beat;
  readonly ms: number;
  /** It repeats a write that was just shown, and is too short for a caption of its own. */
  readonly isQuick: boolean;
}

/** How a command and the timers after it are played. */
export interface Script {
  /** The `Frame.why` of its command. Undefined if only timers have run. */
  readonly command: string | undefined;
  readonly cues: readonly Cue[];
  /** The index of the most important cue. The replay rests there. */
  readonly keyIndex: number;
  /** Replaces the caption of the key cue: the partitions that keys have chosen, or what the key event means. */
  readonly keyCaption: Phrase | undefined;
  readonly hasOnlyWrites: boolean;
  /** It has only writes, with the same steps as the previous script. */
  readonly isRepeat: boolean;
}

/** The time for an ordinary step. */
export const beatMs = 1300;
const keyMs = 2400;
/** The times of a quick write, whose records must reach their lane, and of its other steps. */
const [quickWriteMs, quickMs] = [600, 180];
/** The time for all steps besides the key event. If they need more, they are played faster. */
const budgetMs = 5500;
const maxCues = 40;

/** Of the steps with the highest rank, the last one is the key event. Without any step, it is the first headline. */
const ranks: Readonly<Record<Step['kind'], number>> = {
  write: 1,
  fetch: 1,
  'empty-fetch': 1,
  watermark: 1,
  acknowledgement: 2,
  read: 3,
  leave: 4,
  join: 4,
  refusal: 5,
  offline: 6,
  election: 6,
  truncation: 7,
};

const rankOf = ({ steps: [step] }: Pick<Cue, 'steps'>) => (step ? ranks[step.kind] : 0);
const isPartOfWrite = (cue: Pick<Cue, 'steps'>) => cue.steps.length > 0 && rankOf(cue) <= ranks.acknowledgement;
const patternOf = (cues: readonly Pick<Cue, 'steps'>[]) => cues.map(({ steps }) => steps[0]?.kind).join();

/** The script for the last command among the new frames. Undefined if they show nothing. */
export function scriptOf(story: Story, firstNewFrame: number, previous?: Script): Script | undefined {
  const { frames, droppedFrames } = story;
  let command: string | undefined;
  let places: (Position & Pick<Cue, 'steps'>)[] = [];
  for (let index = Math.max(0, firstNewFrame - droppedFrames); index < frames.length; index++) {
    const frame = frames[index]!;
    if (beatCount(frame) === 0) continue;
    if (frame.commandId !== undefined && frame.why !== command) {
      command = frame.why;
      places = [];
    }
    for (let beat = 0; beat < beatCount(frame); beat++)
      places.push({ frame: droppedFrames + index, beat, steps: frame.beats[beat] ?? [] });
  }
  places = places.slice(-maxCues);
  if (places.length === 0) return undefined;

  const writeIndices = [...places.keys()].filter((index) => places[index]!.steps[0]?.kind === 'write');
  const topRank = Math.max(...places.map(rankOf));
  const hasOnlyWrites = writeIndices.length > 0 && topRank <= ranks.acknowledgement;
  const { partitions } = sceneAt(story, places.at(-1)!.frame - droppedFrames)!;
  const allSteps = places.flatMap(({ steps }) => steps);
  const keysCaption = hasOnlyWrites ? describeKeys(allSteps, partitions) : undefined;
  const topIndex = topRank === 0 ? 0 : places.findLastIndex((place) => rankOf(place) === topRank);
  const keyIndex = keysCaption ? places.length - 1 : topIndex;
  const isRepeat = hasOnlyWrites && !keysCaption && patternOf(places) === patternOf(previous?.cues ?? []);
  // A second write after another event, such as a retry after an election, takes other steps than the first one.
  const firstRepeat = writeIndices.slice(1).find((index) => isPartOfWrite(places[index - 1]!));
  // The lesson of records with keys is their partition, not their replication.
  const firstQuick = isRepeat || keysCaption ? 0 : (firstRepeat ?? places.length);
  const isQuick = places.map((place, index) => index >= firstQuick && isPartOfWrite(place));
  const times = places.map((_, index) => {
    if (!isQuick[index]) return beatMs;
    return writeIndices.includes(index) ? quickWriteMs : quickMs;
  });
  const otherMs = times.reduce((sum, ms) => sum + ms, 0) - times[keyIndex]!;
  const cues = places.map((place, index) => ({
    ...place,
    ms: index === keyIndex && !isRepeat ? keyMs : times[index]! * Math.min(1, budgetMs / otherMs),
    isQuick: isQuick[index]!,
  }));
  const { frame, steps } = cues[keyIndex]!;
  const rest = cues.slice(keyIndex).flatMap((cue) => cue.steps);
  // An outcome of a step does not name its partition.
  const candidates = steps.length === 0 || partitions.length === 1 ? partitions : [];
  const keyFrame = frames[frame - droppedFrames]!;
  const outcome = candidates.map((each) => describeOutcome(rest, each, keyFrame)).find(Boolean);
  return { command, hasOnlyWrites, cues, keyIndex, keyCaption: keysCaption ?? outcome, isRepeat };
}

/** The index of a position in a script; -1 if the script does not have it. */
export function cueIndex(script: Script | undefined, position: Position | undefined): number {
  return script?.cues.findIndex(({ frame, beat }) => frame === position?.frame && beat === position.beat) ?? -1;
}
