import type { Message } from '../../../../base/text/phrase';
import type { Finding } from '../format/finding';
import { type Lab, scenariosOf } from '../format/lab';
import { toolsIn } from '../running/literalCommand';
import { commandsIn, solutionOf } from '../running/solutions';

const writtenFile = /(?:>>?|\btee(?: -a)?) *['"]?(?:\.\/)?((?:\/tmp\/|\/lab\/)?[\p{L}\w][\p{L}\w./-]*)/gu;
const assignedVariable = /(?:^|[\s;&|(])([A-Za-z_]\w*)=|\b(?:for|read(?: -r)?) (\w+)/g;

/**
 * The set-up runs in a shell of its own. The learner's shell gets none of its variables, and only Kafka's tools find
 * its files. `lab run` has one shell for everything, so it does not notice that.
 */
export function missingAtPrompt(lab: Lab): readonly Finding[] {
  const findings = new Map<string, Finding>();
  for (const scenario of scenariosOf(lab)) {
    const setup = [...lab.frontMatter.variants[scenario.variant]!];
    const typed = [...commandsIn(lab.intro, scenario)];
    for (const step of lab.steps) {
      setup.push(...step.setup);
      for (const command of solutionOf(step, scenario)) {
        typed.push(command);
        for (const [name, message] of missingFor(command, setup, typed, lab.frontMatter.operator))
          if (!findings.has(name)) findings.set(name, { line: step.line, message, lines: [] });
      }
    }
  }
  return [...findings.values()];
}

/** @param hasFiles the learner works in the folder with the set-up's files */
function missingFor(
  command: string,
  setup: readonly string[],
  typed: readonly string[],
  hasFiles: boolean,
): ReadonlyMap<string, Message> {
  const onlyInSetup = (pattern: RegExp) =>
    namesIn(setup, pattern).filter((name) => !namesIn(typed, pattern).includes(name));
  const missing = new Map<string, Message>();
  for (const name of onlyInSetup(assignedVariable))
    if (new RegExp(`\\$\\{?${name}\\b`).test(command))
      missing.set(name, ["only the set-up has the variable {0}. Set it in a step's commands too", name]);
  for (const name of onlyInSetup(writtenFile))
    if (!hasFiles && isNeededInFolder(name, command))
      missing.set(name, [
        "the set-up writes {0}, but the learner's folder does not get it. Write it in a step's commands",
        name,
      ]);
  return missing;
}

function namesIn(commands: readonly string[], pattern: RegExp): readonly string[] {
  return commands.flatMap((command) => Array.from(command.matchAll(pattern), (found) => found[1] ?? found[2]!));
}

/** Whether the command uses the file in another way than as a plain name in an option of one of Kafka's tools. */
function isNeededInFolder(file: string, command: string): boolean {
  return command.split(/(?<!\\)\n|[|;&]|\$\(/).some((part) => {
    const words = part.split(/[\s'"=()]+|(?<=<)|(?=<)/).filter(Boolean);
    const at = words.findIndex((word) => word === file || word === `./${file}`);
    if (at < 0) return false;
    // The tool may follow words such as `while`, `!` or `timeout 5`.
    return file.includes('/') || words[at - 1] === '<' || toolsIn(words.slice(0, at).join(' ')).length === 0;
  });
}
