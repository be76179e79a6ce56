import { commandNameIn } from '../../../base/text/commandNames';
import { scanShell } from '../../../base/text/typedWords';
import { toolNames } from '../../../kafka/tools/registry';

/** What a call of a tool does, and to what. Two calls can be compared by it, whatever the order of their options. */
export interface CallShape {
  /** Such as "kafka-topics --describe" or "kafka-lab broker stop". */
  readonly action: string;
  /** The values that say which thing it is about, by their options. The key of plain arguments is ''. */
  readonly targets: ReadonlyMap<string, string>;
  readonly server: string | undefined;
  readonly words: readonly string[];
  readonly options: readonly string[];
  /** It is there to change the cluster, and not to show something. */
  readonly changes: boolean;
}

/** A difference between a typed call and the lab's one. */
export type Slip =
  | { readonly kind: 'target' | 'server'; readonly typed: string; readonly meant: string }
  | { readonly kind: 'missing'; readonly option: string };

/** `--verify` removes the throttles of a reassignment. */
const changingOption = /^--(?:create|delete|alter|execute|verify|cancel|reset-offsets|delete-offsets)$/;
const showingOption = /^--(?:describe|list|generate|help|version)$/;
const targetOption = /^--(?:topic|partition|group|entity-name|election-type|id|reassignment-json-file)$/;
const serverOption = /^--(?:bootstrap-server|broker-list|zookeeper)$/;
const changingTool = /producer|election|server-st|delete-records| (?:format|unregister|upgrade|downgrade)$/;
const showingVerb = / (?:list|config|show|status)$/;
const changingCommand =
  /^kafka-lab (?:produce|settle|init|undo|reset|fault|broker|controller|zookeeper|clock|migrate|replicat)/;
const commandsWithVerb =
  /^(?:broker|controller|zookeeper|fault|clock|migrate|replication|rehearse|snapshot|metadata|lab)$/;
/** The first argument of these commands is a topic or a node. All arguments of the others with a verb are nodes. */
const commandsWithSubject = /^(?:produce|ledger|log)$/;

/** The shape of the last call of a tool in a command of the shell. */
export function shapeOfCommand(command: string): CallShape | undefined {
  const calls: string[][] = [[]];
  let isInWord = false;
  let isRedirected = false;
  for (const { kind, value } of scanShell(command)) {
    const words = calls.at(-1)!;
    if (kind === 'continuation') continue;
    if (kind === 'separator') calls.push([]);
    if (kind === 'separator' || kind === 'redirection') isRedirected = kind === 'redirection';
    const isWordPart = kind === 'character' || kind === 'quoted' || kind === 'escaped';
    if (isWordPart && !isRedirected) words.push(isInWord ? words.pop() + value : value);
    isInWord = isWordPart;
  }
  const isTool = (word: string) => ['kafka-lab', ...toolNames].includes(commandNameIn(word));
  const call = calls.findLast((words) => words.some(isTool));
  return call && shapeOf(call.slice(call.findIndex(isTool)));
}

export function shapeOf([typedName = '', ...argv]: readonly string[]): CallShape {
  const name = commandNameIn(typedName);
  const words = argv.flatMap((word) => /^(--[\w.-]+)=(.*)$/s.exec(word)?.slice(1) ?? [word]);
  const options = words.filter((word) => word.startsWith('--'));
  const valueOf = (option: string) => words[words.indexOf(option) + 1] ?? '';
  const targets = new Map(options.filter((each) => targetOption.test(each)).map((each) => [each, valueOf(each)]));
  const plain = words.filter((word, at) => !word.startsWith('-') && !words[at - 1]?.startsWith('--'));
  const { verbs, subject } = splitPlainWords(name, plain);
  if (subject !== '') targets.set('', subject);
  const actionOptions = options.filter((each) => changingOption.test(each) || showingOption.test(each)).sort();
  const action = [name, ...verbs, ...actionOptions].join(' ');
  const changes =
    (changingCommand.test(action) && !showingVerb.test(action)) ||
    changingTool.test(action) ||
    options.some((each) => changingOption.test(each)) ||
    (name.endsWith('-consumer') && targets.has('--group'));
  const server = options.find((each) => serverOption.test(each));
  return { action, targets, server: server && valueOf(server), words, options, changes };
}

function splitPlainWords(name: string, plain: readonly string[]): { verbs: readonly string[]; subject: string } {
  if (name === 'zookeeper-shell') return { verbs: plain.slice(1, 2), subject: plain[2] ?? '' };
  if (name !== 'kafka-lab') return { verbs: plain.filter((word) => /^[a-z-]+$/.test(word)).slice(0, 1), subject: '' };
  const [command = '', ...rest] = plain;
  if (commandsWithSubject.test(command)) return { verbs: [command], subject: rest[0] ?? '' };
  if (!commandsWithVerb.test(command)) return { verbs: [command], subject: '' };
  return { verbs: plain.slice(0, 2), subject: command === 'clock' ? '' : rest.slice(1).join(' ') };
}

/** A target that the two calls name differently. A call without a target, such as `--describe`, covers all of them. */
export function otherTarget(typed: CallShape, meant: CallShape): Slip | undefined {
  for (const [option, value] of meant.targets) {
    const typedValue = typed.targets.get(option);
    if (typedValue === undefined || value.includes('$') || covers(typedValue, value, option)) continue;
    const text = (each: string) => `${option === '' ? meant.action.replace(/^\S+ /, '') : option} ${each}`;
    return { kind: 'target', typed: text(typedValue), meant: text(value) };
  }
  return undefined;
}

/** A learner may stop several brokers at once, or one after the other. */
function covers(typed: string, meant: string, option: string): boolean {
  if (option === '--election-type') return typed.toLowerCase() === meant.toLowerCase();
  const [typedItems, meantItems] = [typed.split(' '), meant.split(' ')];
  const includes = (all: readonly string[], some: readonly string[]) => some.every((item) => all.includes(item));
  return includes(typedItems, meantItems) || includes(meantItems, typedItems);
}

/** The most likely reason why a typed call did not do what the lab's call does. */
export function slipOf(typed: CallShape, meant: CallShape): Slip | undefined {
  const option = meant.options.find((each) => !typed.options.includes(each));
  const target = otherTarget(typed, meant);
  if (target) return target;
  if (typed.server !== undefined && meant.server !== undefined && !sameServer(typed, meant))
    return { kind: 'server', typed: typed.server, meant: meant.server };
  return option === undefined ? undefined : { kind: 'missing', option };
}

export function sameServer(typed: CallShape, meant: CallShape): boolean {
  return typed.server === meant.server || meant.server?.includes('$') === true;
}
