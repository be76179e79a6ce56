import { printEnvelope } from '../../base/text/envelope';
import type { Phrase } from '../../base/text/phrase';
import { runWaiting } from '../../base/waiting';
import { migrationPhases } from '../../sim/cluster/zookeeper/migrationState';
import type { MigrationPhase } from '../../sim/model/records';
import {
  enterNextPhase,
  type Migration,
  nextPhase,
  openForMigration,
  rollBackMigration,
} from '../../sim/operations/migration';
import { type CliContext, causeOf } from '../common/command/context';
import { localized, userTranslator } from '../common/command/language';
import type { FormatOption } from '../common/command/printing/output';

const phaseDescriptions: Readonly<Record<MigrationPhase, Phrase>> = {
  'not-started': ['ZooKeeper has the metadata, and a broker is the controller'],
  'controllers-provisioned': [
    'KRaft controllers run with zookeeper.metadata.migration.enable and wait for the brokers',
  ],
  'brokers-in-migration-mode': [
    'the brokers restarted with the migration enabled, and with the addresses of the KRaft controllers',
  ],
  'dual-write': [
    'a KRaft controller is active. It has copied the metadata, and writes every change to KRaft and to ZooKeeper',
  ],
  'brokers-in-kraft': ['the brokers restarted in KRaft mode. ZooKeeper still gets every change, so you can go back'],
  finalised: ['the controllers no longer use ZooKeeper. You cannot go back'],
};

/** `kafka-lab migrate status` */
export function printMigrationStatus(context: CliContext, { format }: FormatOption): void {
  const { phase } = openForMigration(context.open).read((view) => view.migration());
  if (format === 'json') return printEnvelope(context.print, 'migration', { phase, next: nextPhase(phase) ?? null });
  const translate = userTranslator(context);
  for (const each of migrationPhases)
    context.out(translate(['{0} {1}: {2}', each === phase ? '>' : ' ', each, phaseDescriptions[each]]));
}

/** `kafka-lab migrate next` */
export async function migrateNext(context: CliContext): Promise<void> {
  printPhase(context, await runWaiting(enterNextPhase(migrationOf(context))));
}

/** `kafka-lab migrate rollback` */
export async function migrateBack(context: CliContext): Promise<void> {
  await runWaiting(rollBackMigration(migrationOf(context)));
  printPhase(context, 'not-started');
}

function migrationOf(context: CliContext): Migration {
  return {
    open: context.open,
    cause: causeOf(context),
    onRestart: (done, total) => context.reportProgress({ task: ['Restarting brokers'], done, total }),
  };
}

function printPhase(context: CliContext, phase: MigrationPhase): void {
  context.out(localized(context, ['{0}: {1}', phase, phaseDescriptions[phase]]));
}
