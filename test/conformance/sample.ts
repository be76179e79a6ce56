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
  ...['reassign', 'members', 'transactions', 'quorum'],
];

/**
 * Divides the recordings of a folder. `npm test` replays the core, and `test:full` the others.
 * @param scenarios the core. A name without a profile stands for every profile
 */
export function dividedRecordings(
  folder?: string,
  scenarios = coreScenarios,
): { core: Recording[]; others: Recording[] } {
  const all = recordings(folder);
  const isCore = ({ profile, name }: Recording) => scenarios.includes(name) || scenarios.includes(`${profile}/${name}`);
  return { core: all.filter(isCore), others: all.filter((each) => !isCore(each)) };
}

/** Recordings of commands and faults that were drawn at random. A name has the subject and the seed. */
export const generatedFolder = join(import.meta.dirname, 'generated');

const coreOfGenerated = ['2.8-zk/elections-1', '4.3-kraft/entities-1'];

/** Like `dividedRecordings`, for the generated ones. */
export function dividedGenerated(): { core: Recording[]; others: Recording[] } {
  return dividedRecordings(generatedFolder, coreOfGenerated);
}
