import { commandNameIn } from '../../../../base/text/commandNames';
import { simpleCommandsOf } from '../../../../base/text/typedWords';
import { toolNames } from '../../../../kafka/tools/registry';
import { fileWrittenBy } from '../running/solutions';

/** What a call does, and to what. It is the same for all spellings of a call, and for all tools that do the same. */
export interface CallShape {
  /** Such as "kafka-topics --describe", "kafka-lab broker stop" or "write". */
  readonly action: string;
  /** Undefined if the command calls none of our tools. */
  readonly tool: string | undefined;
  /** The things that it is about, by their options. The key of plain arguments is ''. */
  readonly targets: ReadonlyMap<string, Argument>;
  readonly server: string | undefined;
  readonly options: readonly Option[];
  /** All arguments. `--name=value` counts as two. */
  readonly words: readonly string[];
  /** The arguments of no option. */
  readonly plainWords: readonly string[];
  /** It is there to change the cluster, and not to show something. */
  readonly changes: boolean;
}

interface Argument {
  readonly value: string;
  /** As it was typed, with its option or its verb. */
  readonly text: string;
}

interface Option extends Argument {
  readonly name: string;
}

/** `--verify` removes the throttles of a reassignment. */
const changingOption = /^--(?:create|delete|alter|execute|verify|cancel|reset-offsets|delete-offsets)$/;
const showingOption = /^--(?:describe|list|generate|help|version)$/;
const targetOption = /^--(?:topic|partition|group|broker|entity-name|election-type|id)$/;
const serverOption = /^--(?:bootstrap-server|broker-list|zookeeper)$/;
const changingTool = /producer|election|server-st|delete-records| (?:format|unregister|upgrade|downgrade)$/;
const showingVerb = / (?:list|config|show|status)$/;
const changingCommand =
  /^kafka-lab (?:produce|settle|init|undo|reset|fault|broker|controller|zookeeper|clock|migrate|replicat)/;
const commandsWithVerb =
  /^(?:broker|controller|zookeeper|fault|clock|migrate|replication|rehearse|snapshot|metadata|lab)$/;
/** The first argument of these commands is a topic or a node. All arguments of the others with a verb are nodes. */
const commandsWithSubject = /^(?:produce|ledger|log)$/;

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

const isTool = (word: string): boolean => ['kafka-lab', ...toolNames].includes(commandNameIn(word));

/** The words of a command's last call of a tool. Without such a call, only the file that it writes counts. */
export function callOf(command: string): readonly string[] {
  const calls = simpleCommandsOf(command);
  const call = calls.findLast((words) => words.some(isTool));
  if (call) return call.slice(call.findIndex(isTool));
  const file = fileWrittenBy(command);
  return file === undefined ? calls.flat() : ['>', file];
}

export const shapeOfCommand = (command: string): CallShape => shapeOf(callOf(command));

/** A command without its values: the tool with its verbs, such as "kafka-lab broker stop", and the options' names. */
export function outlineOf(command: string): { readonly tool: string; readonly options: readonly string[] } {
  const call = callOf(command);
  const { tool, plainWords } = shapeOf(call);
  if (tool === undefined) return { tool: simpleCommandsOf(command).flat()[0] ?? '', options: [] };
  const options = call.filter((word) => word.startsWith('--')).map((word) => word.split('=')[0]!);
  return { tool: [tool, ...splitPlainWords(tool, plainWords).verbs].join(' '), options: [...new Set(options)] };
}

export function shapeOf([typedName = '', ...argv]: readonly string[]): CallShape {
  const name = commandNameIn(typedName);
  const words = argv.flatMap((word) => /^(--[\w.-]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]);
  const options = optionsIn(words);
  const plainWords = words.filter((word, at) => !word.startsWith('-') && !words[at - 1]?.startsWith('--'));
  const { verbs, subject } = splitPlainWords(name, plainWords);
  const targets = new Map<string, Argument>(
    options.filter((each) => targetOption.test(each.name)).map((each) => [each.name, each]),
  );
  if (subject !== '' && !isFileName(subject))
    targets.set(verbs[0] === 'produce' ? '--topic' : '', { value: subject, text: [...verbs, subject].join(' ') });
  const actionOptions = options
    .map((each) => each.name)
    .filter((each) => changingOption.test(each) || showingOption.test(each));
  const action = [name, ...verbs, ...actionOptions.sort()].join(' ');
  const changes =
    (changingCommand.test(action) && !showingVerb.test(action)) ||
    changingTool.test(action) ||
    actionOptions.some((each) => changingOption.test(each)) ||
    (name.endsWith('-consumer') && targets.has('--group'));
  const tool = isTool(name) ? name : undefined;
  return {
    action: commonActions.get(action) ?? action,
    tool,
    targets,
    server: options.find((each) => serverOption.test(each.name))?.value,
    options,
    words,
    plainWords,
    changes: changes && tool !== undefined && !actionOptions.includes('--help'),
  };
}

/** An option with several spellings gets one name. */
function optionsIn(words: readonly string[]): readonly Option[] {
  const entity = /--entity-type (topic|broker)s\b/.exec(words.join(' '))?.[1];
  const options: Option[] = [];
  for (const [at, name] of words.entries()) {
    if (!name.startsWith('--') || (entity && name === '--entity-type')) continue;
    const next = words[at + 1] ?? '';
    const value = next.startsWith('--') ? '' : next;
    const text = `${name} ${value}`.trim();
    const acks = /(?:-acks |-property acks=)(.*)/.exec(text)?.[1];
    if (acks !== undefined) options.push({ name: '--acks', value: acks.replace('-1', 'all'), text });
    else if (entity && name === '--entity-name') options.push({ name: `--${entity}`, value, text });
    else if (entity && name === '--entity-default') options.push({ name: `--${entity}-defaults`, value, text });
    else if (name === '--election-type') options.push({ name, value: value.toLowerCase(), text });
    else options.push({ name: name.replace(/^--\w+-property$/, '--property'), value, text });
  }
  return options;
}

function splitPlainWords(name: string, plain: readonly string[]): { verbs: readonly string[]; subject: string } {
  if (name === 'zookeeper-shell') return { verbs: plain.slice(1, 2), subject: plain[2] ?? '' };
  if (name !== 'kafka-lab') return { verbs: plain.filter((word) => /^[a-z-]+$/.test(word)).slice(0, 1), subject: '' };
  const [command = '', ...rest] = plain;
  if (commandsWithSubject.test(command)) return { verbs: [command], subject: rest[0] ?? '' };
  if (!commandsWithVerb.test(command)) return { verbs: [command], subject: '' };
  return { verbs: plain.slice(0, 2), subject: command === 'clock' ? '' : rest.slice(1).join(' ') };
}
