import { concatBytes } from '../../../base/bytes';
import { bytesOfContent } from '../../../base/content';
import { shellText } from '../../../base/text/shell';
import { optionValue } from '../../../base/typedCall';
import { readKafkaCall } from '../../common/command/arguments/kafkaCall';
import type { ClusterLink, LinkStep } from '../../course/share/link';
import { printingCommand, withInput } from './shellLines';

/** A command of a script, and the real time that had passed before it on a live clock. */
export interface ScriptStep {
  readonly pauseMs: number;
  /** On a live clock, the time between the cluster's creation and the command. Otherwise 0. */
  readonly startMs: number;
  /** The last step has none. */
  readonly command: string | undefined;
}

/**
 * In a script, a consumer that the user has ended waits for further records. That moves the clock, and may let it
 * commit or a timer expire. So a shorter wait is tried if a longer one gives another cluster.
 */
export const consumerTimeoutsMs: readonly number[] = [5000, 1000, 100];

/** A script has one clock from its beginning. */
const changesClockMode = /^kafka-lab clock (?:live|manual|script)\b/;

/**
 * Puts the commands of a link one after the other, also those that ran at the same time.
 * @param endTimes the cluster time after each step of the link
 */
export function scriptStepsOf(
  link: ClusterLink,
  endTimes: readonly number[],
  consumerTimeoutMs: number,
): readonly ScriptStep[] {
  const steps: ScriptStep[] = [];
  let pauseMs = 0;
  const pauseBefore = (at: number, startMs = 0) => Math.max(0, startMs - (endTimes[at - 1] ?? link.plan.startMs));
  for (const [at, { times }] of link.steps.entries()) {
    const typedMs = times?.[0]?.[1];
    pauseMs += pauseBefore(at, typedMs);
    const command = commandAt(link.steps, at, consumerTimeoutMs);
    if (command === undefined) continue;
    steps.push({ pauseMs, startMs: typedMs === undefined ? 0 : typedMs - link.plan.startMs, command });
    pauseMs = 0;
  }
  pauseMs += pauseBefore(link.steps.length, link.endMs);
  return [...steps, { pauseMs, startMs: link.endMs - link.plan.startMs, command: undefined }];
}

/** Undefined if no command of the script begins at this step of the link. */
function commandAt(steps: readonly LinkStep[], at: number, consumerTimeoutMs: number): string | undefined {
  const commandOf = (index: number) => (steps[index] ? (steps[index].of ?? index) : undefined);
  const id = commandOf(at)!;
  // The polls of a consumer in another terminal do not cut a command into pieces.
  const isPoll = (index: number) =>
    commandOf(index) !== id && steps[steps[index]?.of ?? -1]?.words?.[0] === 'kafka-console-consumer';
  let before = at - 1;
  while (isPoll(before)) before--;
  if (commandOf(before) === id) return undefined;
  const first = steps[id]!;
  const words = first.words!;
  const all = steps.filter((_, index) => commandOf(index) === id);
  let end = at;
  while (commandOf(end) === id || isPoll(end)) end++;
  const together = steps.slice(at, end).filter((_, offset) => commandOf(at + offset) === id);
  if (words[0] === 'kafka-console-producer') {
    // The records that were typed after another command need a producer of their own.
    const hasRecords = together.some(({ input }) => input !== undefined);
    return at === id || hasRecords ? withInput(lineOf(first, words, all), inputOf(together)) : undefined;
  }
  if (words[0] === 'kafka-console-consumer') {
    const has = (option: string) => optionValue(readKafkaCall(words), option) !== undefined;
    // A group's consumer runs again to read what has arrived while it was running.
    if (at !== id && !(has('group') && together.includes(all.at(-1)!))) return undefined;
    const endsByItself = has('timeout-ms') || (has('max-messages') && all.length === 1);
    return lineOf(first, endsByItself ? words : [...words, '--timeout-ms', `${consumerTimeoutMs}`], all);
  }
  if (at !== id || changesClockMode.test(words.join(' '))) return undefined;
  const line = lineOf(first, words, all);
  return all.some((step) => step.input !== undefined || step.end) ? withInput(line, inputOf(all)) : line;
}

function inputOf(steps: readonly LinkStep[]): Uint8Array {
  return concatBytes(steps.map(({ input = '' }) => bytesOfContent(input)));
}

/** A file that the command has read becomes `<(...)`, so the script replaces no file of the user. */
function lineOf({ from }: LinkStep, words: readonly string[], steps: readonly LinkStep[]): string {
  const files = new Map(steps.flatMap((step) => Object.entries(step.files ?? {})));
  const written = words.map((word) => {
    const option = files.has(word) ? '' : (/^--[^=]+=/.exec(word)?.[0] ?? '');
    const content = files.get(word.slice(option.length));
    if (content === undefined) return shellText([word]);
    return `${option && `${shellText([option.slice(0, -1)])} `}<(${printingCommand(bytesOfContent(content))})`;
  });
  return [...(from ? [`KAFKA_LAB_FROM=${shellText([from])}`] : []), ...written].join(' ');
}
