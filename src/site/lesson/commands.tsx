import type { ComponentChildren, TargetedSubmitEvent } from 'preact';
import type { Message } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { unbrokenWords } from '../page/unbrokenWords';
import { typeIntoTerminal } from '../terminal/page/openTerminals';
import { runAction } from './costs';

interface CommandProps {
  readonly command: string;
  /** What a click types, if the command has placeholders. */
  readonly typed?: string;
}

/** A command that a click puts at the prompt. The user then runs it. */
export function Command({ command, typed = command }: CommandProps) {
  return (
    <button
      type="button"
      class="site-command"
      lang="en"
      title={translate(['Put this command at the prompt'])}
      onClick={() => typeIntoTerminal(typed)}
    >
      <code>{unbrokenWords(command)}</code>
    </button>
  );
}

interface RunButtonProps {
  readonly command: string;
  readonly label: Message;
  readonly look?: 'primary' | 'quiet' | undefined;
}

/** A button that runs a command in the terminal, where the user sees it. */
export function RunButton({ command, label, look }: RunButtonProps) {
  return (
    <button type="button" class={look && `site-${look}`} title={command} onClick={() => runAction(command, label)}>
      {unbrokenWords(translate(label))}
    </button>
  );
}

/** A handler for a form. It gives `use` a function that returns the text of a field. */
export function withFields(use: (field: (name: string) => string) => void) {
  return (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    use((name) => String(fields.get(name) ?? '').trim());
  };
}

/** The field for a question that asks for a value. */
export function AnswerForm({ onAnswer }: { readonly onAnswer: (value: string) => void }) {
  return (
    <form class="site-row" onSubmit={withFields((field) => onAnswer(field('answer')))}>
      <label class="site-field">
        {translate(['Your answer'])}
        <input type="text" name="answer" required autocomplete="off" autocapitalize="off" />
      </label>
      <button type="submit">{translate(['Answer'])}</button>
    </form>
  );
}

/** Asks for the learner's name, and writes all their work into one file for the trainer. */
export function HandInForm() {
  const handIn = withFields((field) =>
    runAction(shellText(['kafka-lab', 'lab', 'hand-in', '--all', '--name', field('name')]), ['Hand in']),
  );
  return (
    <>
      <p class="site-faint">
        {translate(['The file has all your labs, practice, finished drills and exam. Download it for your trainer.'])}
      </p>
      <form class="site-row" onSubmit={handIn}>
        <label class="site-field">
          {translate(['Your name'])}
          <input type="text" name="name" required pattern=".*\S.*" autocomplete="name" />
        </label>
        <button type="submit">{translate(['Hand in'])}</button>
      </form>
    </>
  );
}

/** A part of the guide that the user opens when needed. */
export function Folded({ title, children }: { readonly title: Message; readonly children: ComponentChildren }) {
  return (
    <details class="site-folded">
      <summary>{translate(title)}</summary>
      <div class="site-stack">{children}</div>
    </details>
  );
}

interface StepBarProps {
  readonly steps: readonly { readonly number: number; readonly isDone: boolean }[];
  /** The number of the current step. */
  readonly current: number;
}

export function StepBar({ steps, current }: StepBarProps) {
  return (
    <div class="site-steps" role="img" aria-label={translate(['step {0} of {1}', current, steps.length])}>
      {steps.map(({ number, isDone }) => (
        <i key={number} data-done={isDone} data-current={number === current} />
      ))}
    </div>
  );
}
