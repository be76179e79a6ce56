import { unlessFailed } from '../../base/unlessFailed';
import { readStatements } from './parser/commands';
import { Scanner } from './parser/scanner';
import type { CommandNode, SimpleCommand, Statements, Word } from './syntax';

/** `wait` is any other command that may take time. `branch` ends a branch, so the next step need not follow it. */
type Step = 'stop' | 'start' | 'wait' | 'branch';

/**
 * Whether a script runs `kafka-server-start` directly after `kafka-server-stop`. False if it may also wait between
 * the two somewhere, or if we cannot read it.
 */
export function startsRightAfterStop(script: string): boolean {
  const surroundings = { firstLine: 1, aliasOf: () => undefined, warn: () => undefined };
  const statements = unlessFailed(() => readStatements(new Scanner(script, surroundings, readStatements)));
  const steps = [...stepsOf(statements ?? [], new Map())].join(' ');
  return steps.includes('stop start') && !/stop (?:branch )*wait (?:wait |branch )*start/.test(steps);
}

type Functions = Map<string, readonly Step[]>;

/** The steps in the order of the text. A call stands for the steps of its function. */
function* stepsOf(statements: Statements, functions: Functions): Iterable<Step> {
  for (const { pipelines } of statements) {
    for (const command of pipelines.flatMap(({ commands }) => commands)) yield* stepsOfCommand(command, functions);
  }
}

function* stepsOfCommand(command: CommandNode, functions: Functions): Iterable<Step> {
  switch (command.type) {
    case 'Simple':
      return yield* stepsOfCall(command, functions);
    case 'Function':
      return void functions.set(command.name, shortened([...stepsOfCommand(command.body, functions)]));
    case 'Group':
    case 'Subshell':
    case 'For':
    case 'CountingFor':
      return yield* stepsOf(command.body, functions);
    case 'While':
    case 'Until':
      yield 'wait';
      return yield* stepsOf([...command.condition, ...command.body], functions);
    case 'If':
      for (const { condition, body } of [...command.clauses, { condition: [], body: command.elseBody }]) {
        yield* stepsOf([...condition, ...body], functions);
        yield 'branch';
      }
      return;
    case 'Case':
      for (const { body } of command.items) {
        yield* stepsOf(body, functions);
        yield 'branch';
      }
      return;
    default:
      yield 'wait';
  }
}

/** Functions that call each other twice would double their steps with each level. */
const maxStepsOfFunction = 1000;
const shortened = (steps: readonly Step[]): readonly Step[] =>
  steps.length > maxStepsOfFunction ? ['stop', 'wait', 'start'] : steps;

const launchers = ['nohup', 'exec', 'command'];
const instantCommands = ['echo', 'printf', 'true', ':', 'cd', 'date', 'exit'];

function stepsOfCall({ words, source }: SimpleCommand & CommandNode, functions: Functions): readonly Step[] {
  const name = words.map(textOf).find((word) => !launchers.includes(word));
  const script = /(?:^|\/)kafka-server-(stop|start)(?:\.sh)?$/.exec(name ?? '')?.[1];
  if (script) return [script as Step];
  const isInstant = (name === undefined || instantCommands.includes(name)) && !/\$\((?!date\b)|`/.test(source);
  return functions.get(name ?? '') ?? (isInstant ? [] : ['wait']);
}

/** A word's text, with `?` for each expansion. So "$KAFKA_HOME/bin/kafka-server-stop.sh" keeps its name. */
function textOf(word: Word): string {
  const texts = word.map((part) => {
    if (part.type === 'DoubleQuoted') return textOf(part.parts);
    return part.type === 'Literal' || part.type === 'Quoted' ? part.value : '?';
  });
  return texts.join('');
}
