import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Phrase } from '../../../../base/text/phrase';
import { describeBeat } from './captions';
import type { Playback } from './playback';
import { restingCue } from './restCaption';
import { cueIndex } from './script';
import { useSize } from './size';
import { mayHaveTimedOutSince, type Shown, sceneAt } from './story';
import { useTranslate } from './translation';

/** What happens in the shown step, and why. */
function captionOf(shown: Shown, { position, script, isPast }: Playback): readonly [text: Phrase, cause: string] {
  const { story } = shown;
  const resting = position ? undefined : script && restingCue(script, shown);
  const at = resting?.index ?? cueIndex(script, position);
  const isQuick = position && !isPast && script?.cues[at]?.isQuick;
  if (isQuick && script.isRepeat && at < script.keyIndex) return [['This write takes the same steps.'], ''];
  // Only a caption about all writes of the command may appear before its key event.
  if (isQuick && at !== script.keyIndex && !script.isRepeat && !(script.hasOnlyWrites && script.keyCaption))
    return [['The next writes take the same steps.'], ''];
  const isKey = isQuick || at === script?.keyIndex;
  const described = isKey ? script?.cues[script.keyIndex] : (position ?? script?.cues[at]);
  if (!described) return ['', ''];
  const frameIndex = described.frame - story.droppedFrames;
  const { beats, headline, why, commandId } = story.frames[frameIndex]!;
  const beat = beats[described.beat];
  if (!position && beat?.[0]?.kind === 'acknowledgement' && mayHaveTimedOutSince(frameIndex, shown)) return ['', ''];
  if (resting?.text) return [resting.text, ''];
  let text: Phrase = headline || ['Nothing visible happened'];
  if (beat) text = describeBeat(beat, sceneAt(story, frameIndex)!.partitions);
  if (isKey && script?.keyCaption) text = script.keyCaption;
  // The user knows the command that has just run. A timer explains a change of the leader or the ISR.
  const needsCause = !beat || ['election', 'offline', 'leave'].includes(beat[0]!.kind);
  return [text, needsCause && (commandId === undefined || isPast) ? why : ''];
}

interface CaptionProps {
  readonly shown: Shown;
  readonly playback: Playback;
  /** Only time lets the cluster notice a dead broker. */
  readonly needsTime: boolean;
  /** The frame's headline is the whole caption. */
  readonly isTold: boolean;
}

const minFontPx = 11;

/** The caption beside the producer. A long one gets a smaller font, so that it never moves the lanes. */
export function Caption({ shown, playback, needsTime, isTold }: CaptionProps) {
  const translate = useTranslate();
  const [phrase, why] = isTold ? [shown.story.frames[shown.frameIndex]!.headline, ''] : captionOf(shown, playback);
  const cause = needsTime ? translate(['The cluster has not noticed yet. Press "+10 s" to let time pass.']) : why;
  const text = translate(phrase);
  const box = useRef<HTMLParagraphElement>(null);
  const size = useSize(box);
  useLayoutEffect(() => {
    const element = box.current!;
    element.style.fontSize = '';
    element.dataset.crowded = 'false';
    let fontPx = Number.parseFloat(getComputedStyle(element).fontSize);
    while (element.scrollHeight > element.clientHeight && fontPx > minFontPx) {
      fontPx = Math.max(minFontPx, fontPx * 0.92);
      element.style.fontSize = `${fontPx}px`;
    }
    element.dataset.crowded = String(element.scrollHeight > element.clientHeight);
  }, [text, cause, size]);
  return (
    <p class="caption" ref={box} tabIndex={0}>
      {text} {cause && <small>{cause}</small>}
    </p>
  );
}
