import { Argument, type Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import type { FinishOptions } from '../features/course/drills/commands/finish';
import { followChosenLanguage, showHint } from '../features/course/drills/commands/hint';
import { type ListOptions, listCauses, listDrills } from '../features/course/drills/commands/list';
import { diagnose, makeRequest, showApplications } from '../features/course/drills/commands/requests';
import { quitDrill, type StartOptions, showDrill, startDrill } from '../features/course/drills/commands/start';
import { maxLevel } from '../features/course/drills/incident/scenario';
import type { HandInOptions } from '../features/course/labs/commands/handIn';
import { formatOption, languageOption, refuseUnknownSubcommand, wholeNumber } from './arguments';
import { example } from './help';

/** `kafka-lab drill`: incidents with a hidden cause. */
export function addDrillCommand(program: Command, context: CliContext): void {
  const drill = program
    .command('drill')
    .purpose('reads')
    .description('find and repair the hidden cause of an incident; without a subcommand: show the alert')
    .enablePositionalOptions()
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab drill start', 'kafka-lab drill causes', 'kafka-lab drill quit'))
    .allowExcessArguments()
    .hook('preAction', () => followChosenLanguage(context))
    .action((options: FormatOption, command: Command) => {
      refuseUnknownSubcommand(command);
      return showDrill(context, options);
    });
  const add = (name: string, description: string, ...examples: readonly string[]) =>
    drill
      .command(name)
      .purpose('reads')
      .description(description)
      .allowExcessArguments(false)
      .addHelpText('after', example(...examples));
  add('start', 'start a drill on a cluster of its own', 'kafka-lab drill start --seed 42 --level 2')
    .argument('[drill]', "a drill's number, its file, or a folder with drills; default: the seed chooses")
    .option(
      '--seed <number>',
      'chooses the cause, the brokers, the topics and the release; default: random',
      wholeNumber(1),
    )
    .option('--level <number>', '1: one fault, 2: with a distraction, 3: two faults', wholeNumber(1, maxLevel), 1)
    .addOption(languageOption())
    .addOption(formatOption())
    .action((name: string | undefined, options: StartOptions) => startDrill(context, name, options));
  add('list', 'list the drills with your best scores', 'kafka-lab drill list')
    .argument('[folder]', "a folder with your team's drills")
    .addOption(languageOption())
    .addOption(formatOption())
    .action((folder: string | undefined, options: ListOptions) => listDrills(context, folder, options));
  add('apps', 'show the producers and consumers of the drill, with their logs', 'kafka-lab drill apps')
    .argument('[application]', 'show the settings and the log of only this one')
    .addOption(formatOption())
    .action((name: string | undefined, options: FormatOption) => showApplications(context, name, options));
  add('app', 'stop or start a producer or a consumer', 'kafka-lab drill app stop shipping')
    .purpose('changes')
    .addArgument(new Argument('<action>', 'what to do').choices(['stop', 'start']))
    .argument('<application>', 'a name that kafka-lab drill apps shows')
    .action((verb: string, name: string) => makeRequest(context, ['app', verb, name]));
  add(
    'repair',
    'ask a technician to repair one disk or one link',
    'kafka-lab drill repair disk 2',
    'kafka-lab drill repair link 1 3',
  )
    .purpose('changes')
    .addArgument(new Argument('<part>', 'what to repair').choices(['disk', 'link']))
    .argument('<id>', 'id of a node')
    .argument('[peer]', "the link's other end: id of a node, or controllers, zookeeper or clients")
    .action((part: string, id: string, peer: string | undefined) =>
      makeRequest(context, ['repair', part, id, ...(peer === undefined ? [] : [peer])]),
    );
  add('hint', 'show the next hint', 'kafka-lab drill hint').action(() => showHint(context));
  add('causes', 'list the causes that a diagnosis can name', 'kafka-lab drill causes')
    .addOption(languageOption())
    .addOption(formatOption())
    .action((options: ListOptions) => listCauses(context, options));
  add('diagnose', 'name the cause; this replaces your earlier diagnosis', 'kafka-lab drill diagnose slow-follower:2')
    .argument('<cause...>', 'CAUSE:WHERE, where WHERE is the id of a node, a topic or a group')
    .action((words: readonly string[]) => diagnose(context, words));
  add('finish', 'end the drill, and get the score and the debriefing', 'kafka-lab drill finish')
    .option('--give-up', 'finish without a diagnosis')
    .option('--full', 'show the whole debriefing on a terminal, also after the end of the drill')
    .addOption(formatOption())
    .action(async (options: FinishOptions) =>
      (await import('../features/course/drills/commands/finish')).finishDrill(context, options),
    );
  add(
    'hand-in',
    'write a file for your trainer: the seed and the commands of your last finished drill',
    'kafka-lab drill hand-in --name kim',
  )
    .option('--name <name>', 'your name; default: asked once on a terminal, else your user name')
    .option('--out <file>', 'the file to write; default: a file with your name in this folder')
    .action(async (options: HandInOptions) =>
      (await import('../features/course/exams/writeHandIn')).handInDrill(context, options),
    );
  add('quit', 'leave the drill, and return to your own cluster', 'kafka-lab drill quit').action(() =>
    quitDrill(context),
  );
}
