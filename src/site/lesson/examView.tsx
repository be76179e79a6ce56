import { shellLine } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { runInTerminal } from '../terminal/page/openTerminals';
import { HandInForm, RunButton } from './commands';
import type { ExamLesson } from './lesson';
import { InlineText, Prose } from './text';

/** The current task of an exam. `DrillView` shows a task that is a running drill. */
export function ExamView({ exam: { title, language, task } }: { readonly exam: ExamLesson }) {
  return (
    <>
      <div class="site-guide-text site-stack">
        <h3 tabIndex={-1}>{translate(title)}</h3>
        {task.kind === 'question' && (
          <div class="site-stack" lang={language}>
            <Prose text={task.text} />
            {task.choices.map((choice, index) => (
              <button
                key={index}
                type="button"
                class="site-choice"
                aria-pressed={task.answer === index + 1}
                onClick={() => runInTerminal(shellLine`kafka-lab exam answer ${index + 1}`)}
              >
                {index + 1}. <InlineText text={choice} />
              </button>
            ))}
          </div>
        )}
        {task.kind === 'handIn' && (
          <>
            <p>{translate(['That was the last task. Hand the exam in, and give the file to your trainer.'])}</p>
            <HandInForm />
          </>
        )}
      </div>
      {task.kind !== 'handIn' && (
        <div class="site-guide-foot site-actions">
          {task.kind === 'drill' && <RunButton command="kafka-lab exam" label={['Start the drill']} look="primary" />}
          {task.kind === 'question' && task.answer !== undefined ? (
            <RunButton command="kafka-lab exam next" label={['Next task']} look="primary" />
          ) : (
            <RunButton command="kafka-lab exam next --skip" label={['Skip the task']} look="quiet" />
          )}
        </div>
      )}
    </>
  );
}
