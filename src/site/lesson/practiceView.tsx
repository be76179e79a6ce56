import { shellText } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { unbrokenWords } from '../page/unbrokenWords';
import { runInTerminal } from '../terminal/page/openTerminals';
import { AnswerForm, RunButton, StepBar } from './commands';
import type { PracticeLesson } from './lesson';
import { Prose } from './text';

/** Keeps the goal of an exercise in sight while the terminal scrolls. */
export function PracticeView({ round }: { readonly round: PracticeLesson }) {
  const answer = (value: string) =>
    runInTerminal(shellText(['kafka-lab', 'practice', 'answer', ...(value.startsWith('-') ? ['--'] : []), value]));
  return (
    <>
      <div class="site-guide-text site-stack">
        <div class="site-lab-head">
          <StepBar steps={round.steps} current={round.number} />
        </div>
        <h3 tabIndex={-1}>{translate(['Exercise {0} of {1}', round.number, round.steps.length])}</h3>
        <p class="site-faint">{round.release}</p>
        <div lang={round.language}>
          <Prose text={round.goal} />
        </div>
        {round.isQuestion && <AnswerForm onAnswer={answer} />}
        <p class="site-faint">
          {unbrokenWords(translate(["Use Kafka's tools with {0}.", round.serverOption]))}{' '}
          {translate(['The terminal shows hints and verdicts.'])}
        </p>
        <div class="site-actions">
          <RunButton command="kafka-lab practice reset" label={['Start the exercise again']} />
          <RunButton command="kafka-lab practice quit" label={['Leave the round']} />
        </div>
      </div>
      <div class="site-guide-foot site-actions">
        <RunButton command="kafka-lab practice hint" label={[round.isSolutionNext ? 'Show the command' : 'Hint']} />
        {round.isDone ? (
          <RunButton
            command="kafka-lab practice next"
            label={[round.number < round.steps.length ? 'Next exercise' : 'Finish the round']}
            look="primary"
          />
        ) : (
          <RunButton command="kafka-lab practice skip" label={['Skip the exercise']} look="quiet" />
        )}
      </div>
    </>
  );
}
