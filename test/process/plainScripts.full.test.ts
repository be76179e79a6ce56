import { readFileSync } from 'node:fs';
import { describe, test } from 'vitest';
import { shellQuote } from '../../src/base/text/shell';
import { everyNth } from '../long';
import { hasGnuShell } from '../machine';
import { plainScripts, scriptsWithOurWaits } from './plainScripts';
import { Sandbox } from './sandbox';

async function runScript(path: string, line: string, environment = {}) {
  const sandbox = new Sandbox();
  try {
    // The sandbox puts only the tools on the PATH that the line names.
    const tools = readFileSync(path, 'utf8')
      .match(/\bkafka-[a-z-]+/g)!
      .join(' ');
    return await sandbox.startShell(`${line} ${shellQuote(path)} # ${tools}`, environment);
  } finally {
    sandbox.remove();
  }
}

describe.runIf(hasGnuShell)('a plain script gives the exit code of Kafka', () => {
  // They mostly sleep, so they run side by side. The seed is the only difference between two runs, so each has one.
  test.concurrent.for(plainScripts.map((script, index) => ({ ...script, SEED: index % 2 ? '7' : '' })))(
    'in real time: $name',
    async ({ path, exitCode, SEED }, { expect }) => {
      const answer = await runScript(path, 'bash', { SEED });
      expect(answer.exitCode, answer.stdout + answer.stderr).toBe(exitCode);
    },
  );

  // Both lines order the jobs of a real bash alike. With the first one, each tool is a process.
  const ways = {
    'eval "$(kafka-lab env --clock)"; bash': everyNth(4, scriptsWithOurWaits),
    'kafka-lab shell': scriptsWithOurWaits,
  };
  for (const [line, scripts] of Object.entries(ways)) {
    test.for(scripts)(`with ${line}: $name`, async ({ path, exitCode }, { expect }) => {
      const answer = await runScript(path, line);
      expect(answer.exitCode, answer.stdout + answer.stderr).toBe(exitCode);
    });
  }
});
