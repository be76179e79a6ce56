import { useEffect, useRef, useState } from 'preact/hooks';
import type { ActionAnswer, PageAction } from '../actions';
import type { Story } from './story';

/** Runs a button's command. Returns undefined if no command ran. */
export type ActionRunner = (action: PageAction) => Promise<ActionAnswer | undefined>;

/** The command of the last button and its output. Another command, an undo or another cluster removes them. */
export function useButtonAnswer(story: Story, runAction: ActionRunner | undefined) {
  const [answer, setAnswer] = useState<ActionAnswer>();
  const isBusy = useRef(false);
  const lastCommand = story.frames.findLast(({ commandId }) => commandId !== undefined);
  const mark = story.isComplete ? `${story.generation} ${lastCommand?.commandId}` : undefined;
  // The answer may arrive before or after the frames of its command. So the first new mark can be its own.
  const known = useRef({ mark, isUndo: false });

  useEffect(() => {
    if (!answer || mark === undefined || mark === known.current.mark) return;
    const isSameCluster = Number.parseInt(known.current.mark ?? '', 10) === story.generation;
    const isOwn = known.current.isUndo || (isSameCluster && lastCommand?.why.endsWith(answer.command));
    known.current = { mark, isUndo: false };
    if (!isOwn) setAnswer(undefined);
  }, [mark, answer]);

  const act = async (action: PageAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    setAnswer(undefined);
    try {
      const result = await runAction?.(action);
      known.current = { mark, isUndo: action.name === 'undo' && result?.isDone === true };
      setAnswer(result);
    } finally {
      isBusy.current = false;
    }
  };
  return { answer, act, close: () => setAnswer(undefined) };
}
