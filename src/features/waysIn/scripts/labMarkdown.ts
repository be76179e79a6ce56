import { stringify } from 'yaml';
import { shellText } from '../../../base/text/shell';
import { simpleCommandsOf } from '../../../base/text/typedWords';
import { consoleText } from '../../course/labs/format/consoleText';
import { headingIn, titleOfId } from '../../course/labs/format/template';
import type { LinkPlan } from '../../course/share/link';
import type { OutlineStep, ScriptOutline } from './scriptOutline';
import { hasOwnControllerCount, initWords } from './shellLines';

const maxMinutes = 600;
const maxTitleLength = 60;
const maxBrokersOfLab = 20;

/** The front matter of a lab whose cluster begins like that of a script. */
export function frontMatterOf(id: string, plan: LinkPlan, { steps }: ScriptOutline): string {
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
  return `---\n${head}profiles: [${profile}]\n${stringify(cluster, { lineWidth: 0 })}---\n`;
}

/** The lab's text after its front matter. Its commands have no output yet. */
export function labBodyOf(id: string, { intro, steps }: ScriptOutline, language: string): string {
  const parts = [`# ${titleOfId(id)}`, proseOf(intro)];
  let number = 0;
  let isAfterStep = false;
  for (const step of steps) {
    const { comment, commands, checks } = step;
    if (commands.length === 0) {
      // A comment without commands explains what came before it.
      if (number > 0 && !isAfterStep && comment.length > 0) parts.push(`### ${headingIn(language, 'After')}`);
      isAfterStep ||= comment.length > 0;
      parts.push(proseOf(comment));
      continue;
    }
    isAfterStep = false;
    const title = titleOf(step);
    const entries = commands.map((command) => ({ command, expectedOutput: '' }));
    parts.push(
      `## ${++number}. ${title}`,
      withoutNumber(comment.join(' ')).replace(/[.:]$/, '') === title ? '' : proseOf(comment),
      `\`\`\`console\n${consoleText(entries)}\`\`\``,
      checks.length > 0 ? ['```check', ...new Set(checks), '```'].join('\n') : '',
    );
  }
  return `\n${parts.filter((part) => part !== '').join('\n\n')}\n`;
}

const withoutNumber = (text: string): string => text.replace(/^(?:step\s*)?\d+[.):]\s+/i, '');

/** A line of a comment must not open a block of Markdown. */
function proseOf(comment: readonly string[]): string {
  return withoutNumber(comment.map((line) => line.replace(/^(?:```|~~~|<|>)/, '\\$&')).join('\n'));
}

/** The comment's first sentence, or else the name of the first tool. */
function titleOf({ comment, commands }: OutlineStep): string {
  const sentence = withoutNumber(comment.join(' ')).split(/[.:](?:\s|$)|(?<=[?!])\s/)[0]!;
  if (sentence.length > maxTitleLength) return `${sentence.slice(0, maxTitleLength).replace(/\s+\S*$/, '')} ...`;
  if (sentence !== '') return sentence;
  const calls = commands.flatMap(simpleCommandsOf);
  const [name = '', ...words] = calls.find(([first]) => /^(?:kafka|zookeeper)-/.test(first ?? '')) ?? calls[0]!;
  const verbs = name === 'kafka-lab' ? words.slice(0, 2).filter((word) => /^[a-z][a-z-]*$/.test(word)) : [];
  return `\`${[name.replace(/[^\w.-].*/s, ''), ...verbs].join(' ')}\``;
}
