import type { ConsoleEntry } from '../format/lab';
import { shapeOfCommand } from './callShape';

/**
 * The sample output that a terminal or the page shows for a command. A lab's file has the output of a pipe, but a
 * terminal draws `replication show` in another form. So that command gets no sample.
 */
export function shownSample({ command, expectedOutput }: ConsoleEntry): string {
  if (expectedOutput === '') return '';
  return shapeOfCommand(command).action === 'kafka-lab replication show' ? '' : expectedOutput;
}
