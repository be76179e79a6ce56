import { array, is, object, optional, string } from 'valibot';
import { toBytes, toText } from '../../../../base/bytes';
import type { Deadline } from '../../../../base/deadline';
import { deadlineSchema, withValues } from '../../../../base/schemas';
import { shellText } from '../../../../base/text/shell';
import { toolNames } from '../../../../kafka/tools/registry';
import { parseDirectCall } from '../../labs/running/directCall';

/** A command of the learner, with what it has used of its input and files. A replay needs nothing else. */
export interface Move {
  /** The command line, such as ["kafka-lab", "broker", "start", "2"]. */
  readonly words: readonly string[];
  /** Standard input, in Base64. */
  readonly input?: string;
  /** The content of the files that the command has read, in Base64, by the path as it was typed. */
  readonly files?: Readonly<Record<string, string>>;
  /** The value of KAFKA_LAB_FROM. */
  readonly from?: string;
  readonly deadline?: Deadline;
  /** The command failed, and left the cluster exactly as it was. It costs time, and a replay does not run it. */
  readonly wasRefused?: boolean;
  /** Only 1.4.0 wrote this: a list of servers has an empty entry, and the tool got it as typed. */
  readonly keepsEmptyServers?: boolean;
  /** Only 1.4.0 wrote this: the command did not have the effect of 1.2.0. */
  readonly hadNewEffect?: boolean;
}

/**
 * What a command is during a drill.
 * - `free`: it tells nothing about the cluster, costs no time and is not recorded.
 * - `look`: it only reads. It costs time, and a replay does not run it.
 * - `run`: it may change the cluster, so a replay runs it.
 * - `wait`: it moves the clock.
 * - `request`: a subcommand of `kafka-lab drill` that counts for the score.
 */
export type MoveKind = 'free' | 'look' | 'run' | 'wait' | 'request' | 'closed';

/** The open commands of kafka-lab. Everything else is closed, also a command that is added later. */
const openCommands: ReadonlyMap<string, MoveKind> = new Map([
  ...withKind('free', 'drill', 'exam', 'shell', 'env', 'completion', 'complete', '--version'),
  ...withKind('free', 'learn', 'share', 'open'),
  ...withKind('look', 'log', 'metrics', 'clock show', 'broker list', 'broker config'),
  ...withKind('look', 'controller list', 'controller config'),
  ...withKind('run', 'broker start', 'broker stop', 'broker kill', 'broker add', 'broker remove'),
  ...withKind('run', 'controller start', 'controller stop', 'controller kill', 'controller add'),
  ...withKind('wait', 'clock advance'),
  ...withKind('request', 'drill repair', 'drill diagnose', 'drill app'),
]);

function withKind(kind: MoveKind, ...commands: readonly string[]): readonly (readonly [string, MoveKind])[] {
  return commands.map((command) => [command, kind]);
}

/** What a command line is during a drill. */
export function kindOf([name = '', ...argv]: readonly string[]): MoveKind {
  // The scripts that start and stop servers have no --help, so they would act.
  if (asksForHelp(argv) && !name.includes('-server-')) return 'free';
  if (toolNames.includes(name)) return 'run';
  if (name !== 'kafka-lab' || isScheduled(argv)) return 'closed';
  if (argv.length === 0 || (argv[0] === 'help' && argv.every((word) => !word.startsWith('-')))) return 'free';
  return openCommands.get(argv.slice(0, 2).join(' ')) ?? openCommands.get(argv[0]!) ?? 'closed';
}

/** A drill judges each move by its immediate effect. With `--after`, the harm could come after the score. */
export function isScheduled(argv: readonly string[]): boolean {
  return ['broker', 'controller'].includes(argv[0] ?? '') && argv.some((word) => /^--after(?:=|$)/.test(word));
}

/** Whether a tool's command only asks for a list or a description, or was refused. Then it cannot lose records. */
export function isHarmless({ words, wasRefused }: Move): boolean {
  if (wasRefused) return true;
  // These tools refuse a second action beside the listing.
  const hasOneAction = ['kafka-topics', 'kafka-configs', 'kafka-consumer-groups', 'kafka-log-dirs'].includes(words[0]!);
  // Directly after another option, the word could be that option's value.
  return (
    hasOneAction && words.some((word, at) => /^--(?:describe|list)$/.test(word) && !words[at - 1]!.startsWith('-'))
  );
}

/** Whether the command asks for the preferred leaders. */
export function isPreferredElection({ words }: Move): boolean {
  return /^kafka-preferred-replica-election|^kafka-leader-election.* --election-type[ =]preferred/i.test(
    words.join(' '),
  );
}

/** The words that name an open command, without its arguments. */
export function commandOf(words: readonly string[]): readonly string[] {
  if (words[0] !== 'kafka-lab') return words.slice(0, 1);
  return words.slice(0, openCommands.has(words.slice(1, 3).join(' ')) ? 3 : 2);
}

/** After another option, "--help" could be that option's value. */
function asksForHelp(argv: readonly string[]): boolean {
  return ['--help', '-h'].includes(argv.at(-1) ?? '') && argv.slice(0, -1).every((word) => !word.startsWith('-'));
}

export function isMoveList(value: unknown): value is readonly Move[] {
  const text = optional(string());
  const move = object({
    words: array(string()),
    input: text,
    from: text,
    files: optional(withValues(string())),
    deadline: optional(deadlineSchema),
  });
  return is(array(move), value);
}

/** The moves of commands as a drill's file writes them. `echo ... > FILE` is no move: later moves get the file. */
export function movesOf(commands: readonly string[]): readonly Move[] {
  const files: Record<string, string> = {};
  return commands.flatMap((command): Move[] => {
    const call = parseDirectCall(command);
    if (!call) return [{ words: [command] }];
    if ('file' in call) {
      files[call.file] = toText(toBytes(call.text), 'base64');
      return [];
    }
    return [{ words: [call.name, ...call.argv], input: toText(toBytes(call.input), 'base64'), files: { ...files } }];
  });
}

/** The command line as a user would type it. */
export function moveText({ words }: Move): string {
  return shellText(words);
}
