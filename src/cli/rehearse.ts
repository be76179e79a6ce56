import { setFlagsFromString } from 'node:v8';
import type { Command } from 'commander';
import { clusterFileIn } from '../runtime/clusterPaths';
import type { ClusterSession } from '../runtime/clusterSession';
import { saveCluster } from '../runtime/savedClusters';
import { inScratchFolder } from '../runtime/scratchFolder';
import { printEnvelope } from '../text/envelope';
import { CheckFailed, type CliContext, CliUsageError, causeOf } from './context';
import { type FormatOption, formatOption } from './format';
import { example } from './help';
import { nodeIds } from './nodeChanges';
import { terminalCanvas } from './overview/canvas';
import { lossLines, orderLines, restartLines } from './rehearse/lines';
import type { Outage } from './rehearse/outages';
import { countsOf } from './rehearse/ranking';
import { type ReassignOptions, reassign } from './rehearse/reassign';
import { reassignLines } from './rehearse/reassignLines';
import { loseBrokers, type Restart, restartBrokers } from './rehearse/trials';
import { wholeNumber } from './wholeNumber';

interface RehearseOptions extends FormatOption {
  readonly all?: boolean;
  readonly safeOrder?: boolean;
}

/**
 * `kafka-lab rehearse`: runs a failure, a restart or a reassignment on a temporary copy of the cluster, and reports the
 * effects. The report has an "outage" for each partition that had no leader or was below min.insync.replicas.
 */
export function addRehearseCommand(program: Command, context: CliContext): void {
  const rehearse = program
    .command('rehearse')
    .description('try a failure, a restart or a reassignment on a temporary copy; your cluster does not change')
    .addHelpText(
      'after',
      example('kafka-lab rehearse lose 3', 'kafka-lab rehearse restart', 'kafka-lab rehearse reassign plan.json'),
    );
  rehearse
    .command('lose')
    .argument('<id...>', 'ids of the brokers that die at the same time', nodeIds)
    .description('show which partitions go offline, refuse writes or lose records if brokers die')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse lose 3', 'kafka-lab rehearse lose 2 3 --format json'))
    .action(async (ids: readonly number[], { all = false, format }: RehearseOptions) => {
      const canvas = await terminalCanvas(context);
      const loss = await onCopy(context, (session) => loseBrokers(session, causeOf(context), [...new Set(ids)]));
      const { outages, ...summary } = loss;
      if (format === 'json')
        return printEnvelope(context.print, 'rehearsed-loss', {
          ...summary,
          ...countsOf(outages),
          // `printEnvelope` prints an iterator item by item, which needs less memory than an array.
          partitions: outages.values(),
        });
      for (const line of lossLines(loss, canvas, all)) context.out(line);
      return undefined;
    });
  rehearse
    .command('restart')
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
    .action(async (ids: readonly number[], { all = false, format, safeOrder }: RehearseOptions) => {
      const order = ids.length > 0 ? [...new Set(ids)] : undefined;
      if (safeOrder && order) throw new CliUsageError(["option '--safe-order' cannot be used with ids of brokers"]);
      const canvas = await terminalCanvas(context);
      const result = await onCopy(context, (session) =>
        restartBrokers(session, causeOf(context), safeOrder ? 'safe' : order),
      );
      const { restarts, ...summary } = result;
      if (format === 'json')
        return printEnvelope(context.print, 'rehearsed-restart', {
          ...summary,
          brokers: restarts.map(({ outages, ...restart }) => ({ ...restart, ...countsOf(outages) })),
          partitions: outagesWithBroker(restarts),
        });
      if (safeOrder) for (const line of orderLines(result, canvas)) context.out(line);
      for (const line of restartLines(result, canvas, all)) context.out(line);
      return undefined;
    });
  rehearse
    .command('reassign')
    .argument('<plan>', 'the file for --reassignment-json-file of kafka-reassign-partitions')
    .description('show whether a reassignment completes, how much it copies and how long it takes')
    .option('--throttle <bytes>', 'bytes per second that each broker may send and receive', wholeNumber(1))
    .option('--additional', 'start the plan although another reassignment is running')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse reassign plan.json --throttle 50000000'))
    .action(async (plan: string, options: RehearseOptions & ReassignOptions) => {
      const canvas = await terminalCanvas(context);
      const result = await reassign(context, plan, options);
      if (options.format === 'json')
        printEnvelope(context.print, 'rehearsed-reassignment', { ...result, partitions: result.partitions.values() });
      else for (const line of reassignLines(result, canvas, options.all === true)) context.out(line);
      // The result is already printed. CheckFailed only makes the command end with an error code.
      if (!result.isComplete) throw new CheckFailed();
    });
}

function* outagesWithBroker(restarts: readonly Restart[]): Iterable<Outage & { readonly broker: number }> {
  for (const { broker, outages } of restarts) for (const outage of outages) yield { broker, ...outage };
}

/** Runs `action` on a copy of the cluster. The copy has a manual clock, so that the times are exact. */
function onCopy<T>(context: CliContext, action: (session: ClusterSession) => T): Promise<T> {
  // Saves memory. A rehearsal keeps the state of all partitions, and V8 lets the heap grow to four times its live data.
  setFlagsFromString('--heap-growing-percent=50');
  return inScratchFolder('trial', async (folder) => {
    const copy = clusterFileIn(folder);
    saveCluster(context.path, copy, context.wallClock);
    return context.withCluster(copy, (session) => {
      session.setClockMode('manual');
      return action(session);
    });
  });
}
