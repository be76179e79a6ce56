import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import type { FormatOption } from '../features/common/command/printing/output';
import { migrateBack, migrateNext, printMigrationStatus } from '../features/operations/migration';
import { formatOption } from './arguments';
import { example } from './help';

/** `kafka-lab migrate`: migrates the cluster from ZooKeeper to KRaft, one phase at a time (KIP-866). */
export function addMigrateCommand(program: Command, context: CliContext): void {
  const migrate = program
    .command('migrate')
    .description('move a ZooKeeper cluster to KRaft, one phase at a time (profile 3.9-zk)')
    .addHelpText(
      'after',
      example('kafka-lab migrate next', 'zookeeper-shell localhost:2181 get /migration', 'kafka-lab migrate rollback'),
    );
  migrate
    .command('status')
    .purpose('reads')
    .description('show the phases and which one the cluster is in')
    .addOption(formatOption())
    .addHelpText('after', example('kafka-lab migrate status'))
    .action((options: FormatOption) => printMigrationStatus(context, options));
  migrate
    .command('next')
    .purpose('changes')
    .description('start the next phase')
    .addHelpText('after', example('kafka-lab migrate next'))
    .action(() => migrateNext(context));
  migrate
    .command('rollback')
    .purpose('changes')
    .description('go back to ZooKeeper; impossible after the last phase')
    .addHelpText('after', example('kafka-lab migrate rollback'))
    .action(() => migrateBack(context));
}
