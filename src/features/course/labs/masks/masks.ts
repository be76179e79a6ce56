import { compareTexts } from '../../../../base/compareTexts';
import { maskMetadataOffsets, sortObservers } from './quorum';
import type { RandomIds } from './randomIds';
import { isTable, tableCells } from './tables';

/** A command, and the facts about earlier commands that make parts of its output random. */
export interface MaskContext {
  readonly command: string;
  /** Null if the exit code is not known. */
  readonly exitCode: number | 'timeout' | null;
  /** Brokers were started at the same time, so the order in which they joined an ISR is random. */
  readonly isIsrOrderRandom: boolean;
  /** A broker failed earlier, so it is random which other broker became the controller (the znode /controller). */
  readonly isControllerRandom: boolean;
  /** Topics whose replicas the cluster placed at random. */
  readonly randomlyPlacedTopics: ReadonlySet<string>;
  readonly ids: RandomIds;
}

/** Replaces a part of the output that differs in each run on a real cluster. All other text is compared exactly. */
interface Mask {
  /** The commands to which the mask applies; all by default. */
  readonly commands?: RegExp;
  readonly pattern: RegExp;
  readonly replacement: string;
}

const masks: readonly Mask[] = [
  { pattern: /\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}\]/g, replacement: '[TIME]' },
  // A time in ms since the epoch. The replacement also has 13 characters, so that columns stay aligned.
  { pattern: /\b1[6-9]\d{11}\b/g, replacement: 'MILLISECONDS_' },
  // The identity hash of a Java object.
  { pattern: /(\[I@|@)[0-9a-f]{6,8}\b/g, replacement: '$1HASH' },
  // How many requests a client sent before.
  { pattern: /correlation id \d+/g, replacement: 'correlation id N' },
  // The node that an admin client chose for a request that got no answer.
  { pattern: /due to node -?\d+ being disconnected/g, replacement: 'due to node N being disconnected' },
  // The random group id that the console consumer creates if it gets no --group.
  { pattern: /console-consumer-\d+/g, replacement: 'console-consumer-N' },
  // How long a batch had waited.
  { pattern: /:\d+ ms has passed/g, replacement: ':N ms has passed' },
  // How often a call was tried until it timed out.
  { pattern: /\b(tries=)\d+|\b(after )\d{2,}(?= attempt)/g, replacement: '$1$2N' },
  { commands: /zookeeper-shell/, pattern: /^([cm]time) = .*/, replacement: '$1 = TIME' },
  // The number of a ZooKeeper transaction. Built-in znodes such as / have 0x0, which is not random.
  { commands: /zookeeper-shell/, pattern: /(Zxid = 0x)[\da-f]{2,}/, replacement: '$1N' },
  // The id of a ZooKeeper session.
  { commands: /zookeeper-shell/, pattern: /(ephemeralOwner = 0x)[\da-f]{2,}/, replacement: '$1N' },
  // A group's coordinator. It leads a partition of __consumer_offsets, which is placed at random.
  { commands: /kafka-consumer-groups/, pattern: /localhost:\d+( +)\(\d\)/, replacement: 'localhost:NNNN$1(N)' },
  // A SCRAM password's salt, and the keys that are derived from it.
  { commands: /kafka-storage/, pattern: /(salt|storedKey|serverKey)=\[[-\d, ]+\]/g, replacement: '$1=[BYTES]' },
  // A password's salt and keys in a znode.
  { commands: /kafka-configs/, pattern: /(salt|stored_key|server_key)=[\w+/=]+/g, replacement: '$1=BYTES' },
  // A broker's epoch, and a position in the metadata log.
  {
    commands: /kafka-metadata-shell/,
    pattern: /(BrokerRegistration\(id=\d+, epoch=)\d+|(^ *)offset \d+, epoch \d+, time .*/g,
    replacement: '$1$2N',
  },
  // A password's salt and keys in the metadata log.
  { commands: /kafka-metadata-shell/, pattern: /(salt|storedKey|serverKey)=[\da-f]+/g, replacement: '$1=BYTES' },
  // The time of a line of java.util.logging.
  { pattern: /^\w{3} \d\d, \d{4} \d+:\d\d:\d\d [AP]M /, replacement: 'TIME ' },
  // The features' epoch, which is an offset of the metadata log.
  { commands: /kafka-features/, pattern: /(\bEpoch: )\d+$/, replacement: '$1N' },
];

/** Columns of the tables of kafka-transactions whose values differ in each run, with the reason. */
const maskedColumns: ReadonlyMap<string, string> = new Map([
  ['Coordinator', 'the broker of a partition of __transaction_state, which is placed at random'],
  ['CoordinatorId', 'the same as Coordinator'],
  ['TransactionDurationMs', 'the real time since the transaction began'],
]);

/**
 * Matches Java's UUIDs, and Kafka's ids of 22 characters. After a known field name, every Kafka id matches. Elsewhere
 * it needs a capital letter and also a digit, a dash or an underscore, so that long words do not match.
 */
const randomIdPattern = new RegExp(
  [
    String.raw`\b[\da-f]{8}-[\da-f]{4}-[\da-f]{4}-[\da-f]{4}-[\da-f]{12}\b`,
    String.raw`(?<=(?:TopicId: |"topic_id":"|topicId=|"id":"|directoryId": "|directoryId=))[\w-]{22}(?![\w-])`,
    String.raw`(?<![\w.-])(?=[\w-]*[A-Z])(?=[\w-]*[\d_-])[\w-]{22}(?![\w-])`,
  ].join('|'),
  'g',
);
const networkWarning = /WARN .*\(org\.apache\.kafka\.clients\.NetworkClient\)$/;
const timingDependentWarning = /metadata response|fetching metadata|disconnected/;
/** A command with a single server address. It cannot choose another broker for its first connection. */
const oneServer = /--(?:bootstrap-(?:server|controller)|broker-list) [\w.:]+(?: |$)/;
const lineWithJavaSet = /Valid (?:states|types) are|following (?:options|scenarios)/;

/** Masks the random parts of a command's output, so that two runs can be compared. */
export function maskOutput(lines: readonly string[], context: MaskContext): string[] {
  let out = withoutConnectionEvent(lines, context.command)
    .filter((line) => !isRandomWarning(line, context))
    .map((line) => maskedLine(line, context));
  if (/kafka-metadata-quorum/.test(context.command)) out = maskMetadataOffsets(sortObservers(out));
  if (/kafka-storage/.test(context.command)) out = sortFormattingLines(out);
  if (/kafka-log-dirs/.test(context.command)) out = out.map(sortLogDirs);
  if (/kafka-acls/.test(context.command)) out = sortAcls(out);
  if (/kafka-transactions/.test(context.command) && isTable(out)) out = withMaskedColumns(out);
  return withoutRepetitions(out.map((line) => line.replace(randomIdPattern, (id) => context.ids.placeholderFor(id))));
}

/** The order of the lines about formatted directories depends on the paths. */
function sortFormattingLines(lines: readonly string[]): string[] {
  const isFormattingLine = (line: string) => line.startsWith('Formatting ');
  return [...lines.filter((line) => !isFormattingLine(line)), ...lines.filter(isFormattingLine).sort()];
}

/** Sorts a broker's directories. Their order depends on the paths, and a recording was made in another folder. */
function sortLogDirs(line: string): string {
  // Skip a line that is not complete JSON. A command in the same pipe may have shortened it.
  if (!line.startsWith('{"') || line.split('{').length !== line.split('}').length) return line;
  return JSON.stringify(JSON.parse(line), (name, value: unknown) =>
    name === 'logDirs' ? (value as { logDir: string }[]).toSorted((a, b) => compareTexts(a.logDir, b.logDir)) : value,
  );
}

/**
 * Puts the resource before each ACL, and sorts the lines. Kafka's order depends on the hash codes of enums, which
 * differ in each JVM.
 */
function sortAcls(lines: readonly string[]): string[] {
  let resource = '';
  const prefixedLines = lines.map((line) => {
    if (/ACLs for resource/.test(line)) resource = line;
    return /^ ?\t\(/.test(line) ? `${resource} ${line.trim()}` : line;
  });
  return prefixedLines.sort();
}

/**
 * Whether a warning of the network client is random. It is random which broker of a list a client tries first, and how
 * often. So if the command succeeds, all these warnings are random: another run may never contact the dead broker.
 */
function isRandomWarning(line: string, { exitCode }: MaskContext): boolean {
  return networkWarning.test(line) && (exitCode === 0 || timingDependentWarning.test(line));
}

function maskedLine(line: string, context: MaskContext): string {
  let text = line;
  for (const mask of masks) {
    if (mask.commands === undefined || mask.commands.test(context.command))
      text = text.replace(mask.pattern, mask.replacement);
  }
  // Node -1 is the first bootstrap address. If it is the only one, the node in the warning is not random.
  if (networkWarning.test(text) && !(text.includes('node -1 ') && oneServer.test(context.command)))
    text = text.replace(/node -?\d+ \(([\w.]+)\/127\.0\.0\.1:\d+\)/, 'node N ($1/127.0.0.1:N)');
  // The order of Java's immutable sets is different in each JVM.
  if (lineWithJavaSet.test(text))
    text = text
      .split(/[,\s[\]]+/)
      .sort()
      .join(' ');
  if (context.isControllerRandom && /zookeeper-shell/.test(context.command))
    text = text.replace(/"brokerid":\d+/g, '"brokerid":N');
  if (context.isIsrOrderRandom)
    text = text.replace(/Isr: ([\d,]*)/g, (_, ids: string) => `Isr: {${ids.split(',').sort().join()}}`);
  const topic = /Topic: ([^\t]+)\t/.exec(text)?.[1];
  return topic !== undefined && context.randomlyPlacedTopics.has(topic) ? maskPlacement(text) : text;
}

/** Masks replicas that were placed at random. The result shows only their count, and that there is a leader. */
function maskPlacement(line: string): string {
  return line.replace(/((?:Leader|Replicas|Isr): )([\d,]+)/g, (_, name: string, ids: string) =>
    name.startsWith('Leader') ? `${name}one` : `${name}${ids.split(',').length} of them`,
  );
}

/**
 * Removes the message that ZooKeeper's client is connected. It comes before or after the answer, or not at all if the
 * client is closed earlier.
 */
function withoutConnectionEvent(lines: readonly string[], command: string): readonly string[] {
  if (!/zookeeper-shell/.test(command)) return lines;
  const event = ['', 'WATCHER::', '', 'WatchedEvent state:SyncConnected type:None path:null'];
  const at = lines.findIndex((_, index) => event.every((line, offset) => lines[index + offset] === line));
  return at < 0 ? lines : lines.toSpliced(at, event.length);
}

function withMaskedColumns(lines: readonly string[]): string[] {
  const names = tableCells(lines[0]!).map(([name]) => name);
  return lines.map((line, row) =>
    row === 0
      ? line
      : tableCells(line)
          .map(([cell, padding], column) =>
            maskedColumns.has(names[column]!) && cell !== '' ? 'N'.padEnd((cell + padding).length) : cell + padding,
          )
          .join('\t'),
  );
}

/**
 * Removes repeated warnings, because their number is random. Of a series with "N attempts left", the first two are
 * kept, as in recordings.
 */
function withoutRepetitions(lines: readonly string[]): string[] {
  const result: string[] = [];
  const normalize = (line: string) => line.replace(/\d+ attempts left/, 'N attempts left');
  for (const line of lines) {
    const isDuplicate = /WARN|ERROR/.test(line) && result.at(-1) === line;
    const isCountdown =
      line.includes('WARN') &&
      result.length > 1 &&
      result.slice(-2).every((each) => normalize(each) === normalize(line));
    if (!isDuplicate && !isCountdown) result.push(line);
  }
  return result;
}
