import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { ToolVersion } from '../../../src/kafka/parsing/toolVersion';
import { namesIn } from '../../projectFiles';
import { helpLayout } from './layouts';
import { parsers, toolProfiles } from './tools';

/**
 * The recorded help of the real tools, with one folder for each version. A block in a file has the line "$ COMMAND",
 * the layout of the help, and the line "= EXIT_CODE". The layout is the help without its descriptions (`helpLayout`).
 */
const root = `${import.meta.dirname}/helpLayouts/`;
const readNoFile = () => undefined;

describe.each(['2.8', '3.9', '4.1', '4.3'] as const)('%s', (version: ToolVersion) => {
  const blocks = namesIn(root + version).flatMap((file) =>
    readFileSync(`${root}${version}/${file}`, 'utf8').trimEnd().split('\n\n'),
  );
  test.each(blocks.map((block) => block.split('\n')))('%s', (command, ...recorded) => {
    const [tool, ...argv] = command.slice('$ '.length).split(' ');
    const help = parsers[tool!]!(argv, toolProfiles[version], readNoFile);
    const lines = help.lines.map((line) => line.text);
    const status = help.kind === 'usage' ? `= ${help.exitCode}` : help.kind;
    expect([...helpLayout(lines), status]).toEqual(recorded);
  });
});
