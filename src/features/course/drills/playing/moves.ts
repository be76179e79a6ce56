import { array, is, object, optional, string } from 'valibot';
import { toBytes, toText } from '../../../../base/bytes';
import type { Deadline } from '../../../../base/deadline';
import { releaseHad } from '../../../../base/oldEffects';
import { deadlineSchema, withValues } from '../../../../base/schemas';
import { shellText } from '../../../../base/text/shell';
import { type CallReader, optionValue } from '../../../../base/typedCall';
import { toolNames } from '../../../../kafka/tools/registry';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import { plainCallsOf } from '../../../common/command/arguments/restartCall';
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
export const openCommands: ReadonlyMap<string, MoveKind> = new Map([
  ...withKind('free', 'drill', 'exam', 'shell', 'env', 'completion', 'complete'),
  ...withKind('free', 'learn', 'share', 'open'),
  ...withKind('look', 'log', 'metrics', 'clock show', 'broker list', 'broker config'),
  ...withKind('look', 'controller list', 'controller config'),
  ...withKind('run', 'broker start', 'broker stop', 'broker restart', 'broker kill', 'broker add', 'broker remove'),
  ...withKind('run', 'controller start', 'controller stop', 'controller kill', 'controller add'),
  ...withKind('wait', 'clock advance'),
  ...withKind('request', 'drill repair', 'drill diagnose', 'drill app'),
]);

function withKind(kind: MoveKind, ...commands: readonly string[]): readonly (readonly [string, MoveKind])[] {
  return commands.map((command) => [command, kind]);
}

/** What a command line is during a drill. */
export function kindOf(words: readonly string[], readCall: CallReader): MoveKind {
  const [name = '', ...argv] = words;
  // The scripts that start and stop servers have no --help, so they would act.
  if (asksOnlyForHelp(argv) && !name.includes('-server-')) return 'free';
  if (toolNames.includes(name)) return 'run';
  if (name !== 'kafka-lab' || isScheduled(words, readCall)) return 'closed';
  if (argv.length === 0 || argv[0] === '--version') return 'free';
  if (argv[0] === 'help') return argv.some((word) => word.startsWith('-')) ? 'closed' : 'free';
  const { verbs } = readCall(words)!;
  return openCommands.get(verbs.join(' ')) ?? openCommands.get(verbs[0] ?? '') ?? 'closed';
}

/** Other calls that print the help cost time. Hand-ins contain them, and their replay must take the same time. */
function asksOnlyForHelp(argv: readonly string[]): boolean {
  return ['--help', '-h'].includes(argv.at(-1) ?? '') && argv.slice(0, -1).every((word) => !word.startsWith('-'));
}

/** A drill judges each move by its immediate effect. With `--after`, the harm could come after the score. */
export function isScheduled(words: readonly string[], readCall: CallReader): boolean {
  const call = readCall(words);
  return ['broker', 'controller'].includes(call?.verbs[0] ?? '') && optionValue(call!, 'after') !== undefined;
}

/** Whether a tool's command only reads, or was refused. Then it cannot lose records. */
export function isHarmless({ words, wasRefused }: Move): boolean {
  if (wasRefused) return true;
  const call = readKafkaCall(words);
  if (!call || call.changes) return false;
  // A client without an action, such as a consumer, can create a topic.
  return call.action !== call.tool;
}

/** Whether the command asks for the preferred leaders. @param release the one whose rules score the move */
export function isPreferredElection({ words }: Move, release: string): boolean {
  const hasOldWords = /^kafka-leader-election.* --election-type[ =]preferred/i.test(words.join(' '));
  if (hasOldWords && releaseHad(release, 'strayWordsMakeElectionPreferred')) return true;
  const call = readKafkaCall(words);
  if (call?.tool === 'kafka-leader-election') return optionValue(call, 'election-type') === 'preferred';
  return call?.tool === 'kafka-preferred-replica-election';
}

/** The words that name an open command, without its arguments. */
export function commandOf(words: readonly string[], readCall: CallReader): readonly string[] {
  if (words[0] !== 'kafka-lab') return words.slice(0, 1);
  return ['kafka-lab', ...readCall(words)!.verbs];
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
export function movesOf(commands: readonly string[], readCall: CallReader): readonly Move[] {
  const files: Record<string, string> = {};
  return commands.flatMap((command): Move[] => {
    const call = parseDirectCall(command);
    if (!call) return [{ words: [command] }];
    if ('file' in call) {
      files[call.file] = toText(toBytes(call.text), 'base64');
      return [];
    }
    const input = toText(toBytes(call.input), 'base64');
    return plainCallsOf([call.name, ...call.argv], readCall).map((words) => ({ words, input, files: { ...files } }));
  });
}

/** The command line as a user would type it. */
export function moveText({ words }: Move): string {
  return shellText(words);
}
