import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import {
  answerQuestion,
  type NextOptions,
  nextTask,
  type StartOptions,
  showTask,
  startExam,
  switchExamLanguage,
} from '../features/course/exams/takeExam';
import type { HandInOptions } from '../features/course/labs/commands/handIn';
import { formatOption, languageOption, refuseUnknownSubcommand } from './arguments';
import { example } from './help';

/** `kafka-lab exam`: a trainer's list of questions and drills. */
export function addExamCommand(program: Command, context: CliContext): void {
  const exam = program
    .command('exam')
    .purpose('reads')
    .description('take an exam with questions and drills; without a subcommand: show your task')
    .enablePositionalOptions()
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab exam start example'))
    .allowExcessArguments()
    .hook('preAction', () => switchExamLanguage(context))
    .action((options: FormatOption, command: Command) => {
      refuseUnknownSubcommand(command);
      return showTask(context, options);
    });
  const add = (name: string, description: string, call: string) =>
    exam
      .command(name)
      .purpose('reads')
      .description(description)
      .allowExcessArguments(false)
      .addHelpText('after', example(call));
  add('start', 'begin an exam', 'kafka-lab exam start example')
    .argument('<exam>', 'the file from your trainer, or: example')
    .addOption(languageOption())
    .option('--again', 'discard an exam that you have not handed in')
    .addOption(formatOption())
    .action((name: string, options: StartOptions) => startExam(context, name, options));
  add('answer', 'answer the question; this replaces your earlier answer', 'kafka-lab exam answer 2')
    .argument('<choice>', 'number of a choice')
    .addOption(formatOption())
    .action((number: string, options: FormatOption) => answerQuestion(context, number, options));
  add('next', 'end this task for good, and go on to the next one', 'kafka-lab exam next')
    .option('--skip', 'go on without an answer or a diagnosis')
    .addOption(formatOption())
    .action((options: NextOptions) => nextTask(context, options));
  add('hand-in', 'write a file for your trainer: your answers and commands', 'kafka-lab exam hand-in --name kim')
    .option('--name <name>', 'your name; default: asked once on a terminal, else your user name')
    .option('--out <file>', 'the file to write; default: a file with your name in this folder')
    .action(async (options: HandInOptions) =>
      (await import('../features/course/exams/writeHandIn')).handInExam(context, options),
    );
}
