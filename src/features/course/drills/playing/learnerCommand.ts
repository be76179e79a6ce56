import { toText } from '../../../../base/bytes';
import { exitedWith } from '../../../../base/text/commandResult';
import type { Message } from '../../../../base/text/phrase';
import { fixedCommand } from '../../../../base/text/phrase';
import { type CallReader, optionValue } from '../../../../base/typedCall';
import { readFileFromDisk } from '../../../../host/files/wholeText';
import { currentHost } from '../../../../host/host';
import { InputInterrupted, type Streams, wholeInputReader } from '../../../../host/terminal/streams';
import type { CliContext } from '../../../common/command/context';
import { localized, userLanguage } from '../../../common/command/language';
import { HeldOutput } from './heldOutput';
import { isScheduled, kindOf } from './moves';
import { waitOf } from './play';
import { RunningDrill } from './runningDrill';
import { runShortForm } from './shortForms';

/**
 * Runs a command that the learner has typed during a drill, and records it.
 * @returns its exit code; undefined if the command must run as usual
 */
export async function runInDrill(
  context: CliContext,
  words: readonly string[],
  streams: Streams,
): Promise<number | undefined> {
  const { readCall } = context;
  const kind = kindOf(words, readCall);
  if (kind === 'free' || kind === 'request') return undefined;
  // `explain` hides the drill's cluster by itself. In an exam, it could give away the answer to a later question.
  if (kind === 'closed' && words[1] === 'explain' && RunningDrill.load(context).record.exam === undefined)
    return undefined;
  const isHandIn = kind === 'closed' && words[1] === 'lab' && words[2] === 'hand-in';
  const isInExam = isHandIn && RunningDrill.load(context).record.exam !== undefined;
  // An exam's hand-in has the commands of its running drill.
  if (isInExam && optionValue(readCall(words), 'all') !== undefined) return undefined;
  const refusal = isHandIn ? handInRefusal(isInExam) : refusalOf(words, readCall);
  if (refusal) {
    context.err(localized(context, refusal));
    return 1;
  }
  const makeMove = (move: readonly string[]) => attempt(context, move, streams, new Uint8Array()) as Promise<number>;
  const exitCode = (await runShortForm(context, words, makeMove)) ?? (await attempt(context, words, streams));
  if (exitCode !== 'needs input') return exitCode;
  if (streams.isTerminal(0)) context.err(localized(context, howToEndInput()));
  context.flush();
  await streams.waitForInput?.('readInput');
  return (await attempt(context, words, streams, streams.readInput())) as number;
}

/**
 * Makes the move, unless the command asks for input that has not been read yet. The command is then taken back, because
 * it must not keep the drill while it waits: in a pipeline, the command that writes the input is a move too.
 */
async function attempt(
  context: CliContext,
  words: readonly string[],
  streams: Streams,
  input?: Uint8Array,
): Promise<number | 'needs input'> {
  const held = new HeldOutput(streams.output);
  let hasAskedForInput = false;
  const waitForInput = async () => {
    // The first attempt shows what the command prints before it reads, such as a question.
    if (!hasAskedForInput && input) held.discard();
    else if (!hasAskedForInput) held.release();
    hasAskedForInput = true;
    if (!input) throw new InputInterrupted();
  };
  const readInput = () => (hasAskedForInput && input) || new Uint8Array();
  const ownStreams: Streams = {
    ...streams,
    output: held.output,
    waitForInput,
    readInput,
    takeInput: wholeInputReader(readInput),
    isTerminal: (stream) => stream !== 0 && streams.isTerminal(stream),
    language: userLanguage(context),
  };
  const files: Record<string, string> = {};
  const readFile = (path: string) => {
    const bytes = readFileFromDisk(path);
    files[path] = toText(bytes, 'base64');
    return bytes;
  };
  const from = context.invocation.environment.KAFKA_LAB_FROM;
  const { timeLimit } = context.invocation;
  let result = exitedWith(words, 0);
  const isMade = await RunningDrill.makeMove(context, async ({ play }) => {
    const { position } = play;
    if (kindOf(words, play.readCall) !== 'wait') result = await play.run(words, ownStreams, readFile, from, timeLimit);
    if (hasAskedForInput && !input) return undefined;
    return {
      words,
      ...(readInput().length > 0 && { input: toText(readInput(), 'base64') }),
      ...(Object.keys(files).length > 0 && { files }),
      ...(from && { from }),
      ...(timeLimit && { deadline: timeLimit.deadline }),
      wasRefused: result.exitCode !== 0 && play.position === position,
    };
  });
  if (!isMade) return 'needs input';
  held.release();
  return context.streams.notes.adopt(result);
}

function howToEndInput(): Message {
  return currentHost().terminal.endsInputWithCtrlZ
    ? ['Type all lines, then press Ctrl-Z and Enter.']
    : ['Type all lines, then press Ctrl-D.'];
}

function handInRefusal(isInExam: boolean): Message {
  return isInExam
    ? ['This drill belongs to an exam. Hand in the whole exam: {0}', fixedCommand`kafka-lab exam hand-in`]
    : ['A running drill cannot be handed in. Finish it first: {0}', fixedCommand`kafka-lab drill finish`];
}

function refusalOf(words: readonly string[], readCall: CallReader): Message | undefined {
  const kind = kindOf(words, readCall);
  if (kind === 'wait' && waitOf(words, readCall) === undefined)
    return ['Write a duration of at most 30 days, such as: {0}', fixedCommand`kafka-lab clock advance 2m`];
  if (kind !== 'closed') return undefined;
  const hasSubcommands = ['fault', 'clock', 'broker', 'controller'].includes(words[1]!);
  const command = isScheduled(words, readCall) ? '--after' : words.slice(0, hasSubcommands ? 3 : 2).join(' ');
  return ['{0} is not open during a drill. See what is open: {1}', command, fixedCommand`kafka-lab drill`];
}
