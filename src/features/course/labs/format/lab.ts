import type { ProfileId } from '../../../../base/profiles/profile';
import type { Message } from '../../../../base/text/phrase';
import type { Check, ValueQuery as CheckQuery } from '../../../common/checks/check';
import type { LabSubject } from '../attempt/labSubject';

/** The front matter of a lab's file. */
export interface FrontMatter {
  readonly id: string;
  readonly title: string;
  /** The estimated time that a learner needs. */
  readonly minutes: number;
  /** Profiles in which the lab works. The first one is the default. */
  readonly profiles: readonly ProfileId[];
  readonly brokers: number;
  /** Number of separate controllers; undefined for the profile's default. */
  readonly controllers: number | undefined;
  /** KRaft: every broker is a controller as well. */
  readonly combined: boolean;
  /** Whether a failed check says why it fails. False if the learner must find the cause. */
  readonly reasons: boolean;
  /** The learner has only what an operator has: Kafka's scripts, and a folder with the brokers' files and logs. */
  readonly operator: boolean;
  /**
   * A step stays open after lasting harm that none of its solutions does. More partitions, each weaker setting that
   * can cost records, and a topic that refuses writes count too.
   */
  readonly harmless: boolean;
  readonly seed: number;
  /** Both words select the simulated clock. */
  readonly clock: 'manual' | 'script';
  /** Lines of every broker's server.properties. */
  readonly config: Readonly<Record<string, string>>;
  /** Commands that prepare the cluster before the first step, one list for each variant of the lab; at least one. */
  readonly variants: readonly (readonly string[])[];
  /** Id of the lab that comes before this one in the list. If undefined, the file name decides the position. */
  readonly follows: string | undefined;
  /** Ids of labs that teach technical terms which this lab may use. */
  readonly requires: readonly string[];
  /** Terms and tools that the lab teaches, each as a list of its spellings. In the file, "/" separates spellings. */
  readonly teaches: readonly (readonly string[])[];
  readonly subject: LabSubject | undefined;
}

/** A command, and its output. */
export interface ConsoleEntry {
  /** The command, without the prompts `$` and `>`. */
  readonly command: string;
  /** The command's lines in the file, if they go on without `>`. */
  readonly written?: string;
  /** The expected output, as it is written in the lab's file. It includes the line ends. */
  readonly expectedOutput: string;
}

/** A fenced block of commands and their output, with its position in the file. */
export interface ConsoleBlock {
  /**
   * The profiles and variants (`variant-2`) to which the block applies. A block without labels applies if no other
   * block of its group does.
   */
  readonly labels: readonly string[];
  readonly entries: readonly ConsoleEntry[];
  /** `start` and `end` are the indexes of the block's content in the file's text, without the fences. */
  readonly start: number;
  readonly end: number;
  /** Line of its opening fence, from 1. */
  readonly line: number;
}

/** Blocks that directly follow each other. They are alternatives: `blockFor` selects one of them. */
export interface ConsoleGroup {
  readonly kind: 'console';
  readonly blocks: readonly ConsoleBlock[];
  /** The learner writes these commands, and sees them only after asking for help. */
  readonly isHidden: boolean;
}

export interface Prose {
  readonly kind: 'prose';
  readonly markdown: string;
}

/** A question that the learner must answer before reading on. */
export interface Question {
  readonly kind: 'question';
  readonly markdown: string;
  /** The possible answers. Empty if the question asks for a value. */
  readonly choices: readonly { readonly text: string; readonly isRight: boolean }[];
  /** For a question without choices: the query that reads the right answer from the cluster after the step. */
  readonly query: CheckQuery | undefined;
}

/** A part of a lab's text. */
export type Part = Prose | ConsoleGroup | Question;

export interface Hint {
  /** The hint is shown only while this check passes. */
  readonly condition: Check | undefined;
  readonly parts: readonly Part[];
  /** Commands of a mistake that makes the condition true. `verifyLab` runs them from the step's beginning. */
  readonly triggerCommands: readonly string[];
}

/** A sentence of a task, and the checks that test it. */
export interface Goal {
  readonly markdown: string;
  readonly checks: readonly Check[];
}

export interface Step {
  /** From 1. */
  readonly number: number;
  readonly title: string;
  readonly line: number;
  readonly parts: readonly Part[];
  readonly checks: readonly Check[];
  /** If there are any, each of `checks` belongs to one of them. */
  readonly goals: readonly Goal[];
  readonly hints: readonly Hint[];
  /** The section "Solution". Undefined if there is none: then the console blocks in `parts` are the solution. */
  readonly solution: readonly Part[] | undefined;
  /** The commands of other right ways, if the step leaves a real choice. Their harm is allowed too. */
  readonly otherSolutions: readonly (readonly string[])[];
  /** Commands that run when the step begins. */
  readonly setup: readonly string[];
  /** What to watch in the picture, as Markdown. Only the page shows it, also while a question is open. */
  readonly watch: string | undefined;
  readonly shownWhenDone: readonly Part[];
}

/** A lab, as its file describes it. */
export interface Lab {
  readonly frontMatter: FrontMatter;
  readonly intro: readonly Part[];
  readonly steps: readonly Step[];
  /** The text after the last step. */
  readonly closing: readonly Part[];
}

/** An error in a lab's file. */
export interface Problem {
  /** From 1. */
  readonly line: number;
  readonly message: Message;
}

export function consoleGroupsOf(parts: readonly Part[]): readonly ConsoleGroup[] {
  return parts.filter((part): part is ConsoleGroup => part.kind === 'console');
}

export function questionsOf({ parts }: Pick<Step, 'parts'>): readonly Question[] {
  return parts.filter((part): part is Question => part.kind === 'question');
}

/** The text that the learner may read while this question is open. It ends with the question. */
export function partsUpTo({ parts }: Step, question: Question | undefined): readonly Part[] {
  return question ? parts.slice(0, parts.indexOf(question) + 1) : parts;
}

/** The index after the last console block. Undefined if there is none, or if a question follows it. */
export function endOfCommands(parts: readonly Part[]): number | undefined {
  const index = parts.findLastIndex(({ kind }) => kind !== 'prose');
  return parts[index]?.kind === 'console' ? index + 1 : undefined;
}

/** @param failedChecks the texts of the checks that fail */
export function isReached({ checks }: Goal, failedChecks: readonly string[]): boolean {
  return !checks.some(({ text }) => failedChecks.includes(text));
}

/** The profile and the variant in which a lab runs. */
export interface Scenario {
  /** Empty if `runFile` runs the console blocks of a Markdown file that is not a lab. Such a file has no profile. */
  readonly profile: string;
  /** From 0. */
  readonly variant: number;
}

export function scenariosOf({ frontMatter }: Lab): readonly (Scenario & { readonly profile: ProfileId })[] {
  return frontMatter.profiles.flatMap((profile) => frontMatter.variants.map((_, variant) => ({ profile, variant })));
}

const variantLabel = /^variant-(\d+)$/;

/** The number of the variant in a label, from 1. Undefined if the label names a profile. */
export function variantOf(label: string): number | undefined {
  const match = variantLabel.exec(label);
  return match ? Number(match[1]) : undefined;
}

/** The block of a group that is used in a scenario. If several match, it is the most specific one. */
export function blockFor(group: ConsoleGroup, { profile, variant }: Scenario): ConsoleBlock | undefined {
  const matchingBlocks = group.blocks.filter(({ labels }) => {
    const variants = labels.flatMap((label) => variantOf(label) ?? []);
    const profiles = labels.filter((label) => variantOf(label) === undefined);
    return (
      (variants.length === 0 || variants.includes(variant + 1)) && (profiles.length === 0 || profiles.includes(profile))
    );
  });
  // The kinds of labels that a block has: 0 without labels, 1 for only profiles or only variants, 2 for both.
  const specificity = ({ labels }: ConsoleBlock) => new Set(labels.map((label) => variantOf(label) === undefined)).size;
  return matchingBlocks.sort((one, other) => specificity(other) - specificity(one))[0];
}

/** The blocks of these parts that are used in a scenario, in their order. */
export function blocksIn(parts: readonly Part[], scenario: Scenario): readonly ConsoleBlock[] {
  return consoleGroupsOf(parts).flatMap((group) => blockFor(group, scenario) ?? []);
}

/** All commands of a lab that may run: its set-up commands, all console blocks, and the `triggerCommands` of hints. */
export function commandsOf(lab: Lab): readonly string[] {
  const inParts = (parts: readonly Part[]) =>
    consoleGroupsOf(parts).flatMap(({ blocks }) =>
      blocks.flatMap(({ entries }) => entries.map(({ command }) => command)),
    );
  return [
    ...lab.frontMatter.variants.flat(),
    ...inParts(lab.intro),
    ...lab.steps.flatMap((step) => [
      ...step.setup,
      ...inParts(step.parts),
      ...inParts(step.solution ?? []),
      ...step.otherSolutions.flat(),
      ...step.hints.flatMap((hint) => [...inParts(hint.parts), ...hint.triggerCommands]),
      ...inParts(step.shownWhenDone),
    ]),
    ...inParts(lab.closing),
  ];
}
