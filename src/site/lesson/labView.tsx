import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { Message } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import { largePane } from '../frame/largePane';
import { translate } from '../page/preferences';
import { Folded, HandInForm, RunButton, StepBar } from './commands';
import { ContinueCourse } from './course';
import { CourseEnd } from './courseEnd';
import { commandsIn, type LabLesson, lacksAnswer, type ShownPart, type ShownStep } from './lesson';
import { Parts } from './parts';
import { StepParts } from './stepParts';
import { InlineText } from './text';

/** The steps whose conclusion the guide has shown. `lab next` can finish a step and leave it at once. */
const concludedSteps = new Set<string>();

/** The current step of a lab. With `isPlaying`, the step is done, but the picture has not shown that yet. */
export function LabView({ lab, isPlaying }: { readonly lab: LabLesson; readonly isPlaying: boolean }) {
  const { step, steps, end } = lab;
  const isFirstStep = step.number === steps[0]!.number;
  const { ticks } = step;
  const [hasReadIntro, setReadIntro] = useState(lab.intro.length === 0);
  const [rereadsIntro, setRereadsIntro] = useState(false);
  const [showsSummary, setShowsSummary] = useState(end !== undefined);
  useEffect(
    () => largePane.set('guide'),
    [lacksAnswer(step), step.hints.length, step.solution.length, showsSummary, hasReadIntro],
  );
  useEffect(() => {
    // The picture has finished its replay, but the learner may still be reading the terminal.
    if (step.isDone && largePane.value === 'picture') largePane.set('guide');
  }, [step.isDone]);
  useLayoutEffect(() => {
    if (step.isDone) concludedSteps.add(`${lab.id} ${step.number}`);
  }, [step.isDone]);
  if (rereadsIntro) return <Intro lab={lab} label={['Back to the lab']} onClose={() => setRereadsIntro(false)} />;
  if (isFirstStep && !hasReadIntro && ticks.length === 0 && isUntouched(step))
    return <Intro lab={lab} label={['Begin the lab']} onClose={() => setReadIntro(true)} />;
  const actions = <LabActions lab={lab} onIntro={() => setRereadsIntro(true)} />;
  if (end && showsSummary) return <Summary lab={lab} end={end} actions={actions} />;
  const showsRecap = lab.recap.length > 0 && !concludedSteps.has(`${lab.id} ${step.number - 1}`);
  let next = 0;
  while (ticks.includes(next)) next++;
  const commands = commandsIn(step.parts);
  // The question comes only when the last command has worked.
  const command = commands[next] ?? (step.awaits === 'commands' ? commands.at(-1) : undefined);
  return (
    <>
      <div class="site-guide-text site-stack site-lab" lang={lab.language}>
        <div class="site-lab-head">
          <p class="site-faint" title={lab.title}>
            {lab.title}
          </p>
          <StepBar steps={steps} current={step.number} />
        </div>
        {showsRecap && (
          <div class="site-card site-stack">
            <p class="site-faint">{translate(['What the previous step showed'])}</p>
            <Parts parts={lab.recap} />
          </div>
        )}
        <h3 tabIndex={-1} data-done={step.isDone}>
          {step.number}. {step.title}
        </h3>
        <StepParts step={step} next={next} />
        {step.goals.length > 0 && <Goals key={step.failedChecks} goals={step.goals} />}
        <StepHelp step={step} />
        {actions}
      </div>
      <div class="site-guide-foot site-actions">
        {end ? (
          <button type="button" class="site-primary" onClick={() => setShowsSummary(true)}>
            {translate(['Show the summary'])}
          </button>
        ) : (
          <StepButtons step={step} command={command} isPlaying={isPlaying} />
        )}
      </div>
    </>
  );
}

function LabActions({
  lab: { step, steps, end, intro },
  onIntro,
}: {
  readonly lab: LabLesson;
  readonly onIntro: () => void;
}) {
  return (
    <Folded title={['Go back, skip or hand in']}>
      <div class="site-actions">
        {intro.length > 0 && (
          <button type="button" onClick={onIntro}>
            {translate(['Read the introduction'])}
          </button>
        )}
        {step.number !== steps[0]!.number && <RunButton command="kafka-lab lab back" label={['Previous step']} />}
        <RunButton command="kafka-lab lab reset" label={['Start the step again']} />
        {!end && <RunButton command="kafka-lab lab skip" label={['Skip the step']} />}
        <RunButton command="kafka-lab lab quit" label={['Leave the lab']} />
      </div>
      <HandInForm />
    </Folded>
  );
}

function isUntouched({ parts, isDone, failedChecks, hints, solution }: ShownStep): boolean {
  const hasAnswer = parts.some((part) => part.kind === 'question' && part.answer);
  return !isDone && !hasAnswer && failedChecks + hints.length + solution.length === 0;
}

interface IntroProps {
  readonly lab: LabLesson;
  readonly label: Message;
  readonly onClose: () => void;
}

/** The text before the first step has a page of its own, so that the step fits the guide. */
function Intro({ lab, label, onClose }: IntroProps) {
  return (
    <>
      <div class="site-guide-text site-stack" lang={lab.language}>
        <h3 tabIndex={-1}>{lab.title}</h3>
        {lab.needsInstalledTool && (
          <p class="site-card site-attention">
            {translate([
              'This lab needs the installed kafka-lab to open ports. Here you can only follow its solutions.',
            ])}
          </p>
        )}
        <Parts parts={lab.intro} />
      </div>
      <div class="site-guide-foot site-actions">
        <button type="button" class="site-primary" onClick={onClose}>
          {translate(label)}
        </button>
      </div>
    </>
  );
}

interface StepButtonsProps {
  readonly step: ShownStep;
  /** The step's next command. Empty if the learner must write it. */
  readonly command: string | undefined;
  readonly isPlaying: boolean;
}

function StepButtons({ step, command, isPlaying }: StepButtonsProps) {
  const { awaits, isDone, failedChecks, hasToolHint, repair } = step;
  const hasCommand = (repair ?? command) !== undefined && step.isOpen && !isPlaying;
  const mustWrite = hasCommand && repair === undefined && command === '';
  return (
    <>
      {hasCommand && !mustWrite && (
        <RunButton command={repair ?? command!} label={[repair ? 'Run the fix' : 'Run']} look="primary" />
      )}
      {mustWrite && (
        <RunButton command="kafka-lab lab hint" label={[hasToolHint ? 'Show the command' : 'Which tool?']} />
      )}
      {awaits === 'commands' && <span class="site-faint">{translate(['A question follows.'])}</span>}
      {awaits === 'answer' && (
        <button type="button" class={hasCommand ? undefined : 'site-primary'} onClick={focusQuestion}>
          {translate(['Go to the question'])}
        </button>
      )}
      {!lacksAnswer(step) && (
        <RunButton
          command={shellLine`kafka-lab lab ${isPlaying ? 'next' : awaits}`}
          label={[awaits === 'check' && !isPlaying ? 'Check' : 'Next step']}
          look={hasCommand || isPlaying ? undefined : 'primary'}
        />
      )}
      {isPlaying && <span class="site-faint">{translate(['Watch the picture…'])}</span>}
      {!isDone && !isPlaying && (
        <>
          {!mustWrite && <RunButton command="kafka-lab lab hint" label={['Hint']} look="quiet" />}
          <RunButton command="kafka-lab lab solution" label={['Solution']} look="quiet" />
          {failedChecks > 0 && (
            <p class="site-faint site-whole-line">{translate(['The last check failed. The terminal shows why.'])}</p>
          )}
        </>
      )}
    </>
  );
}

function focusQuestion(): void {
  largePane.set('guide');
  document.querySelector('.site-open-question')?.scrollIntoView({ block: 'nearest' });
  document.querySelector<HTMLElement>('.site-open-question :is(.site-choice, input)')?.focus({ preventScroll: true });
}

function Goals({ goals }: Pick<ShownStep, 'goals'>) {
  return (
    <div class="site-card site-stack site-goals" data-news>
      <h4>{translate(['The last check'])}</h4>
      {goals.map(({ text, isReached }, index) => (
        <p key={index}>
          <strong class={isReached ? 'site-good' : 'site-bad'}>{isReached ? '✓' : '✗'}</strong>{' '}
          {!isReached && translate(['Not reached: {0}', ''])}
          <InlineText text={text} />
        </p>
      ))}
    </div>
  );
}

/** What the learner has opened or earned in this step. The terminal says that the step is done. */
function StepHelp({ step: { number, hints, solution, isDone, conclusion } }: { readonly step: ShownStep }) {
  return (
    <>
      {hints.map((parts, index) => (
        <Card key={index} title={['Hint']} parts={parts} />
      ))}
      {solution.length > 0 && <Card title={['Solution']} parts={solution} />}
      {conclusion.length > 0 && <Card title={['What this step showed']} parts={conclusion} isSuccess />}
      {isDone && conclusion.length === 0 && (
        <p class="site-unseen" data-news>
          {translate(['Step {0} is done.', number])}
        </p>
      )}
    </>
  );
}

interface SummaryProps {
  readonly lab: LabLesson;
  readonly end: NonNullable<LabLesson['end']>;
  readonly actions: ComponentChildren;
}

function Summary({ lab, end, actions }: SummaryProps) {
  const { score, stepsSkipped } = end.outcome;
  const title: Message = [
    stepsSkipped > 0 ? 'You are at the end of "{0}", but you skipped steps.' : '"{0}" is done.',
    lab.title,
  ];
  return (
    <>
      <div class="site-guide-text site-stack" lang={lab.language}>
        <h3 tabIndex={-1}>{translate(title)}</h3>
        {score !== null && <p class="site-card site-success">{translate(['{0}: {1}', ['Score'], `${score}%`])}</p>}
        <Parts parts={end.parts} />
        <CourseEnd afterLab={lab.id} />
        {actions}
      </div>
      <div class="site-guide-foot site-actions">
        <ContinueCourse />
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
