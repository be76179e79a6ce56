import { type Command, Option } from 'commander';
import { languageCodes } from '../base/text/language';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { requireInstalledTool } from '../features/common/command/installedTool';
import type { FormatOption } from '../features/common/command/printing/output';
import type { LintOptions } from '../features/course/labs/commands/lint';
import type { RunOptions } from '../features/course/labs/commands/run';
import type { RealOptions } from '../features/course/labs/commands/runReal';
import type { RecordOptions } from '../features/waysIn/scripts/recording/recordLab';
import { formatOption, invalidValue, refuseUnknownSubcommand, wholeNumber } from './arguments';
import { cliHelp } from './completion';
import { example } from './help';
import { profileOption } from './profileOption';

/** `kafka-lab lab`: the commands for learners and authors. Each one loads its libraries only when it runs. */
export function addLabCommand(program: Command, context: CliContext): void {
  const lab = program
    .command('lab')
    .purpose('reads')
    .description('take a lab or write one; without a subcommand: show your current step');
  // With positional options, a --format after a subcommand's name belongs to that subcommand, not to `lab`.
  lab
    .enablePositionalOptions()
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab lab list', 'kafka-lab lab start 1', 'kafka-lab lab'))
    .allowExcessArguments()
    .action(async (options: FormatOption, command: Command) => {
      const [word] = command.args;
      if (word !== undefined && /^\d+$/.test(word))
        throw new CliUsageError(['{0} (Did you mean {1}?)', ["unknown command '{0}'", word], `start ${word}`]);
      refuseUnknownSubcommand(command);
      return (await import('../features/course/labs/commands/start')).overview(context, options);
    });
  addLearnerCommands(lab, context);
  addClassCommands(lab, context);
  lab
    .command('new')
    .purpose('reads')
    .argument('<name>', 'id of the lab and name of its file: lowercase letters, digits and -')
    .description('for authors: record a lab, make one of a script, or create a small example')
    .option('--record', 'open a prompt on a new cluster; your commands and comments become the lab')
    .option('--from <script>', "take a script's commands, output and checks; each comment begins a step")
    .addOption(
      new Option('--translate <language>', 'with --record or --from: also write a translation').choices([
        'en',
        ...languageCodes,
      ]),
    )
    .addHelpText(
      'after',
      example(
        'kafka-lab lab new failover --record',
        'kafka-lab lab new crash --from crash.sh',
        'kafka-lab lab new my-lab',
      ),
    )
    .action(async (name: string, options: RecordOptions & { readonly record?: true }) => {
      if (options.record) {
        const { recordLab } = await import('../features/waysIn/scripts/recording/recordLab');
        return recordLab(context, name, options, {
          ownHelp: (names) => cliHelp(program, names, context),
          lint: (files) => lintFiles(context, files, { yes: true, format: 'text' }),
        });
      }
      if (options.from !== undefined) {
        const { createLabFromScript } = await import('../features/waysIn/scripts/labFromScript');
        return createLabFromScript(context, name, options.from, options);
      }
      if (options.translate) throw new CliUsageError(["option '{0}' needs '{1}'", '--translate', '--from']);
      return (await import('../features/course/labs/commands/new')).createLab(context, name);
    });
  lab
    .command('lint')
    .purpose('reads')
    .argument('<file...>', 'labs, drills, their translations, exams or exercises')
    .description('for authors: check that labs work as written, in every profile that they name')
    .option('--yes', 'run the commands without asking')
    .option('--shell', 'allow the file to run other programs')
    .option('--strict', 'treat warnings as errors')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab lab lint my-lab.md --yes'))
    .action((files: readonly string[], options: LintOptions) => lintFiles(context, files, options));
  lab
    .command('run')
    .purpose('reads')
    .argument('<file>', 'a Markdown file with console blocks')
    .description('run the console blocks of a file in a temporary folder, and compare the output')
    .option('--update', 'write the actual output into the file')
    .option('--yes', 'run the commands without asking')
    .option('--shell', 'allow the file to run other programs')
    .option('--strict', 'treat warnings as errors')
    .option('--real <brokers>', "run a lab on a real cluster, such as localhost:9092, with Kafka's own tools")
    .option('--kafka-home <folder>', 'the folder of an unpacked download of Apache Kafka')
    .option('--with <command>', 'a command that stops and starts real brokers, with {verb} and {id} in it')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab lab run my-lab.md --yes',
        'kafka-lab lab run my-lab.md --yes --update',
        "kafka-lab lab run my-lab.md --real localhost:9092 --kafka-home ~/kafka --with './node.sh {verb} {id}'",
      ),
    )
    .action(async (file: string, options: RunOptions & RealOptions) => {
      if (options.real === undefined) {
        if (options.kafkaHome !== undefined || options.with !== undefined)
          throw new CliUsageError(['--kafka-home and --with need --real']);
        return (await import('../features/course/labs/commands/run')).run(context, file, options);
      }
      const { kafkaHome, update } = options;
      requireInstalledTool('realCluster');
      if (kafkaHome === undefined) throw new CliUsageError(['--real needs --kafka-home, for the official tools']);
      if (update)
        throw new CliUsageError(['--update writes the output of the simulation. You cannot use it with --real']);
      return (await import('../features/course/labs/commands/runReal')).runReal(context, file, {
        ...options,
        real: options.real,
        kafkaHome,
      });
    });
}

async function lintFiles(context: CliContext, files: readonly string[], options: LintOptions): Promise<void> {
  const { lint } = await import('../features/course/labs/commands/lint');
  const { exerciseLinter } = await import('../features/course/practice/commands/lint');
  const { drillLinter } = await import('../features/course/drills/lint/lintDrill');
  const { examLinter } = await import('../features/course/exams/lintExam');
  return lint(context, files, options, drillLinter, examLinter, exerciseLinter);
}

function addLearnerCommands(lab: Command, context: CliContext): void {
  const add = (name: string, description: string, ...examples: readonly string[]) =>
    lab
      .command(name)
      .purpose('reads')
      .description(description)
      .addOption(formatOption())
      .addHelpText('after', example(...(examples.length > 0 ? examples : [`kafka-lab lab ${name}`])));
  const learnerActions = () => import('../features/course/labs/commands/learnerActions');
  const language = () =>
    new Option('--lang <language>', 'language of the text, such as ko; default: the locale').argParser((text) => {
      if (!/^[a-z]{2}$/.test(text)) throw invalidValue(['Write two letters, such as ko.']);
      return text;
    });
  add('list', 'list all labs, and your progress')
    .option('--all', 'on a terminal, list the labs of every track')
    .addOption(language())
    .action(async (options) => (await import('../features/course/labs/commands/list')).list(context, options));
  add('start', "begin or continue a lab; all commands then use the lab's cluster", 'kafka-lab lab start 1')
    .argument('<lab>', 'number or id from kafka-lab lab list, or a file')
    .addOption(profileOption("Kafka's version and mode, if the lab supports several"))
    .addOption(language())
    .option(
      '--seed <n>',
      'select a scenario of the lab; the same seed gives the same scenario',
      wholeNumber(/* min */ 1),
    )
    .option('--again', 'begin again, even if you are in the middle of the lab')
    .option('--yes', "run the lab's set-up commands without asking")
    .option('--shell', "allow the lab's set-up to run other programs")
    .action(async (name: string, options) =>
      (await import('../features/course/labs/commands/start')).start(context, name, options),
    );
  add('status', 'show the current step')
    .option('--full', 'also show the hidden commands, the sample output and its explanation')
    .action(async (options) => (await learnerActions()).status(context, options));
  add(
    'check',
    'check whether the step is done: exit code 0, or 1 with the reason',
    'kafka-lab lab check || echo not yet',
  ).action(async (options: FormatOption) => (await learnerActions()).check(context, options));
  add('hint', 'show the next hint').action(async (options: FormatOption) =>
    (await import('../features/course/labs/commands/hint')).hint(context, options),
  );
  add('solution', 'show the commands that solve the step').action(async (options: FormatOption) =>
    (await learnerActions()).solution(context, options),
  );
  add('answer', 'answer the question of the step', 'kafka-lab lab answer 2')
    .argument('[answer...]', 'number of a choice, or a value')
    .action(async (words: readonly string[], options) => (await learnerActions()).answer(context, words, options));
  add('next', 'go on to the next step if this one is done')
    .option('--shell', "allow the lab's set-up to run other programs")
    .action(async (options) => (await learnerActions()).next(context, options));
  add('skip', 'skip this step: kafka-lab runs its solution for you', 'kafka-lab lab start 1 && kafka-lab lab skip')
    .option('--shell', 'allow the solution to run other programs')
    .action(async (options) => (await learnerActions()).skip(context, options));
  add('back', 'go back to the beginning of the previous step').action(async (options: FormatOption) =>
    (await learnerActions()).returnToStep(context, options, (attempt) => attempt.back()),
  );
  add('goto', 'go to the beginning of a step; a later step skips those before it', 'kafka-lab lab goto 1')
    .argument('<step>', 'number of the step', wholeNumber(/* min */ 0))
    .option('--shell', 'allow the solution to run other programs')
    .action(async (number: number, options) => (await learnerActions()).goTo(context, number, options));
  add('reset', 'go back to the beginning of this step').action(async (options: FormatOption) =>
    (await learnerActions()).returnToStep(context, options, (attempt) => attempt.reset()),
  );
  add('review', 'ask the questions that you missed again, after growing intervals')
    .argument('[answer...]', 'number of a choice, or a value')
    .action(async (words: readonly string[], options: FormatOption) => {
      await (await import('../features/course/labs/commands/review')).review(context, words, options);
      (await import('../features/course/practice/commands/list')).mentionDueExercises(context);
    });
  add('quit', 'leave the lab; commands use your own cluster again').action(async (options: FormatOption) =>
    (await learnerActions()).quit(context, options),
  );
}

/** The commands for a training course: learners hand in their results, and the trainer prints a table of them. */
function addClassCommands(lab: Command, context: CliContext): void {
  lab
    .command('hand-in')
    .purpose('reads')
    .argument('[lab]', 'the number or id of a lab that you have begun; default: the current one')
    .description('write a file for your trainer: your progress, the results of the checks, your commands')
    .option('--all', 'put all labs, practice, finished drills and the exam of this folder into one file')
    .option('--name <name>', 'your name; default: asked once on a terminal, else your user name')
    .option('--out <file>', 'the file to write; default: NAME-LAB.json in this folder')
    .addHelpText('after', example('kafka-lab lab hand-in --name kim', 'kafka-lab lab hand-in --all --name kim'))
    .action(async (name: string | undefined, options) => {
      const practice = (await import('../features/course/practice/round/schedule')).practiceState(context);
      if (!options.all)
        return (await import('../features/course/labs/commands/handIn')).handIn(context, name, options, practice);
      if (name !== undefined) throw new CliUsageError(['name a lab or use --all, but not both']);
      return (await import('../features/course/exams/writeHandIn')).handInAll(context, options, practice);
    });
  lab
    .command('report')
    .purpose('reads')
    .argument('<file...>', 'files from learners, or folders with such files')
    .description('for trainers: show what a class missed, and the results of each learner')
    .addOption(
      new Option(
        '--format <format>',
        'text for people, html for a projector, csv for spreadsheets, json for scripts; default: text',
      ).choices(['text', 'html', 'csv', 'json']),
    )
    .addOption(
      new Option(
        '--by <subject>',
        'show only the learners or only the questions; person, and learner on a terminal, give one row for each name',
      ).choices(['learner', 'person', 'question']),
    )
    .option(
      '--out <file>',
      'write a file; without --format, .html gives a page, .json gives JSON, and any other name gives CSV',
    )
    .option('--exam <file>', "the exam's file with the answers, to grade its hand-ins")
    .option('--drills <folder>', "a folder with your team's drills, to replay their hand-ins")
    .addHelpText(
      'after',
      example(
        'kafka-lab lab report .',
        'kafka-lab lab report . --out class.html',
        'kafka-lab lab report . --out class.csv',
      ),
    )
    .action(async (files: readonly string[], options) => {
      const { report } = await import('../features/course/labs/report/report');
      const { ReplayGrader } = await import('../features/course/exams/grading');
      return report(context, files, options, new ReplayGrader(context, options));
    });
}
