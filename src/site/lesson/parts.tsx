import { shellText } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { runInTerminal } from '../terminal/page/openTerminals';
import { Command, withFields } from './commands';
import type { QuestionPart, ShownPart } from './lesson';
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
      {part.entries.map(({ command, expectedOutput }, index) => (
        <div key={index} class="site-console">
          <Command command={command} />
          {expectedOutput !== '' && <SampleOutput text={expectedOutput} />}
        </div>
      ))}
    </>
  );
}

interface QuestionProps {
  readonly question: QuestionPart;
  /** The subcommand of `kafka-lab lab` that gets the answer. */
  readonly subcommand: 'answer' | 'review';
}

/** A question with its choices or its field, or with the learner's answer. */
export function Question({ question: { text, choices, answer }, subcommand }: QuestionProps) {
  const giveAnswer = (value: string) =>
    runInTerminal(shellText(['kafka-lab', 'lab', subcommand, ...(value.startsWith('-') ? ['--'] : []), value]));
  return (
    <div class={`site-card site-stack ${answer ? '' : 'site-open-question'}`}>
      <Prose text={text} />
      {answer && (
        <p data-news>
          {translate(['Your answer'])}: <InlineText text={answer.text} />{' '}
          {answer.isRight === true && <strong class="site-good">✓ {translate(['That is right.'])}</strong>}
          {answer.isRight === false && <strong class="site-bad">✗ {translate(['That is not right.'])}</strong>}
          {answer.rightAnswer !== undefined && ` ${translate(['The right answer is "{0}".', answer.rightAnswer])}`}
        </p>
      )}
      {!answer &&
        choices.map((choice, index) => (
          <button key={index} type="button" class="site-choice" onClick={() => giveAnswer(String(index + 1))}>
            <InlineText text={choice} />
          </button>
        ))}
      {!answer && choices.length === 0 && (
        <form class="site-row" onSubmit={withFields((field) => giveAnswer(field('answer')))}>
          <label class="site-field">
            {translate(['Your answer'])}
            <input type="text" name="answer" required autocomplete="off" autocapitalize="off" />
          </label>
          <button type="submit">{translate(['Answer'])}</button>
        </form>
      )}
    </div>
  );
}
