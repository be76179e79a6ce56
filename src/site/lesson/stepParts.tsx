import { Folded } from './commands';
import { commandsIn, type ShownPart, type ShownStep } from './lesson';
import { ConsoleEntryView, Parts, WatchSentence } from './parts';

interface StepPartsProps {
  readonly step: ShownStep;
  /** The position of the first command that has not run. After the last command, it is the number of commands. */
  readonly next: number;
}

/** The text of a step. The next command is shown in full, and the others have one line each. */
export function StepParts({ step: { parts, watch, isDone, isOpen, ticks, failedCommands }, next }: StepPartsProps) {
  const watchSentence = watch && !isDone && <WatchSentence text={watch} />;
  // The verdict on a guess comes with the step's end, so it moves to where the learner then reads.
  const lastCommands = parts.findLastIndex(({ kind }) => kind === 'console');
  const judgedGuesses: readonly ShownPart[] = parts.filter(
    ({ kind }, index) => isDone && kind === 'question' && index < lastCommands,
  );
  return (
    <>
      {parts.map((part, index) => {
        if (judgedGuesses.includes(part)) return undefined;
        const start = commandsIn(parts.slice(0, index)).length;
        if (part.kind === 'prose' && !isDone && next < start) {
          return (
            <Folded key={index} title={['Read this after the commands above']}>
              <Parts parts={[part]} />
            </Folded>
          );
        }
        if (part.kind !== 'console') return <Parts key={index} parts={[part]} />;
        return (
          <div key={index} class="site-step-commands">
            {part.entries.map((entry, offset) => {
              const position = start + offset;
              const isNext = position === next && isOpen;
              const endState = failedCommands.includes(position) ? 'failed' : 'finished';
              const state = ticks.includes(position) ? endState : 'later';
              return (
                <ConsoleEntryView
                  key={`${offset} ${isNext} ${entry.isHidden}`}
                  entry={entry}
                  state={isNext ? 'next' : state}
                >
                  {isNext && watchSentence}
                </ConsoleEntryView>
              );
            })}
          </div>
        );
      })}
      {next === commandsIn(parts).length && watchSentence}
      <Parts parts={judgedGuesses} />
    </>
  );
}
