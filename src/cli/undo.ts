import type { Command } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { redoCommands, undoCommands } from '../features/operations/undo';
import { wholeNumber } from './arguments';
import { example } from './help';

/** `kafka-lab undo`: reverts the latest commands that changed the cluster. Kafka itself has no undo. */
export function addUndoCommand(program: Command, context: CliContext): void {
  program
    .command('undo')
    .purpose('changes')
    .argument('[n]', 'number of commands to take back', wholeNumber(1), 1)
    .description('take back the last command that changed the cluster; Kafka itself has no undo')
    .addHelpText('after', example('kafka-lab broker kill 1', 'kafka-lab undo'))
    .action((count: number) => undoCommands(context, count));
}

/** `kafka-lab redo`: repeats the changes that undo reverted. */
export function addRedoCommand(program: Command, context: CliContext): void {
  program
    .command('redo')
    .purpose('changes')
    .argument('[n]', 'number of commands to repeat', wholeNumber(1), 1)
    .description('repeat the command that undo took back last')
    .addHelpText('after', example('kafka-lab broker kill 1', 'kafka-lab undo', 'kafka-lab redo'))
    .action((count: number) => redoCommands(context, count));
}
