import type { Message } from '../../../../base/text/phrase';
import { type CallReader, optionValue, type TypedCall } from '../../../../base/typedCall';
import { interruptedExitCode, notFoundExitCode } from '../../../../host/process/exitCodes';
import { onlyCommandOf } from '../../../../host/shell/syntax';
import { Addresses } from '../../../../sim/model/addresses';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { needsProcess } from '../../api/arguments';
import { type CommandLine, wordsOfCommand } from '../scriptLines';
import type { LessonFile } from './lessonFile';
import { isConsumer, type TypedCallRun, wasInterrupted } from './typedCalls';

/** These commands of kafka-lab leave the recording's cluster. */
const leavingCommands = ['lab', 'learn', 'practice', 'drill', 'exam', 'tour', 'open', 'shell', 'destroy'];

/** Why a call must not run in a recording. The trainer learns it at once, and not after the whole lesson. */
export function refusalOf(call: TypedCall | undefined, script: LessonFile): Message | undefined {
  if (call?.tool !== 'kafka-lab' || optionValue(call, 'help') !== undefined) return undefined;
  const [verb = ''] = call.verbs;
  if (leavingCommands.includes(verb)) return ['A recording stays on its own cluster. To end it, type exit'];
  if (call.action === 'kafka-lab clock live' || (verb === 'init' && optionValue(call, 'clock') === 'live'))
    return ['A lab has the simulated clock, so a recording has it too'];
  if (verb !== 'init') return undefined;
  if (script.hasUsedCluster) return ['Only the first command of a recording can create its cluster'];
  const source = ['from', 'like', 'compose'].find((name) => optionValue(call, name) !== undefined);
  return source === undefined ? undefined : ['A lab cannot begin with the cluster of {0}', `--${source}`];
}

const screenPrograms = ['clear', 'cls', 'reset', 'history', 'man', 'less', 'more'];
const sharingCommands = ['export', 'share', 'completion'];

/** Help, and the commands that serve only the trainer's screen or files. */
export function isOnlyForTrainer(line: CommandLine, runs: readonly TypedCallRun[], readCall: CallReader): boolean {
  const [program = '', ...words] = wordsOfCommand(onlyCommandOf(line.statements));
  if (screenPrograms.includes(program)) return true;
  // A job may not have begun yet.
  const calls = runs.length > 0 ? runs : [{ name: program, argv: words.map((word) => word ?? '') }];
  return calls.every(({ name, argv }) => {
    const call = readCall([name, ...argv]);
    if (optionValue(call, 'help') !== undefined) return true;
    if (call?.tool !== 'kafka-lab' || call.verbs[0] === 'shell') return false;
    return argv.length === 0 || needsProcess({ name, argv }) || sharingCommands.includes(call.verbs[0] ?? '');
  });
}

/** A command that has run. */
interface Ending {
  readonly exitCode: number;
  readonly runs: readonly TypedCallRun[];
  readonly hasChangedCluster: boolean;
}

/** A tool of Kafka that could run has shown the cluster's answer, also if that is a refusal. */
export function isMistake({ exitCode, runs, hasChangedCluster }: Ending): boolean {
  if (exitCode === notFoundExitCode || runs.some(({ isMistyped }) => isMistyped)) return true;
  const ended = runs.filter((run) => run.exitCode !== undefined);
  if (ended.some(({ input }) => input?.length === 0)) return true;
  const interrupted = ended.filter(wasInterrupted);
  // Ctrl-C is the usual end of a consumer, and of a tool with a prompt.
  if (exitCode === interruptedExitCode || interrupted.length > 0)
    return !interrupted.some(({ name, input }) => isConsumer(name) || input);
  const isOwnFailure = (run: TypedCallRun) => run.name === 'kafka-lab' && run.exitCode !== 0;
  return exitCode !== 0 && !hasChangedCluster && runs.every(isOwnFailure);
}

/** Whether a node has this address, also if it does not run. */
export function leadsToNode(view: StoredCluster, server: string): boolean {
  const [, host = '', port] = /([^/]*):(\d+)$/.exec(server.trim()) ?? [];
  const assumesAllRun = true;
  return typeof new Addresses(view).route('here', { host, port: Number(port) }, assumesAllRun).end === 'object';
}
