import type { Command, createCommandContext } from 'just-bash/browser';

// The shell uses programs of just-bash, such as find and diff. Its interpreter passes whole texts from one command to
// the next, so nothing could be printed while a command runs. Its parser misreads some words without an error, and
// loses the lines inside `$(...)`.

/** The programs that the shell takes from just-bash. The build leaves all others out (scripts/build/patches.mjs). */
export const utilityNames: readonly string[] = (
  'basename cat chmod cp diff dirname expand expr find hostname join ln ls md5sum mkdir mv nl paste readlink rev ' +
  'rm rmdir sha1sum sha256sum split stat strings touch tree unexpand'
).split(' ');

interface JustBash {
  program(name: string): Command;
  readonly createCommandContext: typeof createCommandContext;
}

let loading: Promise<JustBash> | undefined;

/** Loads just-bash, which is large, at the first call. */
export function justBash(): Promise<JustBash> {
  loading ??= load().catch((error: unknown) => {
    // A browser may have been offline, so the next line tries again.
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(): Promise<JustBash> {
  const { Bash, createCommandContext } = await import('just-bash/browser');
  // Its defence replaces global functions while it runs, and other commands of this process need them.
  const bash = new Bash({ defenseInDepth: false });
  // `exec` would run a program without telling whether its output is text or bytes, so the private table is used.
  const { commands } = bash as unknown as { commands: ReadonlyMap<string, Command> };
  return { program: (name) => commands.get(name)!, createCommandContext };
}
