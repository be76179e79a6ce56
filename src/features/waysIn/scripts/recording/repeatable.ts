import { concatBytes } from '../../../../base/bytes';
import { commandNameIn } from '../../../../base/text/commandNames';
import { optionValue } from '../../../../base/typedCall';
import { unlessFailed } from '../../../../base/unlessFailed';
import { fileSystem } from '../../../../host/host';
import { absolutePath } from '../../../../host/process/commandState';
import { isSignalExitCode } from '../../../../host/process/exitCodes';
import { type CommandNode, onlyCommandOf } from '../../../../host/shell/syntax';
import { readKafkaCall } from '../../../common/command/arguments/kafkaCall';
import { type CommandLine, nodesIn, wordsOfCommand, writtenFiles } from '../scriptLines';
import { printingCommand, withInput, writingCommands } from '../shellLines';
import { isConsumer, type TypedCallRun, wasInterrupted } from './typedCalls';

// A learner's command must end by itself, and has no keyboard.

/** It is short, because it moves the clock, and a lesson may show what lasts only seconds. */
const consumerWaitMs = 1000;

/**
 * The command with the lines that were typed into its tools, and with a timeout for a consumer that was ended.
 * @param tookMs the cluster time that the command has needed
 */
export function repeatableText(line: CommandLine, runs: readonly TypedCallRun[], tookMs: number): string {
  const commands = nodesIn(line.statements).filter((node): node is CommandNode => wordsOfCommand(node).length > 0);
  const timeoutMs = Math.ceil(tookMs / 1000) * 1000 + consumerWaitMs;
  let [done, rest] = ['', line.text];
  for (const run of runs) {
    const at = commands.findIndex((each) => commandNameIn(wordsOfCommand(each)[0] ?? '') === run.name);
    const [command] = at < 0 ? [] : commands.splice(at, 1);
    const start = command ? rest.indexOf(command.source) : -1;
    if (!command || start < 0) continue;
    let text = command.source;
    if (run.input) {
      const input = concatBytes(run.input);
      const isAlone = onlyCommandOf(line.statements) === command;
      text = isAlone ? withInput(text, input) : `${printingCommand(input)} | ${text}`;
    } else if (isConsumer(run.name) && wasInterrupted(run) && !hasTimeout(run)) text += ` --timeout-ms ${timeoutMs}`;
    done += rest.slice(0, start) + text;
    rest = rest.slice(start + command.source.length);
  }
  return done + rest;
}

function hasTimeout({ name, argv }: TypedCallRun): boolean {
  return optionValue(readKafkaCall([name, ...argv]), 'timeout-ms') !== undefined;
}

const editors = ['vi', 'vim', 'nvim', 'nano', 'pico', 'emacs', 'notepad'];

/** For an editor, and for `cat > FILE` with the keyboard: the commands that write the files as they are now. */
export function commandsForEditedFiles({ statements }: CommandLine): readonly string[] | undefined {
  const command = onlyCommandOf(statements);
  const [name = '', ...words] = wordsOfCommand(command);
  const isTypedIntoCat =
    name === 'cat' && words.length === 0 && command!.redirections.every(({ operator }) => operator.startsWith('>'));
  if (!isTypedIntoCat && !editors.includes(name)) return undefined;
  return (isTypedIntoCat ? writtenFiles(statements) : words).flatMap((file = '') => {
    const bytes = unlessFailed(() => fileSystem().read(absolutePath(file)));
    return bytes ? writingCommands(file, bytes) : [];
  });
}

/**
 * A script fails as a test if a command fails without being expected to. A `!` requires the failure, so it does not
 * fit a command that a signal has ended.
 */
export function withExpectedFailure(text: string, { statements }: CommandLine, exitCode: number): string {
  const [pipeline, ...later] = statements[0]!.pipelines;
  const isAlone = statements.length === 1 && later.length === 0 && !pipeline!.isNegated;
  return isAlone && !isSignalExitCode(exitCode) ? `! ${text}` : `${text}\ntrue`;
}
