import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { OutputLine } from '../../../src/kafka/parsing/parseOutcome';
import type { ToolVersion } from '../../../src/kafka/parsing/toolVersion';
import { withoutUsage } from './layouts';
import { parsers, toolProfiles } from './tools';

/** A real tool's answer to wrong arguments. Usage texts are replaced by `<usage>`, and stack frames are omitted. */
interface Answer {
  readonly version: ToolVersion;
  readonly tool: string;
  readonly argv: readonly string[];
  readonly stdout: readonly string[];
  readonly stderr: readonly string[];
  readonly status: number;
}

const answers = readFileSync(new URL('./facts/wrongArguments.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as Answer);

/** The lines of one stream, with `<usage>` instead of a usage text. */
function condense(lines: readonly OutputLine[], stream: OutputLine['stream']): readonly string[] {
  return withoutUsage(lines.filter((line) => line.stream === stream).map((line) => line.text));
}

test.each(answers.map((answer) => [`${answer.tool} ${answer.version} ${answer.argv.join(' ')}`, answer] as const))(
  '%s',
  (_, answer) => {
    const readNoFile = () => undefined;
    const outcome = parsers[answer.tool]!(answer.argv, toolProfiles[answer.version], readNoFile);
    if (outcome.kind === 'usage') {
      expect(condense(outcome.lines, 'stdout')).toEqual(answer.stdout);
      expect(condense(outcome.lines, 'stderr')).toEqual(answer.stderr);
      expect(outcome.exitCode).toBe(answer.status);
    } else {
      expect(outcome.kind).toBe('error');
      const shown = [...answer.stdout, ...answer.stderr].join('\n');
      expect(shown).toContain(outcome.kind === 'error' ? outcome.message : '');
    }
  },
);
