import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Recording, recordings } from './transcript';

/**
 * Whether a recording is marked `# by-hand`. It starts its own nodes from `bin/`, also in the background, and watches
 * them in /proc. So only a GNU shell on Linux can replay it.
 */
export function isByHand({ path }: Recording): boolean {
  return /^# by-hand$/m.test(readFileSync(path, 'utf8'));
}

/** The commands that the project was made for, and the rules that keep data safe. */
const coreScenarios = [
  ...['topics-describe', 'configs-topics', 'leader-election', 'unclean', 'seed-failover', 'min-isr', 'elr'],
  ...['reassign', 'members', 'transactions', 'quorum', 'zookeeper-down', 'zookeeper-requests'],
];

/**
 * These reach nearly every branch of the tools for topics, settings, elections, reassignments, groups
 * and offsets. Their other profiles reach little more.
 */
const toolScenarios = [
  ...['members-that-stay', 'offset-bounds', 'reassign-throttles', 'setting-precedence', 'group-resets'],
  ...['zookeeper-entities', 'zookeeper-option', 'zookeeper-door', 'reassign-waiting', 'usage', 'rare-answers'],
  ...['several-and-missing', 'names-that-miss', 'edge-arguments', '4.3-kraft/one-server-down'],
  ...['causes', 'disks', 'own-links', 'zookeeper-more', 'assignments-by-hand'].map((name) => `2.8-zk/${name}`),
  ...['3.9-kraft/configs-probe', '3.9-kraft/group-tools'],
  ...[
    ...['causes-tools', 'configs-brokers', 'consumer-protocol', 'data-offsets', 'disks-throttled', 'first-day'],
    ...['group-tools', 'loggers', 'topics-alter-delete', 'topics-create', 'users'],
  ].map((name) => `4.3-kraft/${name}`),
];

/**
 * Divides the recordings of a folder. `npm test` replays the core, and `test:full` the others.
 * @param scenarios the core. A name without a profile stands for every profile
 */
export function dividedRecordings(
  folder?: string,
  scenarios = [...coreScenarios, ...toolScenarios],
): { core: Recording[]; others: Recording[] } {
  const all = recordings(folder);
  const isCore = ({ profile, name }: Recording) => scenarios.includes(name) || scenarios.includes(`${profile}/${name}`);
  return { core: all.filter(isCore), others: all.filter((each) => !isCore(each)) };
}

/** Recordings of commands and faults that were drawn at random. A name has the subject and the seed. */
export const generatedFolder = join(import.meta.dirname, 'generated');

const coreOfGenerated = [
  '2.8-zk/elections-1',
  '2.8-zk/entities-602',
  '3.9-kraft/topics-7302',
  '4.3-kraft/entities-1',
  '4.3-kraft/offsets-1',
  '4.3-kraft/reassignments-1',
];

/** Like `dividedRecordings`, for the generated ones. */
export function dividedGenerated(): { core: Recording[]; others: Recording[] } {
  return dividedRecordings(generatedFolder, coreOfGenerated);
}
