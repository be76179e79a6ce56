import type { Message } from '../../base/text/phrase';
import { translate } from '../page/preferences';
import { Folded, HandInForm, RunButton, StepBar } from './commands';
import { AfterLab } from './course';
import type { LabLesson, ShownPart, ShownStep } from './lesson';
import { Parts } from './parts';

/** The current step of a lab. */
export function LabView({ lab }: { readonly lab: LabLesson }) {
  const { step, steps, end } = lab;
  const isFirstStep = step.number === steps[0]!.number;
  return (
    <>
      <div class="site-guide-text site-stack" lang={lab.language}>
        <div>
          <p class="site-faint">{lab.title}</p>
          <StepBar steps={steps} current={step.number} />
        </div>
        {lab.needsInstalledTool && (
          <p class="site-card site-attention">
            {translate([
              'This lab needs the installed kafka-lab to open ports. Here you can only follow its solutions.',
            ])}
          </p>
        )}
        {isFirstStep && <Parts parts={lab.intro} />}
        {lab.recap.length > 0 && (
          <Folded title={['What the previous step showed']}>
            <Parts parts={lab.recap} />
          </Folded>
        )}
        <h3 tabIndex={-1}>
          {step.number}. {step.title}
        </h3>
        <Parts parts={step.parts} />
        <StepHelp step={step} />
        {end && <LabEnd lab={lab} end={end} />}
        <Folded title={['More']}>
          <div class="site-actions">
            {!isFirstStep && <RunButton command="kafka-lab lab back" label={['Previous step']} />}
            <RunButton command="kafka-lab lab reset" label={['Start the step again']} />
            {!end && <RunButton command="kafka-lab lab skip" label={['Skip the step']} />}
            <RunButton command="kafka-lab lab quit" label={['Leave the lab']} />
          </div>
          <HandInForm subject="lab" />
          {!isFirstStep && <Parts parts={lab.intro} />}
        </Folded>
      </div>
      <div class="site-guide-foot site-actions">{end ? <AfterLab id={lab.id} /> : <StepButtons step={step} />}</div>
    </>
  );
}

function StepButtons({ step: { number, awaits, isDone, failedChecks } }: { readonly step: ShownStep }) {
  return (
    <>
      {awaits === 'answer' ? (
        <button type="button" class="site-primary" onClick={focusQuestion}>
          {translate(['Go to the question'])}
        </button>
      ) : (
        <RunButton
          command={`kafka-lab lab ${awaits}`}
          label={[awaits === 'check' ? 'Check' : 'Next step']}
          look="primary"
        />
      )}
      {isDone && <span class="site-good">✓ {translate(['Step {0} is done.', number])}</span>}
      {!isDone && <RunButton command="kafka-lab lab hint" label={['Hint']} />}
      {!isDone && <RunButton command="kafka-lab lab solution" label={['Solution']} look="quiet" />}
      {!isDone && failedChecks > 0 && (
        <p class="site-faint site-whole-line">{translate(['The last check failed. The terminal shows why.'])}</p>
      )}
    </>
  );
}

function focusQuestion(): void {
  document.querySelector('.site-open-question')?.scrollIntoView({ block: 'nearest' });
  document.querySelector<HTMLElement>('.site-open-question :is(.site-choice, input)')?.focus({ preventScroll: true });
}

/** What the learner has opened or earned in this step. */
function StepHelp({ step: { number, hints, solution, isDone, conclusion } }: { readonly step: ShownStep }) {
  return (
    <>
      {hints.map((parts, index) => (
        <Card key={index} title={['Hint']} parts={parts} />
      ))}
      {solution.length > 0 && <Card title={['Solution']} parts={solution} />}
      {isDone && <Card title={['Step {0} is done.', number]} parts={conclusion} isSuccess />}
    </>
  );
}

function LabEnd({ lab, end }: { readonly lab: LabLesson; readonly end: NonNullable<LabLesson['end']> }) {
  const { score, stepsSkipped } = end.outcome;
  const title: Message = [
    stepsSkipped > 0 ? 'You are at the end of "{0}", but you skipped steps.' : '"{0}" is done.',
    lab.title,
  ];
  return (
    <>
      <Parts parts={end.parts} />
      <div class="site-card site-success site-stack">
        <h4>{translate(title)}</h4>
        {score !== null && <p>{translate(['{0}: {1}', ['Score'], `${score}%`])}</p>}
        {lab.dueQuestions > 0 && (
          <div class="site-actions">
            <RunButton command="kafka-lab lab review" label={['Review the missed questions']} />
          </div>
        )}
      </div>
    </>
  );
}

interface CardProps {
  readonly title: Message;
  readonly parts: readonly ShownPart[];
  readonly isSuccess?: boolean;
}

function Card({ title, parts, isSuccess }: CardProps) {
  return (
    <div class={`site-card site-stack ${isSuccess ? 'site-success' : 'site-attention'}`} data-news>
      <h4>{translate(title)}</h4>
      <Parts parts={parts} />
    </div>
  );
}
