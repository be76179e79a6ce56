import { type Command, Option } from 'commander';
import { printNoticeForClients } from '../features/advice/explain/hints/notices';
import { currentActivity } from '../features/common/activity/current';
import type { CliContext } from '../features/common/command/context';
import { isClusterHidden } from '../features/course/labs/attempt/hiddenCluster';
import {
  type ProduceOptions,
  produceRecords,
  produceWithoutWaiting,
  warnOfTransactionOptions,
} from '../features/operations/produce';
import { wholeNumber } from './arguments';
import { example } from './help';

/** In Kafka's protocol a partition is an int32, and a producer epoch is an int16. */
const maxPartition = 2 ** 31 - 1;
const maxProducerEpoch = 2 ** 15 - 1;

/** `kafka-lab produce`: writes records. It can also write a transaction, or act as a fenced (zombie) producer. */
export function addProduceCommand(program: Command, context: CliContext): void {
  program
    .command('produce')
    .purpose('changes', { on: 'topic', onCount: 1, targets: ['partition'] })
    .argument('<topic>', 'topic to write to')
    .argument('<value...>', 'one record for each value')
    .description('write records; with --transactional-id, write them in one transaction')
    .addOption(
      new Option('--acks <acks>', 'which replicas the producer waits for: none, the leader, or all in the ISR').choices(
        ['0', '1', 'all', '-1'],
      ),
    )
    .addOption(
      new Option('--no-wait', 'with acks=all: end at once, and let a later fetch confirm the write').conflicts(
        'transactionalId',
      ),
    )
    .option('--key <key>', 'key of all records')
    .option('--partition <number>', 'partition of all records', wholeNumber(0, maxPartition))
    .option('--transactional-id <id>', 'write one transaction under this id')
    .option(
      '--epoch <number>',
      'with --transactional-id: use this producer epoch; an old one simulates a zombie producer',
      wholeNumber(0, maxProducerEpoch),
    )
    .addOption(
      new Option('--end <how>', 'with --transactional-id: how to end the transaction; none leaves it open')
        .choices(['commit', 'abort', 'none'])
        .default('commit'),
    )
    .addHelpText(
      'after',
      example(
        'kafka-lab produce orders a b c --acks 1',
        'kafka-lab produce orders debit credit --transactional-id pay --end none',
        'kafka-lab produce orders refund --transactional-id pay',
        'kafka-lab produce orders late --transactional-id pay --epoch 0 || echo fenced',
      ),
    )
    .action(async (topic: string, values: readonly string[], typed: ProduceOptions, command: Command) => {
      const options = typed.acks === '-1' ? { ...typed, acks: 'all' } : typed;
      const given = ['end', 'epoch'].filter((name) => command.getOptionValueSource(name) === 'cli');
      if (options.transactionalId === undefined) warnOfTransactionOptions(context, given);
      if (!options.wait && (options.acks ?? 'all') === 'all')
        return produceWithoutWaiting(context, topic, values, options);
      await produceRecords(context, topic, values, options, {
        findReason: async (view, trace, firstOffset) => {
          if (currentActivity().isFromMemory || (await isClusterHidden(context.streams))) return undefined;
          const { produceReason } = await import('../features/advice/explain/hints/reasons/produceReason');
          return produceReason(view, { topic, partition: options.partition, trace, firstOffset });
        },
        describeNewTopic: async (view, canUndo) => {
          if (await isClusterHidden(context.streams)) return undefined;
          const { createdTopicNote } = await import('../features/advice/explain/hints/createdTopic');
          return createdTopicNote(view, topic, canUndo);
        },
      });
      return printNoticeForClients(context, { ...options, topic });
    });
}
