import type { ParseOutcome } from '../parsing/parseOutcome';
import type { Tool, ToolCall, ToolCluster, ToolContext } from './tool';

/** All that a tool needs to print its help or a random id. */
export interface BareContext extends Pick<ToolContext, 'argv' | 'profile' | 'out' | 'err' | 'write' | 'noteParsed'> {
  readonly environment?: {
    readonly random: Partial<ToolCluster['environment']['random']>;
    readonly clock?: { readonly nowMs: number };
  };
}

/** Runs a tool that only parses its arguments and prints. */
export async function runWithoutCluster(tool: Tool, context: BareContext): Promise<number> {
  return tool({ readFile: () => undefined, ...context } as BareContext as ToolContext);
}

class ParsingEnded extends Error {
  constructor(readonly parsed: ParseOutcome<unknown>) {
    super();
  }
}

/** What a tool's parser makes of these arguments. The command does not run. Undefined for a tool without a parser. */
export async function parseOnly(tool: Tool, call: ToolCall): Promise<ParseOutcome<unknown> | undefined> {
  const ignore = () => undefined;
  // A default value can be random, and a tool can log before it parses.
  const environment = { random: { nextInt: () => 0 }, clock: { nowMs: 0 } };
  const noteParsed = (parsed: ParseOutcome<unknown>) => {
    throw new ParsingEnded(parsed);
  };
  try {
    await runWithoutCluster(tool, { ...call, environment, noteParsed, out: ignore, err: ignore, write: ignore });
    return undefined;
  } catch (error) {
    if (error instanceof ParsingEnded) return error.parsed;
    throw error;
  }
}
