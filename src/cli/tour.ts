import type { Command } from 'commander';
import type { ProfileId } from '../base/profiles/profile';
import { defaultProfileId } from '../base/profiles/profiles';
import type { CliContext } from '../features/common/command/context';
import { learn } from '../features/course/learn/learn';
import { runTour } from '../features/course/tour/tour';
import { example } from './help';
import { profileOption } from './profileOption';
import { promptOf } from './shell';

/** `kafka-lab tour`: a first lesson that runs automatically, on a temporary cluster. */
export function addTourCommand(program: Command, context: CliContext): void {
  program
    .command('tour')
    .purpose('reads')
    .description('show a first lesson on a temporary cluster, step by step')
    .addOption(profileOption("Kafka's version and mode").default(defaultProfileId))
    .option('--no-wait', 'show all steps at once')
    .addHelpText('after', example('kafka-lab tour', 'kafka-lab tour --profile 2.8-zk'))
    .action((options: { profile: ProfileId; wait: boolean }) =>
      runTour(context, options, () => learn(context, { format: 'text' }, promptOf(program, context))),
    );
}
