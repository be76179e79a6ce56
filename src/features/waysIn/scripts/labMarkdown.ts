import { stringify } from 'yaml';
import { durationPhrase } from '../../../base/text/durations';
import { translatorFor } from '../../../base/text/language';
import type { Phrase } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { simpleCommandsOf } from '../../../base/text/typedWords';
import { consoleText } from '../../course/labs/format/consoleText';
import { headingIn, titleOfId } from '../../course/labs/format/template';
import { waitCommand } from '../../course/labs/lint/keyCommands';
import type { LinkPlan } from '../../course/share/link';
import type { LabStep } from './labSteps';
import type { OutlineStep } from './scriptOutline';
import { hasOwnControllerCount, initWords } from './shellLines';
import type { Question } from './story/change';
import { capitalized } from './story/summary';

export interface LabOutline {
  /** The script's comments that are about all steps. */
  readonly intro: readonly string[];
  readonly steps: readonly LabStep[];
}

const maxMinutes = 600;
const maxTitleLength = 60;
const maxBrokersOfLab = 20;

/** The front matter of a lab whose cluster begins like that of a script. */
export function frontMatterOf(id: string, plan: LinkPlan, steps: readonly OutlineStep[]): string {
  const { profile, brokers, controllers, combined, brokerConfigs, firstId, dynamicQuorum, hostNames } = plan;
  const commandCount = steps.reduce((sum, { commands }) => sum + commands.length, 0);
  const seed = Number(plan.seed);
  const hasOwnZone = (plan.timeZone ?? 'UTC') !== 'UTC';
  const needsInit =
    firstId !== undefined ||
    dynamicQuorum ||
    hostNames ||
    hasOwnZone ||
    !Number.isSafeInteger(seed) ||
    brokers > maxBrokersOfLab;
  const cluster = needsInit
    ? { setup: [shellText([...initWords(plan), '--force'])] }
    : {
        brokers,
        ...(hasOwnControllerCount(plan) && { controllers }),
        ...(combined && { combined }),
        seed,
        ...(Object.keys(brokerConfigs).length > 0 && { config: brokerConfigs }),
      };
  const minutes = Math.min(maxMinutes, Math.max(2, commandCount));
  const head = stringify({ id, title: titleOfId(id), minutes });
  return `---\n${head}profiles: [${profile}]\n${stringify({ ...cluster, harmless: true }, { lineWidth: 0 })}---\n`;
}

/** The lab's text after its front matter. Its commands have no output yet. */
export function labBodyOf(id: string, plan: LinkPlan, { intro, steps }: LabOutline, language: string): string {
  const translate = translatorFor(language);
  const heading = (name: string) => headingIn(language, name);
  const parts = [`# ${titleOfId(id)}`, intro.length > 0 ? proseOf(intro) : translate(clusterSentence(plan))];
  const order = new ChoiceOrder();
  let number = 0;
  let isAfterStep = false;
  for (const step of steps) {
    const { comment, commands, checks, summary, hasAuthorsText } = step;
    if (commands.length === 0) {
      // A comment without commands explains what came before it.
      if (number > 0 && !isAfterStep && comment.length > 0) parts.push(`### ${heading('After')}`);
      isAfterStep ||= comment.length > 0;
      parts.push(proseOf(comment));
      continue;
    }
    const hasStory = !hasAuthorsText && summary.checks.length > 0;
    const title = hasStory
      ? escaped(capitalized(summary.cause, language))
      : titleOf(hasAuthorsText ? comment : [], commands);
    const isOnlyTitle = withoutNumber(comment.join(' ')).replace(/[.:]$/, '') === title;
    parts.push(`## ${++number}. ${title}`, hasAuthorsText && !isOnlyTitle ? proseOf(comment) : '');
    if (summary.question) {
      const { situation } = summary.question;
      const text = capitalized(questionText(step, summary.question), language);
      const choices = order
        .arranged(summary.question)
        .map(({ text, isRight }) => `- [${isRight ? 'x' : ' '}] ${translate(text)}`);
      parts.push(
        `### ${heading('Question')}`,
        escaped(situation ? `${translate(situation)}\n${text}` : text),
        choices.join('\n'),
      );
      parts.push(translate(['Try it:']));
    }
    const entries = commands.map((command) => ({ command, expectedOutput: '' }));
    parts.push(`\`\`\`console\n${consoleText(entries)}\`\`\``);
    if (checks.length > 0) parts.push(['```check', ...new Set(checks), '```'].join('\n'));
    const effects = hasStory ? summary.effects.map((effect) => `${capitalized(effect, language)}.`) : [];
    isAfterStep = effects.length > 0;
    if (isAfterStep) parts.push(`### ${heading('After')}`, escaped(effects.join(' ')));
  }
  return `\n${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function clusterSentence({ profile, brokers }: LinkPlan): Phrase {
  const [release, mode] = profile.split('-');
  const kafka: Phrase = ['The cluster runs Kafka {0} with {1}.', release!, mode === 'zk' ? 'ZooKeeper' : 'KRaft'];
  return brokers > 1 ? ['{0} {1}', kafka, ['It has {0} brokers.', brokers]] : kafka;
}

function waitPhrase(ms: number): Phrase {
  const seconds = Math.round(ms / 1000);
  if (seconds === 0 || seconds >= 600) return durationPhrase(ms);
  return seconds % 60 === 0 ? ['{0} min', seconds / 60] : ['{0} s', seconds];
}

/** An author's step may do more than its first cause tells, so its question refers to all of its commands. */
function questionText({ summary, commands, hasAuthorsText }: LabStep, { text }: Question): Phrase {
  if (hasAuthorsText) return ['You run the commands of this step. {0}', text];
  const { cause, isWait, tookMs } = summary;
  const duration = waitPhrase(tookMs);
  if (isWait && tookMs > 0) return ['now {0}. {1}', ['the clock moves by {0}', duration], text];
  // The answer after a crash depends on the wait.
  const hasWait = commands.some((command) => waitCommand.test(command));
  return ['now {0}. {1}', hasWait ? ['{0}, followed by a wait of {1}', cause, duration] : cause, text];
}

/** Keeps the right choices of a lab from having the same position, and otherwise keeps their natural order. */
class ChoiceOrder {
  private readonly uses: number[] = [];
  private usesOfLast = 0;

  arranged({ choices, rightIndex }: Question): readonly { readonly text: Phrase; readonly isRight: boolean }[] {
    const last = choices.length - 1;
    const usesOf = (index: number) => Math.max(this.uses[index] ?? 0, index === last ? this.usesOfLast : 0);
    const position = [...choices.keys()].reduce(
      (best, index) => (usesOf(index) < usesOf(best) ? index : best),
      rightIndex,
    );
    this.uses[position] = (this.uses[position] ?? 0) + 1;
    if (position === last) this.usesOfLast++;
    const wrong = choices.toSpliced(rightIndex, 1).map((text) => ({ text, isRight: false }));
    return wrong.toSpliced(position, 0, { text: choices[rightIndex]!, isRight: true });
  }
}

/** A name such as `_orders_` or a setting's value must stay text. */
const escaped = (text: string): string => text.replace(/[*<`[]|(?<![\p{L}\d])_|_(?![\p{L}\d])/gu, '\\$&');

const withoutNumber = (text: string): string => text.replace(/^(?:step\s*)?\d+[.):]\s+/i, '');

/** A line of a comment must not open a block of Markdown. */
function proseOf(comment: readonly string[]): string {
  return withoutNumber(comment.map((line) => line.replace(/^(?:```|~~~|<|>)/, '\\$&')).join('\n'));
}

/** The comment's first sentence, or else the name of the first tool. */
function titleOf(comment: readonly string[], commands: readonly string[]): string {
  const sentence = withoutNumber(comment.join(' ')).split(/[.:](?:\s|$)|(?<=[?!])\s/)[0]!;
  if (sentence.length > maxTitleLength) return `${sentence.slice(0, maxTitleLength).replace(/\s+\S*$/, '')} ...`;
  if (sentence !== '') return sentence;
  const calls = commands.flatMap(simpleCommandsOf);
  const [name = '', ...words] = calls.find(([first]) => /^(?:kafka|zookeeper)-/.test(first ?? '')) ?? calls[0]!;
  const verbs = name === 'kafka-lab' ? words.slice(0, 2).filter((word) => /^[a-z][a-z-]*$/.test(word)) : [];
  return `\`${[name.replace(/[^\w.-].*/s, ''), ...verbs].join(' ')}\``;
}
