import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { isCause, stackFrame } from '../../../src/features/course/labs/masks/condense';
import { helpLayout, optionColumn, withoutUsage } from '../../kafka/parsing/layouts';
import { namesIn } from '../../projectFiles';
import { fetchRelease } from '../release';
import type { Fact } from './fact';
import { versions } from './java';

/** The name of a release in options and facts: "3.9" for 3.9.2. */
type Minor = '2.8' | '3.9' | '4.1' | '4.3';

interface WrongArguments {
  readonly version: Minor;
  readonly tool: string;
  readonly argv: readonly string[];
}

function run(minor: Minor, tool: string, argv: readonly string[]) {
  const { bin } = fetchRelease(versions.find((version) => version.startsWith(minor))!);
  const { stdout, stderr, status } = spawnSync(join(bin, `${tool}.sh`), argv, { encoding: 'utf8', timeout: 120_000 });
  return { stdout: toLines(stdout), stderr: toLines(stderr), status };
}

const toLines = (text: string) => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

const folder = join(import.meta.dirname, '..', '..', 'kafka', 'parsing');
const minors: readonly Minor[] = ['2.8', '3.9', '4.1', '4.3'];
const filesOf = (kind: string) =>
  minors.flatMap((minor) =>
    namesIn(join(folder, kind, minor)).map((file) => ({ minor, tool: file.replace('.txt', ''), file })),
  );

/**
 * The fact files about option parsers. Each `ask` runs the real tools, and returns the new content of its file. Its
 * argument is the current content, which has the commands to run again.
 */
export const toolFacts: readonly Fact[] = [
  ...filesOf('optionColumns').map(({ minor, tool, file }) => ({
    name: 'optionColumns',
    file: `test/kafka/parsing/optionColumns/${minor}/${file}`,
    ask: () => {
      // Without arguments most tools print their options. Others need --help.
      const answers = [[], ['--help']].map((argv) => run(minor, tool, argv));
      const shown = answers.flatMap(({ stdout, stderr }) => [stdout, stderr]);
      return optionColumn(shown.find((lines) => lines.some((line) => /^Option +Description/.test(line)))!);
    },
  })),
  ...filesOf('helpLayouts').map(({ minor, file }) => ({
    name: 'helpLayouts',
    file: `test/kafka/parsing/helpLayouts/${minor}/${file}`,
    ask: (currentContent: string) =>
      `${currentContent
        .trimEnd()
        .split('\n\n')
        .map((block) => {
          // The first line of a block is "$ TOOL ARGUMENTS".
          const [command] = block.split('\n') as [string];
          const [tool, ...argv] = command.slice(2).split(' ') as [string, ...string[]];
          const { stdout, stderr, status } = run(minor, tool, argv);
          return [command, ...helpLayout([...stdout, ...stderr]), `= ${status}`].join('\n');
        })
        .join('\n\n')}\n`,
  })),
  {
    name: 'wrongArguments',
    file: 'test/kafka/parsing/facts/wrongArguments.jsonl',
    ask: (currentContent) =>
      currentContent
        .trimEnd()
        .split('\n')
        .map((line) => {
          const { version, tool, argv } = JSON.parse(line) as WrongArguments;
          const { stdout, stderr, status } = run(version, tool, argv);
          const strip = (lines: readonly string[]) =>
            withoutUsage(lines.filter((each) => !stackFrame.test(each) && !isCause(each)));
          return `${JSON.stringify({ version, tool, argv, stdout: strip(stdout), stderr: strip(stderr), status })}\n`;
        })
        .join(''),
  },
];
