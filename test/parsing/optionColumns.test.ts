import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { ToolVersion } from '../../src/parsing/toolVersion';
import { optionColumn } from './layouts';
import { parsers, toolProfiles } from './tools';

/**
 * The left column of the real tool's usage text, wrapped like there. Blank rows are omitted, because their number
 * depends on the descriptions, and those are ours.
 */
function realColumn(version: ToolVersion, tool: string): string | undefined {
  const file = new URL(`./optionColumns/${version}/${tool}.txt`, import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
}

function ourColumn(version: ToolVersion, tool: string): string {
  const profile = toolProfiles[version];
  const noFile = (): undefined => undefined;
  const empty = parsers[tool]!([], profile, noFile);
  const help = empty.kind === 'usage' ? empty : parsers[tool]!(['--help'], profile, noFile);
  const lines = help.lines.map((line) => line.text);
  return optionColumn(lines);
}

const recorded = (['2.8', '3.9', '4.1', '4.3'] as const).flatMap((version) =>
  Object.keys(parsers).flatMap((tool) => (realColumn(version, tool) === undefined ? [] : [[tool, version] as const])),
);

test.each(recorded)('%s %s', (tool, version) => {
  expect(ourColumn(version, tool)).toBe(realColumn(version, tool));
});
