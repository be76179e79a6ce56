import { type Command, Option } from 'commander';
import { type CliContext, CliUsageError } from '../features/common/command/context';
import { drillLinks } from '../features/course/drillLinks';
import { maxLevel } from '../features/course/drills/incident/scenario';
import { type OpenOptions, open } from '../features/course/share/open';
import { type ShareOptions, share } from '../features/course/share/share';
import { wholeNumber } from './arguments';
import { example } from './help';
import { profileOption } from './profileOption';

/** `kafka-lab share`: prints a link to the cluster, to a lab or to a drill. */
export function addShareCommand(program: Command, context: CliContext): void {
  program
    .command('share')
    .purpose('reads')
    .description('print a link that contains the cluster, or names a lab or a drill')
    .option('--site <address>', 'address of the site that opens the link; default: KAFKA_LAB_SITE')
    .addOption(new Option('--lab [lab]', "a lab's number or id; default: the active lab").conflicts('drill'))
    .option('--drill [drill]', "a drill's number or id; default: the current drill, or the seed chooses")
    .option('--seed <number>', 'with --lab or --drill: chooses the scenario', wholeNumber(1))
    .option('--level <number>', 'with --drill: the level; default: 1', wholeNumber(1, maxLevel))
    .addOption(profileOption("with --lab: Kafka's version and mode"))
    .addHelpText(
      'after',
      example('kafka-lab share', 'kafka-lab share --lab 1', 'kafka-lab share --drill --seed 42 --level 2'),
    )
    .action((options: ShareOptions) => share(context, options, drillLinks));
}

/** `kafka-lab open`: loads a link, and moves between opened links and the user's own work. */
export function addOpenCommand(program: Command, context: CliContext): void {
  program
    .command('open')
    .purpose('reads')
    .argument('[link...]', 'a link, - for standard input, or the name of an opened link; default: list them')
    .description('load a link of kafka-lab share; your own work stays as it is')
    .option('--yes', 'run the commands without asking')
    .addOption(new Option('--back', 'return to your own work').conflicts('delete'))
    .option('--delete <name>', 'delete an opened link with your work in it')
    .addHelpText(
      'after',
      example('kafka-lab share > link.txt', 'kafka-lab open "$(cat link.txt)" --yes', 'kafka-lab open --back'),
    )
    .action((pieces: readonly string[], options: OpenOptions) => {
      if (pieces.length > 0 && (options.back || options.delete !== undefined))
        throw new CliUsageError(['--back and --delete cannot be used with a link']);
      return open(context, pieces, options, drillLinks);
    });
}
