import { concatBytes } from '../../../base/bytes';
import { shellText } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import { fileSystem } from '../../../host/host';
import type { ToolCall, ToolResult } from '../../../host/interfaces/shell';
import { basename, join } from '../../../host/paths';
import { onlyCommandOf } from '../../../host/shell/syntax';
import type { Streams } from '../../../host/terminal/streams';
import { parseDuration } from '../../../sim/model/time';
import { isOurProgram } from '../../common/command/arguments/kafkaCall';
import { Sandbox, type SandboxHost, withShell } from '../../course/labs/running/sandbox';
import {
  assignedNames,
  type CommandLine,
  isDefinition,
  nodesIn,
  type ScriptLine,
  scriptLinesOf,
  wordsOfCommand,
} from './scriptLines';
import { advanceCommand, withInput, writingCommands } from './shellLines';

// The learner's shell gets no function and no variable of a lab's set-up: a stranger's lab could redefine `ls`. So
// a script's functions and the variables of its helper files exist only here, and the lab shows the calls they make.

/** A call of one of our tools, with everything that it has read. */
interface SeenCall {
  readonly words: readonly string[];
  readonly from: string;
  readonly input: Uint8Array;
  /** By the name in `words`. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  readonly exitCode: number;
}

/** Whether `withPlainCommands` has anything to replace. */
export function hasIndirectCommands(lines: readonly ScriptLine[]): boolean {
  return lines.some((line) => line.kind === 'command' && (isSetUp(line) || readsInlineFile(line)));
}

const functionNameOf = ({ statements }: CommandLine): string | undefined => {
  const command = onlyCommandOf(statements);
  return command?.type === 'Function' ? command.name : undefined;
};

const isSetUp = (line: CommandLine): boolean => line.isOfHelper || functionNameOf(line) !== undefined;

/** An exported script passes a file as `<(...)`. A learner reads a command better if the file has a name. */
function readsInlineFile({ statements }: CommandLine): boolean {
  const command = onlyCommandOf(statements);
  const hasSubstitution = nodesIn(command).some((node) => 'type' in node && node.type === 'ProcessSubstitution');
  return hasSubstitution && isOurProgram(wordsOfCommand(command)[0] ?? '');
}

const usedNames = ({ statements }: CommandLine): readonly string[] =>
  nodesIn(statements).flatMap((node) =>
    'type' in node && node.type === 'Parameter' && /^[A-Za-z_]/.test(node.name) ? [node.name] : [],
  );

/**
 * Runs a script, and replaces each command that needs its set-up by the calls of our tools that it has made.
 * @param prepare gives the sandbox its cluster, and the files beside the script
 */
export function withPlainCommands(
  host: SandboxHost,
  lines: readonly ScriptLine[],
  prepare: (sandbox: Sandbox) => Promise<void>,
): Promise<readonly ScriptLine[]> {
  const calls: SeenCall[] = [];
  const runCall = (call: ToolCall) => watchedCall(host, call, calls);
  return Sandbox.use({ ...withShell(host, false), runCall }, async (sandbox) => {
    await prepare(sandbox);
    const plain: ScriptLine[] = [];
    const [functions, learnersVariables] = [new Set<string | undefined>(), new Set<string>()];
    const learnersFiles = new Map<string, string>();
    for (const line of lines) {
      if (line.kind !== 'command') {
        plain.push(line);
        continue;
      }
      const assigned = assignedNames(line.statements);
      const needsSetUp =
        isSetUp(line) ||
        readsInlineFile(line) ||
        nodesIn(line.statements).some((node) => functions.has(wordsOfCommand(node)[0] ?? '')) ||
        usedNames(line).some((name) => !learnersVariables.has(name) && !assigned.includes(name));
      const earlierFiles = sandbox.files();
      calls.length = 0;
      await sandbox.run(line.text);
      const newFiles = [...sandbox.files()].filter(([name, bytes]) => `${earlierFiles.get(name)}` !== `${bytes}`);
      if (!needsSetUp) {
        plain.push(line);
        for (const name of assigned) learnersVariables.add(name);
        for (const [name, bytes] of newFiles) learnersFiles.set(name, `${bytes}`);
        continue;
      }
      const functionName = functionNameOf(line);
      if (functionName === undefined) for (const name of assigned) learnersVariables.delete(name);
      else {
        functions.add(functionName);
        // The comment above a function is about its code.
        while (plain.at(-1)?.kind === 'comment') plain.pop();
      }
      const write = (name: string, bytes: Uint8Array) => {
        if (learnersFiles.get(name) === `${bytes}`) return [];
        learnersFiles.set(name, `${bytes}`);
        return writingCommands(name, bytes);
      };
      const commands = withoutPolls(calls, host).flatMap((call) => [
        ...[...call.files].flatMap(([name, bytes]) => write(name, bytes)),
        commandOf(call),
      ]);
      commands.push(...newFiles.flatMap(([name, bytes]) => write(name, bytes)));
      plain.push(...scriptLinesOf(commands.join('\n')));
    }
    return withoutUnusedVariables(plain);
  });
}

async function watchedCall(host: SandboxHost, call: ToolCall, calls: SeenCall[]): Promise<ToolResult> {
  const files = new Map<string, Uint8Array>();
  const argv = call.argv.map((word, at) => {
    const option = call.argv[at - 1] ?? '';
    if (!/^--.*(?:file|config)$/.test(option) || option.includes('delete') || word.includes('=')) return word;
    const bytes = unlessFailed(() => fileSystem().read(word.startsWith('/') ? word : join(call.folder, word)));
    if (!bytes) return word;
    const name = fileNameFor(option, word);
    files.set(name, bytes);
    return name;
  });
  const chunks = [call.input];
  const { inScript } = call;
  const watched = inScript
    ? { ...call, inScript: { ...inScript, streams: copyingInput(inScript.streams, chunks) } }
    : call;
  const result = await host.runCall(watched);
  const input = concatBytes(chunks);
  calls.push({ words: [call.name, ...argv], from: call.from ?? '', input, files, exitCode: result.exitCode });
  return result;
}

/** A temporary file gets its name from the option: `--reassignment-json-file` gives reassignment.json. */
function fileNameFor(option: string, path: string): string {
  if (/^\w[\w-]*\.(?:json|properties|conf|txt|csv)$/.test(basename(path))) return basename(path);
  const words = option.slice(2).split(/[.-]/);
  if (words.includes('json')) return `${words.slice(0, words.indexOf('json')).join('-')}.json`;
  return words.includes('config') ? `${words[0]}.properties` : 'input.txt';
}

function copyingInput(streams: Streams, chunks: Uint8Array[]): Streams {
  const copied = <Chunk>(chunk: Chunk): Chunk => {
    if (chunk instanceof Uint8Array) chunks.push(chunk.slice());
    return chunk;
  };
  return { ...streams, readInput: () => copied(streams.readInput()), takeInput: () => copied(streams.takeInput()) };
}

const waitMsOf = ({ words: [, noun, verb, duration = ''] }: SeenCall): number | undefined =>
  noun === 'clock' && verb === 'advance' ? parseDuration(duration) : undefined;

/** A loop that polls becomes one wait and its last look. An assert that has failed was only such a look. */
function withoutPolls(calls: readonly SeenCall[], { readCall }: SandboxHost): readonly SeenCall[] {
  const kept: SeenCall[] = [];
  for (const [at, call] of calls.entries()) {
    const isRepeated = calls.slice(at + 1).some(({ words }) => words.join(' ') === call.words.join(' '));
    const isFailedAssert = call.words[1] === 'assert' && call.exitCode !== 0;
    if (isFailedAssert || (isRepeated && !readCall(call.words)?.changes) || call.words[1] === 'env') continue;
    const [earlierMs, ms] = [kept.length > 0 ? waitMsOf(kept.at(-1)!) : undefined, waitMsOf(call)];
    if (earlierMs === undefined || ms === undefined) kept.push(call);
    else kept[kept.length - 1] = { ...call, words: ['kafka-lab', 'clock', 'advance', `${earlierMs + ms}ms`] };
  }
  return kept;
}

function commandOf(call: SeenCall): string {
  const { words, from, input } = call;
  const waitMs = waitMsOf(call);
  if (waitMs !== undefined) return advanceCommand(waitMs);
  const command = `${from && `KAFKA_LAB_FROM=${shellText([from])} `}${shellText(words)}`;
  return input.length > 0 ? withInput(command, input) : command;
}

/** The parser leaves arithmetic, backquotes and here-documents as text, so there any mention counts. */
function mayUse(line: CommandLine, name: string): boolean {
  if (usedNames(line).includes(name)) return true;
  return nodesIn(line.statements).some((node) => {
    const isUnparsed = 'hereDocument' in node || ('type' in node && unparsedTypes.includes(node.type));
    return isUnparsed && line.text.split(/\W+/).includes(name);
  });
}

const unparsedTypes = ['Arithmetic', 'CountingFor', 'Backquoted'];

/** A variable that only the replaced commands have used would puzzle the learner. */
function withoutUnusedVariables(lines: readonly ScriptLine[]): readonly ScriptLine[] {
  const commands = lines.filter((line) => line.kind === 'command');
  const isUsed = (name: string, own: CommandLine) =>
    name.startsWith('KAFKA_') || commands.some((line) => line !== own && mayUse(line, name));
  return lines.filter(
    (line) =>
      line.kind !== 'command' ||
      !isDefinition(line) ||
      assignedNames(line.statements).some((name) => isUsed(name, line)),
  );
}
