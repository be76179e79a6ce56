import { describe, expect, it } from 'vitest';
import type { ProfileId } from '../../src/base/profiles/profile';
import { needBuild } from '../builtPackage.mjs';
import { hasGnuShell } from '../machine';
import { DirectCalls } from './directCalls';
import { needsScriptClock, type Replayed, replayWith } from './replay';
import { ReplayShell } from './replayShell';
import { dividedRecordings, isByHand } from './sample';
import { type Recording, readTranscript } from './transcript';

// Some recordings start the tools from other programs.
needBuild();

const canReplayByHand = hasGnuShell && process.platform === 'linux';

/**
 * Defines a test for each recording. The test runs the commands that were recorded on a real cluster, and compares the
 * output. These tests run one after the other, because all commands in a process share the working directory and the
 * streams.
 */
export function testRecordings(title: string, recordings: readonly Recording[]): void {
  // The folder that RECORDINGS names may have only a few recordings.
  describe.skipIf(recordings.length === 0)(title, () => {
    for (const recording of recordings)
      it.skipIf(isByHand(recording) && !canReplayByHand)(
        `${recording.profile}/${recording.name}: every command answers as recorded`,
        async () => {
          const { commands, differences } = await replay(recording);
          expect(commands).toBeGreaterThan(0);
          expect(differences).toEqual([]);
        },
        300_000,
      );
  });
}

/** Tests a profile's recordings that are not in the core. Each profile has a test file, so they run in parallel. */
export function testOtherRecordings(profile: ProfileId): void {
  testRecordings(
    'outside the core',
    dividedRecordings().others.filter((each) => each.profile === profile),
  );
}

async function replay(recording: Recording): Promise<Replayed> {
  const shell = new ReplayShell({ usesScriptClock: needsScriptClock(readTranscript(recording.path)) });
  // The recorder gave each command its own shell. A shared one would report the background jobs that were killed.
  const lineOf = isByHand(recording) ? (command: string) => `( ${command}\n)` : (command: string) => command;
  const direct = new DirectCalls(shell);
  const runner = isByHand(recording) || process.env.PORTABLE_SHELL ? shell : direct;
  try {
    return await replayWith(recording, (command, stdin) => runner.run(lineOf(command), stdin));
  } finally {
    direct.close();
    shell.remove();
  }
}
