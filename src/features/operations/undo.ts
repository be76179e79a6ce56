import { countPhrase, fixedCommand, type Phrase } from '../../base/text/phrase';
import { shellText } from '../../base/text/shell';
import type { UndoRedoResult } from '../../sim/model/store';
import { renewMarkers } from '../common/command/cluster/markedDirs';
import { type CliContext, CliRefusal } from '../common/command/context';
import { printWrapped } from '../common/command/printing/output';

/** `kafka-lab undo` */
export function undoCommands(context: CliContext, count: number): void {
  const session = context.open();
  const nowMs = session.currentTimeMs;
  const commands = requireCommands(session.undo(count), 'take back', 'undo');
  renewMarkers(context, session);
  for (const { words, startMs } of commands)
    printWrapped(context, ['Took back: {0} (it ran {1}, cluster time)', shellText(words), agePhrase(nowMs - startMs)]);
}

/** `kafka-lab redo` */
export function redoCommands(context: CliContext, count: number): void {
  const session = context.open();
  const commands = requireCommands(session.redo(count), 'repeat', 'redo');
  renewMarkers(context, session);
  for (const { words } of commands) printWrapped(context, ['Repeated: {0}', shellText(words)]);
}

/**
 * Returns the commands that were undone or redone. The kind 'taken' means that the undo or redo succeeded.
 * @throws CliRefusal if fewer commands are available than the user requested
 */
function requireCommands(result: UndoRedoResult, verb: 'take back' | 'repeat', subcommand: string) {
  if (result.kind === 'taken') return result.commands;
  const { available } = result;
  if (available === 0) throw new CliRefusal([`There is nothing to ${verb}`]);
  throw new CliRefusal([
    `You can ${verb} only {0}: {1}`,
    countPhrase(available, 'command'),
    fixedCommand`kafka-lab ${subcommand} ${available}`,
  ]);
}

const units = [
  ['{0} h ago', 3_600_000],
  ['{0} min ago', 60_000],
  ['{0} s ago', 1000],
] as const;

/** An age in cluster time, in the largest unit that fits, such as "5 min ago". */
function agePhrase(ms: number): Phrase {
  const unit = units.find(([, unitMs]) => ms >= unitMs);
  return unit ? [unit[0], Math.floor(ms / unit[1])] : ['just now'];
}
