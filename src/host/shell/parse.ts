import type { Context } from './context';
import { justBash } from './justBash';
import { parsePlainScript } from './plainScript';
import type { Statement } from './syntax';

/** @throws FatalError if the syntax is wrong */
export async function parse(text: string): Promise<readonly Statement[]> {
  if (/^\s*(?:#.*)?$/.test(text)) return [];
  return parsePlainScript(text) ?? (await justBash()).parse(text);
}

/** Runs commands in the shell of the context, as `eval` does. */
export async function runText(context: Context, text: string): Promise<number> {
  return context.runner.runStatements(context, await parse(text));
}
