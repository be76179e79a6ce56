import type { Bash, Command, createCommandContext } from 'just-bash/browser';
import { FatalError, usageExitCode } from './errors';
import type { Statement } from './syntax';

// The shell uses two parts of just-bash: its parser, and programs such as find and diff. Its interpreter is not used,
// because that passes whole texts from one command to the next, so nothing could be printed while a command runs.

/** The programs that the shell takes from just-bash. The build leaves all others out (scripts/build/patches.mjs). */
export const utilityNames: readonly string[] = (
  'basename cat chmod cp diff dirname expand expr find hostname join ln ls md5sum mkdir mv nl paste readlink rev ' +
  'rm rmdir sha1sum sha256sum split stat strings touch tree unexpand'
).split(' ');

interface JustBash {
  /** @throws FatalError */
  parse(text: string): Promise<readonly Statement[]>;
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
  return { parse: parserOf(bash), program: (name) => commands.get(name)!, createCommandContext };
}

/** `Bash.transform` would change the spaces in the text. So a plugin takes the tree, and leaves nothing to execute. */
function parserOf(bash: Bash): JustBash['parse'] {
  bash.registerTransformPlugin({
    name: 'take-statements',
    transform: ({ ast }) => ({ ast: { ...ast, statements: [] }, metadata: { statements: ast.statements } }),
  });
  return async (text) => {
    const { metadata, stderr } = await bash.exec(text, { rawScript: true });
    if (stderr !== '') throw new FatalError(syntaxMessage(stderr), usageExitCode);
    return (metadata?.statements as Statement[] | undefined) ?? [];
  };
}

/** A message of the parser in the words of bash. */
function syntaxMessage(stderr: string): string {
  const message = stderr.trim().replace(/^bash: (?:syntax error: )?(?:Parse error at \d+:\d+: |line \d+: )?/, '');
  if (message.endsWith('got EOF')) return 'syntax error: unexpected end of file';
  return /syntax error|unexpected EOF/.test(message) ? message : `syntax error: ${message}`;
}
