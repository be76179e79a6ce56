// Judges the report of a change by what other commands print. It shares no code with the report.

export interface Described {
  readonly name: string;
  readonly leader: number | null;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** The number that acks=all needs in this release. */
  readonly minIsr: number;
}

export interface Facts {
  readonly partitions: readonly Described[];
  /** The acknowledged records that the ledger lists as lost. */
  readonly lost: number;
  /** The brokers of `status`, and its controllers. */
  readonly nodes: readonly { id: number; process: string; state?: string; address?: string }[];
}

type Check = (words: readonly string[], before: Facts, after: Facts) => boolean;

const named = ({ partitions }: Facts, name) => partitions.find((each) => each.name === name)!;
const idsIn = (text: string) => text.match(/\d+/g)!.map(Number);
const hasNoLeader = ({ leader }: Described) => leader === null;
const refuses = ({ leader, isr, minIsr }: Described) => leader !== null && isr.length < minIsr;
const isUnderReplicated = ({ isr, replicas }: Described) => isr.length < replicas.length;
const lacksReplicas = (each: Described) => hasNoLeader(each) || isUnderReplicated(each);
const awaitsPreferred = ({ leader, replicas: [first], isr }: Described) =>
  leader !== null && leader !== first && isr.includes(first!);
const elected = (before: Facts) => (each: Described) =>
  each.leader !== null && each.leader !== (named(before, each.name) ?? each).leader;

/** "orders-0" or "3 partitions, such as orders-0" */
function isSomeOf(text: string, partitions: readonly Described[]): boolean {
  const [, count = '1', name] = /^(?:(\d+) partitions, such as )?(\S+)$/.exec(text)!;
  return partitions.length === Number(count) && partitions.some((each) => each.name === name);
}

/** The facts do not show what was between them, but a problem that has passed is in neither. */
const passed =
  (problem): Check =>
  ([text], before, after) =>
    [before, after].every((facts) => !problem(named(facts, text!.split(' ').at(-1))));
const someWith =
  (problem): Check =>
  ([text], _, after) =>
    isSomeOf(text!, after.partitions.filter(problem));
const nodesThat =
  (holds): Check =>
  ([text], _, after) =>
    idsIn(text!).every((id) => holds(after.nodes.find((node) => node.id === id)));
const processIs = (...states) => nodesThat(({ process }) => states.includes(process));

function judgePartition([name, text]: readonly string[], before: Facts, after: Facts): boolean {
  const partition = named(after, name);
  const { leader, isr, replicas, minIsr } = partition;
  const truths = [
    elected(before)(partition) && `broker ${leader} leads now.`,
    elected(before)(partition) && `broker ${leader} leads now (before: ${named(before, name).leader}).`,
    `${isr.length} of ${replicas.length} replicas ${isr.length === 1 ? 'is' : 'are'} in sync.`,
    `The replicas are ${replicas.join()} now.`,
    refuses(partition) && `Writes with acks=all fail: they need ${minIsr}.`,
    !refuses(partition) && 'Writes with acks=all work again.',
    !lacksReplicas(partition) && 'all replicas are in sync again.',
  ];
  return leader !== null && text!.split(/(?<=\.) /).every((sentence) => truths.includes(sentence));
}

const nodes = '((?:[Bb]roker|[Cc]ontroller|[Nn]ode)s? [\\d, ]+)';
const some = '((?:\\d+ partitions, such as )?\\S+-\\d+)';

const checks: Readonly<Record<string, Check>> = {
  '(\\d+) acknowledged records? of .* lost\\. Take it back: kafka-lab undo': ([count], before, after) =>
    Number(count) === after.lost - before.lost,
  'No longer lost: (\\d+) records? of .*': ([count], before, after) => Number(count) === before.lost - after.lost,
  [`${nodes} (?:has|have) stopped\\.(?: .*)?`]: processIs('stopped'),
  [`${nodes} (?:has|have) crashed\\.(?: .*)?`]: processIs('killed'),
  [`${nodes} (?:is|are) frozen\\.(?: .*)?`]: processIs('paused'),
  [`${nodes} (?:(?:is|are) running again|(?:has|have) restarted|(?:was|were) frozen for a while)\\.`]:
    processIs('running'),
  [`${nodes} (?:has|have) restarted, but (?:has|have) not joined the cluster\\.`]: nodesThat(
    ({ process, state }) => process === 'running' && state !== 'alive',
  ),
  [`${nodes} (?:has|have) joined the cluster\\.`]: nodesThat(({ state }) => ['alive', 'silent'].includes(state)),
  [`The sessions? of ${nodes} (?:has|have) ended\\.`]: nodesThat(({ state }) => !['alive', 'silent'].includes(state)),
  [`The cluster (?:has not noticed|cannot notice) the failure of ${nodes} (?:yet|now)\\.`]: nodesThat(
    ({ state }) => state === 'silent',
  ),
  [`Not in the cluster yet: ${nodes}\\.`]: nodesThat(({ state }) => state === 'joining'),
  [`Still down: ${nodes}\\.`]: processIs('stopped', 'killed'),
  [`Still frozen: ${nodes}\\. .*`]: processIs('paused'),
  [`Still shutting down: ${nodes}\\.`]: processIs('running', 'paused'),
  [`Still catching up: ${nodes}\\.`]: ([text], _, { partitions }) =>
    idsIn(text!).every((id) => partitions.some(({ replicas, isr }) => replicas.includes(id) && !isr.includes(id))),
  [`The ISR still includes ${nodes}, .*`]: ([text], _, { partitions }) =>
    idsIn(text!).every((id) => partitions.some(({ isr }) => isr.includes(id))),
  '(\\S+) has no leader\\. .*': ([name], _, after) => hasNoLeader(named(after, name)),
  '(\\S+-\\d+): ((?:broker \\d+ leads|\\d+ of \\d+ replicas|The replicas|Writes with|all replicas).*)': judgePartition,
  [`(?:Still w|W)ithout a leader: ${some}\\.(?: .*)?`]: someWith(hasNoLeader),
  [`(?:Refusing writes with|Still refusing) acks=all: ${some}\\.(?: .*)?`]: someWith(refuses),
  'The preferred leader (?:takes over|does not lead) (\\d+ partitions|\\S+) (?:in|yet).*': ([text], _, after) => {
    const waiting = after.partitions.filter(awaitsPreferred);
    return text === (waiting.length === 1 ? waiting[0]!.name : `${waiting.length} partitions`);
  },
  'Leader (\\w+) -> (\\d+): (.*?)(?:, and (\\d+) more)?\\.': ([from, to, names, more = '0'], before, after) => {
    const moved = after.partitions
      .filter(({ name, leader }) => `${named(before, name).leader ?? 'none'} ${leader}` === `${from} ${to}`)
      .map(({ name }) => name);
    const listed = names!.split(', ');
    return from !== to && listed.every((name) => moved.includes(name)) && listed.length + Number(more) === moved.length;
  },
  [`Meanwhile offline for .* s: ${some}\\.`]: passed(hasNoLeader),
  [`Meanwhile refusing acks=all for .* s: ${some}\\.`]: passed(refuses),
  [`Meanwhile under-replicated for .* s: ${some}\\.`]: passed(lacksReplicas),
  [`With a new leader: ${some}\\.`]: ([text], before, after) =>
    isSomeOf(text!, after.partitions.filter(elected(before))),
  'Under-replicated: (\\d+) of (\\d+) partitions\\.': ([count, total], _, { partitions }) =>
    partitions.filter(isUnderReplicated).length === Number(count) && partitions.length === Number(total),
  'All replicas are in sync again\\.': (_, before, after) =>
    before.partitions.some(lacksReplicas) && !after.partitions.some(lacksReplicas),
  'Every partition of your topics has a leader again\\.': (_, __, after) => !after.partitions.some(hasNoLeader),
  'Your topics have enough replicas in sync for acks=all again\\.': (_, __, after) => !after.partitions.some(refuses),
  '(?:The clock moved by .*\\. Nothing else|Nothing) has changed\\.': (_, before, after) =>
    JSON.stringify(before) === JSON.stringify(after),
};

/** Events, the clock, the controller, and the commands that a report offers. */
const unjudged = new RegExp(
  '^(?:(?:Broker \\d+|Controller \\d+|ZooKeeper|Followers|Timer|\\S+-\\d+):|\\d+ similar events|The clock|' +
    'Let that time pass|' +
    'Wait |List the partitions|More has changed|Careful, |Pending, |Faults that remain|ZooKeeper is|No controller is|' +
    'The quorum has not|\\w+ \\d+ is the active controller)',
);

const drawnRow = /^ {4}(?:broker \d+ {2}|lost {2}|\| is the)/;

/** The sentences of a report, without its drawings. */
export function sentencesOf(rows: readonly string[]): readonly string[] {
  const text = rows.filter((row) => !drawnRow.test(row)).join('\n');
  return text === '' ? [] : text.replaceAll(/\n +/g, ' ').split('\n');
}

/** What is false in a report, or missing. `judged` gets the pattern of each sentence that was checked. */
export function faultsOf(rows: readonly string[], before: Facts, after: Facts, judged = new Set<string>()): string[] {
  const faults: string[] = [];
  const sentences = sentencesOf(rows);
  for (const sentence of sentences) {
    const pattern = Object.keys(checks).find((each) => new RegExp(`^${each}$`).test(sentence));
    if (pattern === undefined) {
      if (!unjudged.test(sentence)) faults.push(`unknown: ${sentence}`);
      continue;
    }
    judged.add(pattern);
    const words = new RegExp(`^${pattern}$`).exec(sentence)!.slice(1);
    if (!checks[pattern]!(words, before, after)) faults.push(`false: ${sentence}`);
  }
  const text = sentences.join('\n');
  for (const address of text.match(/(?<=Connect to .*)localhost:\d+/g) ?? [])
    if (after.nodes.find((node) => node.address === address)?.state !== 'alive') faults.push(`false: ${address}`);
  if (after.lost > before.lost && !/^\d+ acknowledged/.test(text)) faults.push('missing: the loss, as the first line');
  const has = (problem) => after.partitions.some((each) => problem(each) && !problem(named(before, each.name) ?? each));
  if (has(hasNoLeader) && !/has no leader|Without a leader/.test(text)) faults.push('missing: no leader');
  if (has(refuses) && !/acks=all fail|Refusing/.test(text)) faults.push('missing: refused writes');
  if (after.partitions.some(elected(before)) && !/leads now|new leader|Leader \w+ ->|More has changed/.test(text))
    faults.push('missing: an election');
  if (rows.length > 10 || rows.some((row) => row.length > 80)) faults.push('too large');
  return faults;
}
