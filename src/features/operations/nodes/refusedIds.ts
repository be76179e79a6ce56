import { type Message, offeredCommand } from '../../../base/text/phrase';
import { isNodeId } from '../../../sim/model/nodeIds';
import { mayShow } from '../../common/activity/mayShow';
import { usersShell } from '../../common/command/hints/suggestedCommand';

const groupsThatChangeNodes = ['broker', 'controller', 'fault'];
const recoveringVerbs = ['start', 'resume', 'clear'];

export interface TypedCommand {
  /** Such as "broker" and "start". */
  readonly names: readonly string[];
  /** The arguments, if the command takes a list. */
  readonly list: readonly string[];
}

/** The hint for a command with several ids that did nothing, because it was refused for one of them. */
export function refusedIdsHint(
  { names: [group = '', verb = ''], list }: TypedCommand,
  argv: readonly string[],
  acceptedIds: readonly number[],
): Message | undefined {
  const hasSeveralIds = list.filter(isNodeId).length > 1 || (argv.includes('--all') && acceptedIds.length > 0);
  if (!hasSeveralIds || !groupsThatChangeNodes.includes(group)) return undefined;
  // In a drill, the ids would show which nodes have a fault.
  if (acceptedIds.length === 0 || !mayShow('causes')) return ['nothing was done for any of the ids'];
  const unusedIds = new Set(acceptedIds);
  const words = argv
    .filter((word) => !list.includes(word) || unusedIds.delete(Number(word)))
    .flatMap((word) => (word === '--all' ? acceptedIds.map(String) : word));
  const change = recoveringVerbs.includes(verb) ? 'recovery' : 'outage';
  return ['nothing was done. Without the refused ids: {0}', offeredCommand(change, words, usersShell())];
}
