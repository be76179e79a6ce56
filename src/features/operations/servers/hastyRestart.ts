import { array, is, number, object, string } from 'valibot';
import { unlessFailed } from '../../../base/unlessFailed';
import { replaceText } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import { currentCommand } from '../../../host/process/commandState';
import { startsRightAfterStop } from '../../../host/shell/commandOrder';
import { clusterFileIn, hastyStopFileOf } from '../../../storage/locations/clusterPaths';
import type { CliContext } from '../../common/command/context';

// Kafka's stop script only sends a signal, and ours returns after the shutdown. No wait of a script can be seen from
// outside, because `pgrep` or a closed port ends it at once. So the script's text decides, and never the real time.

const noteSchema = object({ script: string(), ids: array(number()) });

/** After a clean stop of these nodes. If the calling script goes on with a start, it leaves a note for that start. */
export function noteStoppingIds(cli: CliContext, ids: readonly number[]): void {
  const isOwnCluster = cli.path === clusterFileIn(cli.home);
  const script = isOwnCluster ? currentCommand().callingScript?.() : undefined;
  if (!script || !startsRightAfterStop(script.text)) return;
  // Without the note, the start works.
  unlessFailed(() => replaceText(hastyStopFileOf(cli.path), JSON.stringify({ script: script.identity, ids })));
}

/** The nodes whose old processes would still run at this start. It removes the note, so a second attempt works. */
export function takeStoppingIds(cli: CliContext): readonly number[] {
  const file = hastyStopFileOf(cli.path);
  const note: unknown = unlessFailed(() => JSON.parse(fileSystem().readText(file)));
  if (!is(noteSchema, note)) return [];
  fileSystem().removeIfExists(file);
  const { identity, callingScript } = currentCommand();
  // A shell may become its last command.
  return note.script === identity || note.script === callingScript?.()?.identity ? note.ids : [];
}
