import { offeredCommand, type Phrase } from '../../../base/text/phrase';
import { dirsWithFault } from '../../../sim/cluster/fullDisks';
import type { Action } from '../../../sim/model/actions';
import type { ClusterView } from '../../../sim/model/turn';
import { runAction } from '../../../sim/operations/actions';
import { type CliContext, causeOf } from '../../common/command/context';
import { printNotes } from '../../common/command/hints/lossWarning';
import { type AfterOption, runLater } from './schedule';

/** The subcommands of `kafka-lab fault` */
export function runFault(context: CliContext, action: Action, { after }: AfterOption): void {
  if (after === undefined) runNow(context, action);
  else runLater(context, action, after);
}

function runNow(context: CliContext, action: Action): void {
  const session = context.open();
  const problem = session.change(causeOf(context), (turn) => runAction(turn, action));
  if (problem) printNotes(context, [problem]);
  // Timers take full directories offline, and do the work that has waited for ZooKeeper. Run them now, so that one undo
  // also reverts their changes.
  if (action.kind === 'fill-disk' || action.kind === 'change-zookeeper') session.advance(0);
  if (action.kind === 'clear') printNotes(context, session.read(restartHints));
}

/** A hint for each broker that has space again, but keeps a directory offline. */
function restartHints(view: ClusterView): readonly Phrase[] {
  return view.nodes().flatMap((broker): Phrase[] => {
    const { id } = broker;
    const offline = dirsWithFault(view, 'offline-dir', broker);
    if (offline.length === 0 || dirsWithFault(view, 'full-disk', broker).length > 0) return [];
    return [
      [
        'broker {0} uses {1} again after a restart: {2}, then {3}',
        id,
        offline.join(', '),
        offeredCommand('outage', ['broker', 'stop', id]),
        offeredCommand('recovery', ['broker', 'start', id]),
      ],
    ];
  });
}
