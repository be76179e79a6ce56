import { onlyCommandOf } from '../../../host/shell/syntax';
import { type CommandLine, isDefinition, type ScriptLine, wordsOfCommand } from './scriptLines';

/** A part of a script that becomes a step of a lab. */
export interface OutlineStep {
  /** The lines of the comment before it, without `#`. */
  readonly comment: readonly string[];
  readonly commands: string[];
  /** What the script asserts after these commands. */
  readonly checks: string[];
}

export interface ScriptOutline {
  /** The comments that are about the whole script. */
  readonly intro: readonly string[];
  readonly steps: readonly OutlineStep[];
}

/** Such as the `#` and the dashes of `# --- Stop the leader ---`. */
const decoration = /^[#=*\s-]+|\s[#=*\s-]+$/g;

/** A comment begins a step. So does a command after an `assert`, because a lab checks only at the end of a step. */
export function outlineOf(lines: readonly ScriptLine[]): ScriptOutline {
  const intro: string[] = [];
  const steps: OutlineStep[] = [];
  let comment: string[] = [];
  // The variables and functions at the top of a script are no step of their own.
  let hasOnlyDefinitions = false;
  for (const line of lines) {
    if (line.kind === 'comment') {
      if (/\p{L}/u.test(line.text)) comment.push(line.text.replace(decoration, ''));
      continue;
    }
    if (line.kind === 'gap') {
      if (steps.length === 0 && comment.length > 0) intro.push(...(intro.length > 0 ? [''] : []), ...comment.splice(0));
      continue;
    }
    const last = steps.at(-1);
    const staysInStep = line.kind === 'checks' || last?.checks.length === 0 || onlyPrints(line);
    if (!last || comment.length > 0 || !staysInStep) {
      steps.push({ comment, commands: hasOnlyDefinitions ? steps.pop()!.commands : [], checks: [] });
      hasOnlyDefinitions = comment.length === 0;
    }
    comment = [];
    hasOnlyDefinitions &&= line.kind === 'command' && isDefinition(line);
    if (line.kind === 'checks') steps.at(-1)!.checks.push(...line.checks);
    else steps.at(-1)!.commands.push(line.text);
  }
  return { intro, steps: comment.length > 0 ? [...steps, { comment, commands: [], checks: [] }] : steps };
}

function onlyPrints({ statements }: CommandLine): boolean {
  const command = onlyCommandOf(statements);
  return wordsOfCommand(command)[0] === 'echo' && command!.redirections.length === 0;
}
