import { type Release, releases } from '../../base/profiles/releases';
import { type CallOption, callOption, type ParsedWords, type Purpose } from '../../base/typedCall';
import { parseArgparse } from './argparse4j';
import { parseJopt } from './joptSimple';
import type { GivenOption, Grammar, Reading } from './reading';

/** What a tool declares beside its options, so that no other code must guess it from the tool's name. */
export interface ToolSyntax extends Purpose {
  /** Undefined for a script without a parser of joptsimple or argparse4j. */
  readonly grammar?: (release: Release) => Grammar;
  /** The tool runs until its input ends or it is stopped, so a signal is its usual end. */
  readonly isEndless?: true;
  /** What it prints if all goes well. Default: a text. */
  readonly prints?: 'records' | 'nothing';
  /** For a tool whose grammar does not say everything. `parsed` is what the grammar gives. */
  readonly refine?: (parsed: ParsedWords, argv: readonly string[]) => ParsedWords;
}

/** Lessons and hand-ins have calls of all releases. So this takes the newest release that understands most words. */
export function parsedWords({ grammar, refine }: ToolSyntax, argv: readonly string[]): ParsedWords {
  let best: ParsedWords = { verbs: [], options: [], operands: [], strayWords: argv };
  for (const release of releases.toReversed()) {
    if (!grammar || best.strayWords.length === 0) break;
    const parsed = parseWith(grammar(release), argv);
    if (parsed.strayWords.length < best.strayWords.length) best = parsed;
  }
  return refine?.(best, argv) ?? best;
}

function parseWith(grammar: Grammar, argv: readonly string[]): ParsedWords {
  const reading: Reading = { argv, grammar, given: [], strayAt: [], skipsMistakes: true };
  if ('arguments' in grammar) parseArgparse('', grammar, argv, reading);
  else parseJopt(grammar, argv, reading);
  const { command, given } = reading;
  const usedAt = new Set([command?.at, ...given.flatMap(({ at, valueAt }) => [at, valueAt])]);
  return {
    verbs: command ? [command.name] : [],
    options: given.map((option) => optionOf(option, grammar)),
    operands: [],
    strayWords: argv.filter((word, at) => !usedAt.has(at) && word !== '--'),
  };
}

/** joptsimple ignores the case of a value that is one of a list. */
function optionOf({ name, value }: GivenOption, grammar: Grammar): CallOption {
  const option = callOption(name, value);
  const ignoresCase = !('arguments' in grammar) && grammar.some((each) => each.name === name && each.argument?.oneOf);
  return ignoresCase ? { ...option, value: option.value.toLowerCase() } : option;
}

/** The help texts of an option, such as --topic, in all releases and all commands of a tool. */
export function optionHelp({ grammar }: ToolSyntax, option: string): readonly string[] {
  const helpIn = (each: Grammar): readonly string[] => {
    if (!('arguments' in each))
      return each.filter(({ name }) => `--${name}` === option).map(({ description }) => description);
    const own = each.arguments.flatMap((entry) => ('arguments' in entry ? entry.arguments : entry));
    const inCommands = each.commands?.parsers.flatMap(helpIn) ?? [];
    return [...own.filter(({ flags }) => flags.includes(option)).map(({ help }) => help), ...inCommands];
  };
  return grammar ? releases.flatMap((release) => helpIn(grammar(release))) : [];
}
