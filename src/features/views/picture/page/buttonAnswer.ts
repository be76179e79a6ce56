import { useRef, useState } from 'preact/hooks';
import type { ActionAnswer, PageAction } from '../actions';
import type { Scene } from '../scene';

/** Runs a button's command. Returns undefined if no command ran, or if a terminal shows its output. */
export type ActionRunner = (action: PageAction) => Promise<ActionAnswer | undefined>;

/** The command of the last button and its output. Another command, an undo or another cluster removes them. */
export function useButtonAnswer({ commandSeenMs = 0 }: Scene, runAction: ActionRunner | undefined) {
  const [answer, setAnswer] = useState<ActionAnswer>();
  const isBusy = useRef(false);
  // The scene may still be older than the answer.
  const isOutdated = answer !== undefined && commandSeenMs > answer.commandSeenMs;

  const act = async (action: PageAction) => {
    if (isBusy.current) return;
    isBusy.current = true;
    setAnswer(undefined);
    try {
      setAnswer(await runAction?.(action));
    } finally {
      isBusy.current = false;
    }
  };
  return { answer: isOutdated ? undefined : answer, act, close: () => setAnswer(undefined) };
}
