import type { Command } from 'commander';
import type { ReassignOptions } from '../features/advice/rehearse/reassign';
import type { LossOptions, RehearseOptions } from '../features/advice/rehearse/rehearse';
import type { CliContext } from '../features/common/command/context';
import { formatOption, nodeIds, wholeNumber } from './arguments';
import { example } from './help';

/** The page loads this code only when a visitor needs it. */
const loadRehearsals = () => import('../features/advice/rehearse/rehearse');

/**
 * `kafka-lab rehearse`: runs a failure, a restart or a reassignment on a temporary copy of the cluster, and reports the
 * effects. The report has an "outage" for each partition that had no leader or was below min.insync.replicas.
 */
export function addRehearseCommand(program: Command, context: CliContext): void {
  const rehearse = program
    .command('rehearse')
    .description('try a failure, a restart or a reassignment in a dry run; your cluster does not change')
    .addHelpText(
      'after',
      example('kafka-lab rehearse lose 3', 'kafka-lab rehearse restart', 'kafka-lab rehearse reassign plan.json'),
    );
  rehearse
    .command('lose')
    .purpose('reads', { on: 'node' })
    .argument('[id...]', 'ids of the brokers that die at the same time', nodeIds)
    .description('show which partitions go offline, refuse writes or lose records if brokers die')
    .option('--rack <name>', 'all brokers of this rack die', (rack, earlier: readonly string[] = []) => [
      ...earlier,
      rack,
    ])
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse lose 3', 'kafka-lab rehearse lose 2 3 --format json'))
    .action(async (ids: readonly number[], options: LossOptions) =>
      (await loadRehearsals()).rehearseLoss(context, ids, options),
    );
  rehearse
    .command('restart')
    .purpose('reads', { on: 'node' })
    .argument('[id...]', 'ids of the brokers in the order of the restart; default: all running brokers by id', nodeIds)
    .description('restart the brokers one after another, and show what is interrupted meanwhile')
    .option('--safe-order', 'choose the order: lagging brokers first, the controller last')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText(
      'after',
      example(
        'kafka-lab rehearse restart',
        'kafka-lab rehearse restart 3 1 2',
        'kafka-lab rehearse restart --safe-order',
      ),
    )
    .action(async (ids: readonly number[], options: RehearseOptions) =>
      (await loadRehearsals()).rehearseRestart(context, ids, options),
    );
  rehearse
    .command('reassign')
    .purpose('reads')
    .argument('<plan>', 'the file for --reassignment-json-file of kafka-reassign-partitions')
    .description('show whether a reassignment completes, how much it copies and how long it takes')
    .option('--throttle <bytes>', 'bytes per second that each broker may send and receive', wholeNumber(1))
    .option('--additional', 'start the plan although another reassignment is running')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse reassign plan.json --throttle 50000000'))
    .action(async (plan: string, options: RehearseOptions & ReassignOptions) =>
      (await loadRehearsals()).rehearseReassignment(context, plan, options),
    );
}
