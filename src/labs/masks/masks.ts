import { maskMetadataOffsets, sortObservers } from './quorum';
import type { RandomIds } from './randomIds';
import { isTable, tableCells } from './tables';

/** The parts of a command's output that are random because of earlier commands. */
export interface Chance {
  readonly command: string;
  readonly exitCode: number | 'timeout' | null;
  /** Brokers were started at the same time, so the order in which they joined an ISR is random. */
  readonly isrOrder: boolean;
  /** A broker failed earlier, so it is random which other broker took /controller. */
  readonly controller: boolean;
  /** Topics whose replicas the cluster placed at random. */
  readonly atRandom: ReadonlySet<string>;
  readonly ids: RandomIds;
}

/**
 * One thing that is different in each answer of a real cluster. Text without a mask is compared exactly, in its order.
 */
interface Mask {
  readonly what: string;
  /** The commands whose answers contain it; all by default. */
  readonly in?: RegExp;
  readonly pattern: RegExp;
  /** The replacement. */
  readonly by: string;
}

const masks: readonly Mask[] = [
  { what: 'the time of a log line', pattern: /\[\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}\]/g, by: '[TIME]' },
  { what: 'a time in milliseconds', pattern: /\b1[6-9]\d{11}\b/g, by: 'MILLISECONDS_' },
  { what: 'the identity hash of an object', pattern: /(\[I@|@)[0-9a-f]{6,8}\b/g, by: '$1HASH' },
  { what: 'how many requests a client sent before', pattern: /correlation id \d+/g, by: 'correlation id N' },
  { what: 'the number of a consumer without a group', pattern: /console-consumer-\d+/g, by: 'console-consumer-N' },
  { what: 'how long a batch had waited', pattern: /:\d+ ms has passed/g, by: ':N ms has passed' },
  {
    what: 'how often a call was tried until its time was over',
    pattern: /\b(tries=)\d+|\b(after )\d{2,}(?= attempt)/g,
    by: '$1$2N',
  },
  { what: 'when a znode was written', in: /zookeeper-shell/, pattern: /^([cm]time) = .*/, by: '$1 = TIME' },
  // An empty znode has transaction 0x0, which is not random.
  {
    what: 'the number of a ZooKeeper transaction',
    in: /zookeeper-shell/,
    pattern: /(Zxid = 0x)[\da-f]{2,}/,
    by: '$1N',
  },
  { what: 'the id of a session', in: /zookeeper-shell/, pattern: /(ephemeralOwner = 0x)[\da-f]{2,}/, by: '$1N' },
  {
    what: 'the broker of a partition of __consumer_offsets, which is placed at random',
    in: /kafka-consumer-groups/,
    pattern: /localhost:\d+( +)\(\d\)/,
    by: 'localhost:NNNN$1(N)',
  },
  {
    what: "a password's salt, and the keys that it gives",
    in: /kafka-storage/,
    pattern: /(salt|storedKey|serverKey)=\[[-\d, ]+\]/g,
    by: '$1=[BYTES]',
  },
  {
    what: 'the same in a znode',
    in: /kafka-configs/,
    pattern: /(salt|stored_key|server_key)=[\w+/=]+/g,
    by: '$1=BYTES',
  },
  {
    what: 'when a node registered, and how far its metadata log goes',
    in: /kafka-metadata-shell/,
    pattern: /(BrokerRegistration\(id=\d+, epoch=)\d+|(^ *)offset \d+, epoch \d+, time .*/g,
    by: '$1$2N',
  },
  {
    what: "a password's salt, and the keys that it gives",
    in: /kafka-metadata-shell/,
    pattern: /(salt|storedKey|serverKey)=[\da-f]+/g,
    by: '$1=BYTES',
  },
  {
    what: 'the time of a line of java.util.logging',
    pattern: /^\w{3} \d\d, \d{4} \d+:\d\d:\d\d [AP]M /,
    by: 'TIME ',
  },
  { what: 'an offset of the metadata log', in: /kafka-features/, pattern: /(\bEpoch: )\d+$/, by: '$1N' },
];

/** Columns of the tables of kafka-transactions whose values are different each time. */
const maskedColumns: ReadonlyMap<string, string> = new Map([
  ['Coordinator', 'the broker of a partition of __transaction_state, which is placed at random'],
  ['CoordinatorId', 'the same'],
  ['TransactionDurationMs', 'how long the walk took since'],
]);

/**
 * Java's UUIDs, and Kafka's ids of 22 characters. Kafka's ids are recognised by the name before them. Without a name,
 * they must contain a digit or a dash, which words of that length do not.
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
const racyNetwork = /metadata response|fetching metadata|disconnected/;
/** A command with a single server address. It cannot choose another broker for its first connection. */
const oneServer = /--(?:bootstrap-(?:server|controller)|broker-list) [\w.:]+(?: |$)/;
const javaSets = /Valid (?:states|types) are|following (?:options|scenarios)/;

/** The lines of one stream, with their random parts masked. */
export function maskOutput(lines: readonly string[], chance: Chance): string[] {
  let out = withoutConnectionEvent(lines, chance.command)
    .filter((line) => !isRacy(line, chance))
    .map((line) => maskedLine(line, chance));
  if (/kafka-metadata-quorum/.test(chance.command)) out = maskMetadataOffsets(sortObservers(out));
  if (/kafka-storage/.test(chance.command)) out = sortFormattingLines(out);
  if (/kafka-log-dirs/.test(chance.command)) out = out.map(directoriesByName);
  if (/kafka-acls/.test(chance.command)) out = aclsByResource(out);
  if (/kafka-transactions/.test(chance.command) && isTable(out)) out = withMaskedColumns(out);
  return withoutRepetitions(out.map((line) => line.replace(randomIdPattern, (id) => chance.ids.name(id))));
}

/** Sorts the lines about formatted directories, because their order depends on the paths. */
function sortFormattingLines(lines: readonly string[]): string[] {
  const isFormatted = (line: string) => line.startsWith('Formatting ');
  return [...lines.filter((line) => !isFormatted(line)), ...lines.filter(isFormatted).sort()];
}

/** Sorts a broker's directories. Their order depends on the paths, and a recording was made in another folder. */
function directoriesByName(line: string): string {
  // A command may cut the line off.
  if (!line.startsWith('{"') || line.split('{').length !== line.split('}').length) return line;
  return JSON.stringify(JSON.parse(line), (name, value: unknown) =>
    name === 'logDirs' ? (value as { logDir: string }[]).toSorted((a, b) => (a.logDir < b.logDir ? -1 : 1)) : value,
  );
}

/**
 * Sorts ACLs, each entry beside its resource. Kafka keeps them in maps by hash codes of enumerations, which are
 * different in each JVM.
 */
function aclsByResource(lines: readonly string[]): string[] {
  let resource = '';
  const prefixedLines = lines.map((line) => {
    if (/ACLs for resource/.test(line)) resource = line;
    return /^ ?\t\(/.test(line) ? `${resource} ${line.trim()}` : line;
  });
  return prefixedLines.sort();
}

/**
 * Whether a warning of the network client is random. It is random which broker of a list a client tries first, and how
 * often. A command that succeeds may not have contacted a dead broker.
 */
function isRacy(line: string, { exitCode }: Chance): boolean {
  return networkWarning.test(line) && (exitCode === 0 || racyNetwork.test(line));
}

function maskedLine(line: string, chance: Chance): string {
  let text = line;
  for (const mask of masks) {
    if (mask.in === undefined || mask.in.test(chance.command)) text = text.replace(mask.pattern, mask.by);
  }
  if (networkWarning.test(text) && !(text.includes('node -1 ') && oneServer.test(chance.command)))
    text = text.replace(/node -?\d+ \(([\w.]+)\/127\.0\.0\.1:\d+\)/, 'node N ($1/127.0.0.1:N)');
  // The order of Java's immutable sets is different in each JVM.
  if (javaSets.test(text))
    text = text
      .split(/[,\s[\]]+/)
      .sort()
      .join(' ');
  if (chance.controller && /zookeeper-shell/.test(chance.command))
    text = text.replace(/"brokerid":\d+/g, '"brokerid":N');
  if (chance.isrOrder)
    text = text.replace(/Isr: ([\d,]*)/g, (_, ids: string) => `Isr: {${ids.split(',').sort().join()}}`);
  const topic = /Topic: ([^\t]+)\t/.exec(text)?.[1];
  return topic !== undefined && chance.atRandom.has(topic) ? maskPlacement(text) : text;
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
            maskedColumns.has(names[column]!) && cell !== ''
              ? `${'N'.padEnd((cell + padding).length)}`
              : cell + padding,
          )
          .join('\t'),
  );
}

/**
 * Removes repeated warnings, because their number is random. If a warning counts down, the first two are kept, as in
 * recordings.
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
