import { useEffect, useState } from 'preact/hooks';
import { onEngineStart, type RemoteEngine } from './engineClient';

/**
 * Asks the engine, and asks again when an input changes or the engine restarts. Until the new answer arrives, it
 * returns the previous one.
 */
export function useEngineAnswer<Answer>(
  ask: (engine: RemoteEngine) => Answer,
  inputs: unknown[],
): Awaited<Answer> | undefined {
  const [answer, setAnswer] = useState<Awaited<Answer>>();
  useEffect(() => {
    let isWanted = true;
    const stop = onEngineStart(async (engine) => {
      const newAnswer = await ask(engine);
      if (isWanted) setAnswer(newAnswer);
    });
    return () => {
      isWanted = false;
      stop();
    };
  }, inputs);
  return answer;
}
