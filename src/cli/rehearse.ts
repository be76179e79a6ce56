import type { Command } from 'commander';
import type { ClusterSession } from '../runtime/clusterSession';
import { printEnvelope } from '../text/envelope';
import { type CliContext, causeOf } from './context';
import { withTrials } from './explain/trials';
import { example, type FormatOption, formatOption } from './format';
import { nodeIds } from './nodeChanges';
import { terminalCanvas } from './overview/canvas';
import { lossLines, restartLines } from './rehearse/lines';
import type { Outage } from './rehearse/outages';
import { countsOf } from './rehearse/ranking';
import { loseBrokers, type Restart, restartBrokers } from './rehearse/trials';

interface RehearseOptions extends FormatOption {
  readonly all?: boolean;
}

/** `kafka-lab rehearse`: tries on a temporary copy what would happen to the partitions. */
export function addRehearseCommand(program: Command, context: CliContext): void {
  const rehearse = program
    .command('rehearse')
    .description('try on a temporary copy what a failure or a restart does; your cluster does not change')
    .addHelpText('after', example('kafka-lab rehearse lose 3', 'kafka-lab rehearse restart'));
  rehearse
    .command('lose')
    .argument('<id...>', 'ids of the brokers that die at the same time', nodeIds)
    .description('show which partitions lose their leader, writes or records if brokers die')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse lose 3', 'kafka-lab rehearse lose 2 3 --format json'))
    .action(async (ids: readonly number[], { all = false, format }: RehearseOptions) => {
      const canvas = await terminalCanvas(context);
      const loss = await onCopy(context, (session) => loseBrokers(session, causeOf(context), [...new Set(ids)]));
      const { outages, ...facts } = loss;
      if (format === 'json')
        return printEnvelope(context.print, 'rehearsed-loss', {
          ...facts,
          ...countsOf(outages),
          partitions: outages.values(),
        });
      for (const line of lossLines(loss, canvas, all)) context.out(line);
      return undefined;
    });
  rehearse
    .command('restart')
    .description('restart the brokers one after another, and show what is interrupted meanwhile')
    .option('--all', 'print all lines of a long list')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab rehearse restart'))
    .action(async ({ all = false, format }: RehearseOptions) => {
      const canvas = await terminalCanvas(context);
      const restarts = await onCopy(context, (session) => restartBrokers(session, causeOf(context)));
      if (format === 'json')
        return printEnvelope(context.print, 'rehearsed-restart', {
          brokers: restarts.map(({ outages, ...restart }) => ({ ...restart, ...countsOf(outages) })),
          partitions: partitionsOf(restarts),
        });
      for (const line of restartLines(restarts, canvas, all)) context.out(line);
      return undefined;
    });
}

function* partitionsOf(restarts: readonly Restart[]): Iterable<Outage & { readonly broker: number }> {
  for (const { broker, outages } of restarts) for (const outage of outages) yield { broker, ...outage };
}

/** Does something with a copy of the cluster whose clock moves only when told, so that the times are exact. */
function onCopy<T>(context: CliContext, action: (session: ClusterSession) => T): Promise<T> {
  return withTrials(context, async (tryOut) => {
    const result = await tryOut([], (session) => {
      session.setClockMode('manual');
      return { value: action(session) };
    });
    return result!.value;
  });
}
