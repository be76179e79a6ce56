import { stringify } from 'yaml';
import { translatorFor } from '../../../base/text/language';
import { type Phrase, phraseKey } from '../../../base/text/phrase';
import { shellText } from '../../../base/text/shell';
import { simpleCommandsOf } from '../../../base/text/typedWords';
import { optionValue, type TypedCall } from '../../../base/typedCall';
import { readKafkaCall } from '../../common/command/arguments/kafkaCall';
import { consoleText } from '../../course/labs/format/consoleText';
import { headingIn, titleOfId } from '../../course/labs/format/template';
import type { LinkPlan } from '../../course/share/link';
import { questionsOf } from './labQuestions';
import type { LabStep } from './labSteps';
import type { OutlineStep } from './scriptOutline';
import { hasOwnControllerCount, initWords } from './shellLines';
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
  const questions = questionsOf(steps);
  let number = 0;
  let isAfterStep = false;
  const toldReasons = new Set<string>();
  let hasExplainedTimeout = false;
  for (const step of steps) {
    const { comment, commands, checks, summary } = step;
    if (commands.length === 0) {
      // A comment without commands explains what came before it.
      if (number > 0 && !isAfterStep && comment.length > 0) parts.push(`### ${heading('After')}`);
      isAfterStep ||= comment.length > 0;
      parts.push(proseOf(comment));
      continue;
    }
    const { title, prose } = openingOf(step, language);
    parts.push(`## ${++number}. ${title}`, prose);
    const question = questions.get(step);
    if (question) {
      const [facts, text] = [question.facts, [question.text]].map((each) => sentencesIn(each, language));
      const choices = question.choices.map(({ text, isRight }) => `- [${isRight ? 'x' : ' '}] ${translate(text)}`);
      parts.push(`### ${heading('Question')}`, `${facts}\n${text}`, choices.join('\n'));
    }
    if (!hasExplainedTimeout && commands.some(hasTimedConsumer)) {
      hasExplainedTimeout = true;
      parts.push(
        translate([
          'The consumer below has `--timeout-ms`, so it ends with a TimeoutException when no more records come.',
        ]),
      );
    }
    if (question) parts.push(translate(['Try it:']));
    const entries = commands.map((command) => ({ command, expectedOutput: '' }));
    parts.push(`\`\`\`console\n${consoleText(entries)}\`\`\``);
    if (checks.length > 0) parts.push(['```check', ...new Set(checks), '```'].join('\n'));
    // A reason that the learner has read before returns only after a question.
    const explanations = summary.explained
      .map(({ effects = [], reasons = [] }) => [
        ...effects.map((effect): Phrase => ['{0}.', effect]),
        ...(question || reasons.some((reason) => !toldReasons.has(phraseKey(reason))) ? reasons : []),
      ])
      .filter((sentences) => sentences.length > 0);
    for (const sentence of explanations.flat()) toldReasons.add(phraseKey(sentence));
    isAfterStep = explanations.length > 0;
    if (isAfterStep) parts.push(`### ${heading('After')}`, ...explanations.map((each) => sentencesIn(each, language)));
  }
  return `\n${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

function clusterSentence({ profile, brokers }: LinkPlan): Phrase {
  const [release, mode] = profile.split('-');
  const kafka: Phrase = ['The cluster runs Kafka {0} with {1}.', release!, mode === 'zk' ? 'ZooKeeper' : 'KRaft'];
  return brokers > 1 ? ['{0} {1}', kafka, ['It has {0} brokers.', brokers]] : kafka;
}

function hasTimedConsumer(command: string): boolean {
  const has = (call: TypedCall | undefined, option: string) => optionValue(call, option) !== undefined;
  return simpleCommandsOf(command)
    .map(readKafkaCall)
    .some((call) => call?.tool === 'kafka-console-consumer' && has(call, 'timeout-ms') && !has(call, 'max-messages'));
}

const sentencesIn = (sentences: readonly Phrase[], language: string): string =>
  escaped(sentences.map((sentence) => capitalized(sentence, language)).join('\n'));

/** A name such as `_orders_` or a setting's value must stay text. */
const escaped = (text: string): string => text.replace(/[*<`[]|(?<![\p{L}\d])_|_(?![\p{L}\d])/gu, '\\$&');

const withoutNumber = (text: string): string => text.replace(/^(?:step\s*)?\d+[.):]\s+/i, '');

/** A line of a comment must not open a block of Markdown. */
function proseOf(comment: readonly string[]): string {
  return withoutNumber(comment.map((line) => line.replace(/^(?:```|~~~|<|>|#)/, '\\$&')).join('\n'));
}

/** The title is the first sentence of the author's comment if that is short, or else what the commands do. */
function openingOf(step: LabStep, language: string): { readonly title: string; readonly prose: string } {
  const prose = step.hasAuthorsText ? proseOf(step.comment) : '';
  const [start = '', sentence = '', mark] = /^(.*?)([.:?!](?:\s+|$)|$)/s.exec(prose) ?? [];
  if (step.sharesComment || sentence === '' || sentence.length > maxTitleLength) {
    const { checks, cause } = step.summary;
    return { title: checks.length > 0 ? escaped(capitalized(cause, language)) : toolTitle(step.commands), prose };
  }
  const title = sentence.replaceAll('\n', ' ') + (/^[?!]/.exec(mark!)?.[0] ?? '');
  // The words after a colon are no sentence of their own.
  const isOpen = mark!.startsWith(':') && start !== prose;
  return { title, prose: isOpen ? prose : proseOf(prose.slice(start.length).split('\n')) };
}

/** The name of the first tool. */
function toolTitle(commands: readonly string[]): string {
  const calls = commands.flatMap(simpleCommandsOf);
  const [name = '', ...words] = calls.find(([first]) => /^(?:kafka|zookeeper)-/.test(first ?? '')) ?? calls[0]!;
  const verbs = name === 'kafka-lab' ? words.slice(0, 2).filter((word) => /^[a-z][a-z-]*$/.test(word)) : [];
  return `\`${[name.replace(/[^\w.-].*/s, ''), ...verbs].join(' ')}\``;
}
