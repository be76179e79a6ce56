import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import type { StartOptions } from '../features/course/practice/commands/start';
import { formatOption, wholeNumber } from './arguments';
import { example } from './help';
import { profileOption } from './profileOption';
import { promptOf } from './shell';

const maxSeed = 1_000_000_000;

const verbs = [
  ['status', 'show the exercise again'],
  ['check', 'judge the exercise: exit code 0, or 1 with the reason'],
  ['answer', 'answer the question of the exercise'],
  ['hint', 'name the tool, then the hard part, then the command'],
  ['solution', 'show the usual commands; the exercise then returns soon'],
  ['next', 'go on to the next exercise if this one is done'],
  ['skip', 'give up and see the solution; the exercise returns soon'],
  ['reset', 'begin the exercise again'],
  ['quit', 'leave the round; commands use your lab or cluster again'],
] as const;

/** `kafka-lab practice`: short exercises that return after days. */
export function addPracticeCommand(program: Command, context: CliContext): void {
  const subjectHelp = 'topics, configs, brokers, elections, groups, records or moves; or an id, a file or a folder';
  const practice = program
    .command('practice')
    .purpose('reads')
    .description("practise Kafka's commands from memory, in ten short exercises")
    .enablePositionalOptions()
    .argument('[subject...]', subjectHelp)
    .option('--seed <number>', 'the same seed gives everyone the same round', wholeNumber(1, maxSeed))
    .addOption(profileOption('the release of all exercises; default: it changes'))
    .option('--yes', 'run the commands without asking')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab practice', 'kafka-lab practice configs elections --seed 42'))
    .action(async (names: readonly string[], options: StartOptions) => {
      const { practise } = await import('../features/course/practice/commands/start');
      return practise(context, names, options, promptOf(program, context));
    });
  const add = (name: string, description: string, words = name) =>
    practice
      .command(name)
      .purpose('reads')
      .description(description)
      .addOption(formatOption())
      .addHelpText('after', example(`kafka-lab practice ${words}`));
  add('list', 'list the exercises, and when each one returns')
    .argument('[subject...]', subjectHelp)
    .action(async (names: readonly string[], options: FormatOption) =>
      (await import('../features/course/practice/commands/list')).listExercises(context, names, options),
    );
  for (const [name, description] of verbs) {
    const command = add(name, description, name === 'answer' ? 'answer 2' : name);
    if (name === 'answer') command.argument('[value...]', 'the value that the exercise asks for');
    command.action(async () =>
      (await import('../features/course/practice/commands/verbs'))[name](context, command.opts(), command.args),
    );
  }
}
