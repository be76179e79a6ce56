import { join } from 'node:path';
import { namesIn } from '../projectFiles';

/** Ordinary scripts, with the exit code that each gave twice on Kafka 4.3.1. 2 means that its set-up has failed. */
export const plainScripts = Object.entries({ right: 0, harmful: 1 }).flatMap(([kind, exitCode]) => {
  const folder = join(import.meta.dirname, 'plainScripts', kind);
  return namesIn(folder).map((name) => ({ name, path: join(folder, name), exitCode }));
});

/** Another program's wait cannot move a simulated clock. */
export const scriptsWithOurWaits = plainScripts.filter(({ name }) => !name.includes('perl'));
