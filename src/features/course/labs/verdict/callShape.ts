import { commandNameIn } from '../../../../base/text/commandNames';
import { simpleCommandsOf } from '../../../../base/text/typedWords';
import { type CallOption, type CallReader, optionValue, type TypedCall } from '../../../../base/typedCall';
import { isOurProgram } from '../../../common/command/arguments/kafkaCall';
import { plainCallsOf } from '../../../common/command/arguments/restartCall';
import { fileWrittenBy } from '../running/solutions';

/** A `TypedCall` as a lab compares it. Tools that do the same have one shape. Other programs have one too. */
export interface CallShape {
  /** Such as "kafka-topics --describe", "kafka-lab broker stop" or "write". */
  readonly action: string;
  /** Undefined if the command calls none of our tools. */
  readonly tool: string | undefined;
  /** The things that it is about, by their options. The key of plain arguments is ''. */
  readonly targets: ReadonlyMap<string, Pick<CallOption, 'value' | 'text'>>;
  readonly server: string | undefined;
  readonly options: readonly CallOption[];
  /** The arguments of no option, and the words that the parser does not know. */
  readonly plainWords: readonly string[];
  /** It is there to change the cluster, and not to show something. */
  readonly changes: boolean;
}

/** Calls with the same effect. */
const commonActions: ReadonlyMap<string, string> = new Map([
  ['kafka-lab produce', 'write'],
  ['kafka-console-producer', 'write'],
  ['kafka-lab clock advance', 'wait'],
  ['kafka-lab settle', 'wait'],
  ['kafka-preferred-replica-election', 'kafka-leader-election'],
]);

/** A learner may give a file any name. */
export const isFileName = (word: string): boolean => /\.(?:json|properties|conf|txt|ya?ml)$/.test(word);

/** The words of a command's last call of a tool. Without such a call, only the file that it writes counts. */
export function callOf(command: string): readonly string[] {
  const calls = simpleCommandsOf(command);
  const call = calls.findLast((words) => words.some(isOurProgram));
  if (call) return call.slice(call.findIndex(isOurProgram));
  const file = fileWrittenBy(command);
  return file === undefined ? calls.flat() : ['>', file];
}

export const callsTool = (command: string): boolean => isOurProgram(callOf(command)[0] ?? '');

export const shapeOfCommand = (command: string, readCall: CallReader): CallShape => shapeOf(callOf(command), readCall);

/** A command without its values: the tool with its verbs, such as "kafka-lab broker stop", and the options' names. */
export function outlineOf(
  command: string,
  readCall: CallReader,
): { readonly tool: string; readonly options: readonly string[] } {
  const words = callOf(command);
  const call = readCall(words);
  if (!call) return { tool: simpleCommandsOf(command).flat()[0] ?? '', options: [] };
  const options = words.filter((word) => word.startsWith('--')).map((word) => word.split('=')[0]!);
  return { tool: [commandNameIn(words[0]!), ...call.verbs].join(' '), options: [...new Set(options)] };
}

export function shapeOf(words: readonly string[], readCall: CallReader): CallShape {
  const call = readCall(words);
  if (!call) return shapeOfOtherProgram(words);
  const action = commonActions.get(call.action) ?? call.action;
  return {
    action,
    tool: call.tool,
    targets: targetsOf(call, action),
    server: optionValue(call, 'bootstrap-server') ?? optionValue(call, 'zookeeper'),
    options: call.options.map(withCommonAcks),
    plainWords: [...call.operands, ...call.strayWords],
    changes: call.changes,
  };
}

/** The shapes of the calls that a command stands for. A restart stands for stops and starts. */
export function plainShapesOf(words: readonly string[], readCall: CallReader): readonly CallShape[] {
  return plainCallsOf(words, readCall).map((call) => shapeOf(call, readCall));
}

function targetsOf({ targets, subject, verbs }: TypedCall, action: string): CallShape['targets'] {
  const found = new Map(targets.map(({ name, value, text }) => [`--${name}`, { value, text }]));
  if (!subject) return found;
  const value = subject.names.join(' ');
  // The topic of `produce` is compared with that of the console producer.
  return found.set(action === 'write' ? '--topic' : '', { value, text: [...verbs, value].join(' ') });
}

/** Each producer has its own way to set `acks`. */
function withCommonAcks(option: CallOption): CallOption {
  const isSetting = option.name === 'command-property' && option.value.startsWith('acks=');
  if (!isSetting && option.name !== 'acks') return option;
  const acks = isSetting ? option.value.slice('acks='.length) : option.value;
  return { name: 'acks', value: acks === '-1' ? 'all' : acks, text: option.text, writtenAs: [option] };
}

/** We have no parser for it, so a word of letters counts as its verb, as in `docker stop`. */
function shapeOfOtherProgram([program = '', ...argv]: readonly string[]): CallShape {
  const plainWords = argv.filter((word) => word.startsWith('--') || !word.startsWith('-'));
  const verb = plainWords.find((word) => /^[a-z][a-z-]*$/.test(word));
  const action = [commandNameIn(program), ...(verb === undefined ? [] : [verb])].join(' ');
  return { action, tool: undefined, targets: new Map(), server: undefined, options: [], plainWords, changes: false };
}
