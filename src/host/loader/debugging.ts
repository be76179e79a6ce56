import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import { gunzipSync } from 'node:zlib';
import type { CodeCache } from './codeCache';

// With KAFKA_LAB_DEBUG, the same minified modules run, but stack traces name their sources. This file becomes
// dist/debugging.cjs, so that a normal start does not read it.

/** From this offset on, a module's text comes from this line and this function. The top level has the index -1. */
export type Span = readonly [offset: number, line: number, functionIndex: number];

/** Where a module of the table comes from. A library has only its name. */
export interface ModuleSource {
  readonly name: string;
  readonly functions?: readonly string[];
  readonly spans?: readonly Span[];
}

/** Compiles each module under a name with its index, which the code cache cannot do, because it joins modules. */
export function debuggingCompiler(dist: string): CodeCache {
  const table = readFileSync(join(dist, 'modules.js'), 'latin1').split('\n// next module\n');
  const packedSources = readFileSync(join(dist, 'sources.json.gz'));
  let sources: readonly ModuleSource[] | undefined;
  // A program that imports kafka-lab may have its own format.
  const format = Error.prepareStackTrace ?? ((error, frames) => [error, ...frames].join('\n    at '));
  Error.stackTraceLimit = Math.max(Error.stackTraceLimit, 50);
  Error.prepareStackTrace = (error, frames): unknown => {
    const stack: unknown = format(error, frames);
    if (typeof stack !== 'string') return stack;
    sources ??= JSON.parse(gunzipSync(packedSources).toString()) as ModuleSource[];
    return withSources(stack, table, sources);
  };
  return { compile: (index) => runInThisContext(table[index]!, `kafka-lab-module-${index}`), save: () => undefined };
}

const moduleFrame = /(?<=^ +at )(async )?.*kafka-lab-module-(\d+):(\d+):(\d+)\)?$/gm;

/** Rewrites each frame of a module as `function (file:line)`. */
export function withSources(stack: string, table: readonly string[], sources: readonly ModuleSource[]): string {
  return stack.replace(moduleFrame, (_, prefix: string | undefined, index: string, line: string, column: string) => {
    const { name, functions, spans } = sources[Number(index)]!;
    const earlierLines = table[Number(index)]!.split('\n', Number(line) - 1);
    const offset = earlierLines.reduce((sum, { length }) => sum + length + 1, Number(column) - 1);
    const span = spans?.findLast(([start]) => start <= offset);
    const place = span ? `${name}:${span[1]}` : name;
    const functionName = span && functions?.[span[2]];
    return (prefix ?? '') + (functionName ? `${functionName} (${place})` : place);
  });
}
