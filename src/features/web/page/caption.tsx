import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Phrase } from '../../../base/text/phrase';
import { describeBeat } from './captions';
import type { Playback } from './playback';
import { cueIndex } from './script';
import { useSize } from './size';
import { mayHaveTimedOutSince, type Shown, sceneAt } from './story';
import { useTranslate } from './translation';

/** What happens in the shown step, and why. The present keeps the caption of the last command's key event. */
function captionOf(shown: Shown, { position, script, isPast }: Playback): readonly [text: Phrase, cause: string] {
  const { story } = shown;
  const at = cueIndex(script, position);
  const isQuick = !isPast && script?.cues[at]?.isQuick;
  // Only a caption about all writes of the command may appear before its key event.
  if (isQuick && at !== script.keyIndex && !script.isRepeat && !(script.hasOnlyWrites && script.keyCaption))
    return [['The next writes take the same steps.'], ''];
  const isKey = !position || isQuick || at === script?.keyIndex;
  const described = isKey ? script?.cues[script.keyIndex] : position;
  if (!described) return ['', ''];
  const frameIndex = described.frame - story.droppedFrames;
  const { beats, headline, why, commandId } = story.frames[frameIndex]!;
  const beat = beats[described.beat];
  if (!position && beat?.[0]?.kind === 'acknowledgement' && mayHaveTimedOutSince(frameIndex, shown)) return ['', ''];
  let text: Phrase = headline || ['Nothing visible happened'];
  if (beat) text = describeBeat(beat, sceneAt(story, frameIndex)!.partitions);
  if (isKey && script?.keyCaption) text = script.keyCaption;
  // The user knows the command that has just run. A timer explains a change of the leader or the ISR.
  const needsCause = !beat || ['election', 'offline', 'leave'].includes(beat[0]!.kind);
  return [text, needsCause && (commandId === undefined || isPast) ? why : ''];
}

const minFontPx = 11;

/** The caption beside the producer. A long one gets a smaller font, so that it never moves the lanes. */
export function Caption({ shown, playback }: { readonly shown: Shown; readonly playback: Playback }) {
  const translate = useTranslate();
  const [phrase, cause] = captionOf(shown, playback);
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
