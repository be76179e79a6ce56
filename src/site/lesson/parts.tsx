import type { ComponentChildren } from 'preact';
import { shellText } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { focusTerminal, runInTerminal } from '../terminal/page/openTerminals';
import { AnswerForm, Command, Folded } from './commands';
import type { QuestionPart, ShownEntry, ShownPart } from './lesson';
import type { RichText } from './richText';
import { SampleOutput } from './sampleOutput';
import { InlineText, Prose } from './text';

/** The prose, the commands and the questions of a lab's text. */
export function Parts({ parts }: { readonly parts: readonly ShownPart[] }) {
  return (
    <>
      {parts.map((part, index) => (
        <Part key={index} part={part} />
      ))}
    </>
  );
}

function Part({ part }: { readonly part: ShownPart }) {
  if (part.kind === 'prose') return <Prose text={part.text} />;
  if (part.kind === 'question') return <Question question={part} subcommand="answer" />;
  return (
    <>
      {part.entries.map((entry, index) => (
        <ConsoleEntryView key={index} entry={entry} />
      ))}
    </>
  );
}

interface EntryProps {
  readonly entry: ShownEntry;
  /** Only for the commands of a step. */
  readonly state?: 'finished' | 'failed' | 'next' | 'later';
  readonly children?: ComponentChildren;
}

/** A command with its folded sample output. A finished or a later command has one line, until the user opens it. */
export function ConsoleEntryView({ entry: { command, expectedOutput, isHidden }, state, children }: EntryProps) {
  if (isHidden) {
    return (
      <div class="site-console" data-state={state} data-news={state === 'next' || undefined}>
        <button type="button" class="site-own-command" onClick={focusTerminal}>
          {translate(['Write this command yourself'])}
        </button>
        {children}
      </div>
    );
  }
  const sample = expectedOutput !== '' && <SampleOutput text={expectedOutput} />;
  if (state !== undefined && state !== 'next') {
    return (
      <details class="site-command-line" data-state={state}>
        <summary>
          {state === 'finished' && <span class="site-unseen">{translate(['You have run this command:'])} </span>}
          {state === 'failed' && <span class="site-unseen">{translate(['This command ended with an error:'])} </span>}
          <code lang="en">{command.replaceAll(/ --bootstrap-server \S+/g, ' …')}</code>
        </summary>
        <Command command={command} />
        {sample}
      </details>
    );
  }
  return (
    <div class="site-console" data-state={state} data-news={state && true}>
      <Command command={command} />
      {children}
      {sample && <Folded title={['Sample output']}>{sample}</Folded>}
    </div>
  );
}

/** What the learner should watch in the picture during a step. */
export function WatchSentence({ text }: { readonly text: RichText }) {
  return (
    <p class="site-watch">
      <strong>{translate(['In the picture'])}:</strong> <InlineText text={text} />
    </p>
  );
}

interface QuestionProps {
  readonly question: QuestionPart;
  /** The subcommand of `kafka-lab lab` that gets the answer. */
  readonly subcommand: 'answer' | 'review';
}

/**
 * A question with its choices or its field. After the learner's answer, the question is folded below it. A button sends
 * its position with a full stop, because a bare number may also be the text of another choice.
 */
export function Question({ question: { text, choices, answer }, subcommand }: QuestionProps) {
  const giveAnswer = (value: string) =>
    runInTerminal(shellText(['kafka-lab', 'lab', subcommand, ...(value.startsWith('-') ? ['--'] : []), value]));
  if (answer) {
    return (
      <details class="site-answer">
        <summary data-news>
          {answer.isRight === true && <strong class="site-good">✓ {translate(['That is right.'])} </strong>}
          {answer.isRight === false && <strong class="site-bad">✗ {translate(['That is not right.'])} </strong>}
          {translate(['Your answer'])}: <InlineText text={answer.text} />
          {answer.rightAnswer !== undefined && <b>{translate(['The right answer is "{0}".', answer.rightAnswer])}</b>}
        </summary>
        <Prose text={text} />
      </details>
    );
  }
  return (
    <div class="site-card site-stack site-open-question" data-news>
      <Prose text={text} />
      {choices.map((choice, index) => (
        <button key={index} type="button" class="site-choice" onClick={() => giveAnswer(`${index + 1}.`)}>
          <InlineText text={choice} />
        </button>
      ))}
      {choices.length === 0 && <AnswerForm onAnswer={giveAnswer} />}
    </div>
  );
}
