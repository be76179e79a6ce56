import { splitShellWords } from '../../../base/text/typedWords';
import { needsMoreInput } from '../../../host/shell/needsMoreInput';
import { parseCheck } from '../../common/checks/check';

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

/** A lab has its own cluster, clock and folder, and no command ends it. */
const setUpLine = new RegExp(
  `^(?:${[
    String.raw`set [-+][\w +-]+`,
    '(?:export |unset )?(?:KAFKA_LAB_HOME|LC_ALL)\\b[^;&]*',
    'trap .* EXIT',
    String.raw`eval "\$\(kafka-lab env\b.*\)"`,
    String.raw`cd "?\$\((?:dirname|mktemp)\b[^;&]*`,
    'exit(?: 0)?',
  ].join('|')})$`,
);
const leadingInit = /^kafka-lab(?:\.sh)? init\b(?:'[^']*'|"[^"]*"|\\.|>&|[^'"\\;&|])*(?:$|&&\s*|;\s*)/s;
const exitAfterFailure = /\s*\|\|\s*exit(?: \d+)?\s*$/;
const reactionToAssert = /\s+(?:\|\||&&\s*echo\b)[^|]*$/s;

/** Such a command does nothing that a learner could watch. */
const definition =
  /^(?:(?:export |readonly )?\w+=(?:'[^']*'|"[^"`(]*"|[^\s;(`])*(?:;\s*|$))+$|^(?:function \w|[\w-]+ ?\(\))/;

/** The text of the file that a `source` command reads. Undefined if it is unknown. */
type ReadSourced = (command: string) => string | undefined;

/** A comment begins a step. So does a command after an `assert`, because a lab checks only at the end of a step. */
export function outlineOf(script: string, readSourced: ReadSourced): ScriptOutline {
  const intro: string[] = [];
  const steps: OutlineStep[] = [];
  let comment: string[] = [];
  let hasInit = false;
  const endCommentOfIntro = () => {
    if (steps.length === 0 && comment.length > 0) intro.push(...(intro.length > 0 ? [''] : []), ...comment.splice(0));
  };
  for (const part of withSourcedFiles(script.replace(/^#!.*/, ''), readSourced)) {
    if (part.startsWith('#')) {
      if (/\p{L}/u.test(part) && !part.startsWith('# shellcheck'))
        comment.push(part.replace(/^[#=*\s-]+|\s[#=*\s-]+$/g, ''));
      continue;
    }
    let command = part.replace(exitAfterFailure, '');
    if (!hasInit && leadingInit.test(command)) [command, hasInit] = [command.replace(leadingInit, ''), true];
    if (command === '' || setUpLine.test(command)) {
      endCommentOfIntro();
      continue;
    }
    const checks = checksOf(command);
    const last = steps.at(-1);
    const staysInStep = checks !== undefined || last?.checks.length === 0 || /^echo [^|>]*$/.test(command);
    if (!last || comment.length > 0 || !staysInStep) {
      // The variables and functions at the top of a script are no step of their own.
      const hasOnlyDefinitions =
        last?.comment.length === 0 && last.checks.length === 0 && last.commands.every((each) => definition.test(each));
      steps.push({ comment, commands: hasOnlyDefinitions ? steps.pop()!.commands : [], checks: [] });
    }
    comment = [];
    if (checks) steps.at(-1)!.checks.push(...checks);
    else steps.at(-1)!.commands.push(command);
  }
  return { intro, steps: comment.length > 0 ? [...steps, { comment, commands: [], checks: [] }] : steps };
}

/** A lab has no other files, so the commands of a sourced one take the place of its `source`. */
function withSourcedFiles(script: string, readSourced: ReadSourced): readonly string[] {
  return [...partsOf(script)].flatMap((part) => {
    const sourced = /^(?:source|\.) [^;&|]+$/.test(part) ? readSourced(part) : undefined;
    return sourced === undefined ? [part] : [...partsOf(sourced)].filter((each) => !/^(?:#|$)/.test(each));
  });
}

/** The comments, empty lines and whole commands. */
function* partsOf(script: string): Iterable<string> {
  let open: string | undefined;
  for (const line of script.split('\n')) {
    const text = open === undefined ? line.trimStart() : `${open}\n${line}`;
    open = !text.startsWith('#') && needsMoreInput(text) ? text : undefined;
    if (open === undefined) yield text.trimEnd();
  }
  if (open !== undefined) yield open;
}

/** Undefined unless the command is a `kafka-lab assert` whose checks are known before it runs. */
function checksOf(command: string): readonly string[] | undefined {
  const { words, needsShell } = splitShellWords(command.replace(/\s+#[^'"]*$/, '').replace(reactionToAssert, ''));
  const [name, verb, ...checks] = words;
  const isAssert = name === 'kafka-lab' && verb === 'assert' && !needsShell && checks.length > 0;
  return isAssert && checks.every((check) => parseCheck(check).ok) ? checks : undefined;
}
