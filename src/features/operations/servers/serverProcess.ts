import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../../host/host';
import { holdPortIfFree } from '../../../host/node/sockets';
import { stopwatchMs } from '../../../host/process/wallClock';
import { runningNodesByPort } from '../../../sim/model/openPorts';
import type { ClusterView } from '../../../sim/model/turn';
import type { CliContext } from '../../common/command/context';
import { updateHomeLog } from './homeLogs';
import { changeNamed, isOver, notePathOf, removeNote } from './pendingServers';

const pollMs = 50;
/** A broker that reaches no controller may never stop, and a simulated clock may never move again. */
const maxLifeMs = 60_000;

/**
 * The background process of a pending start or stop. While a node stops, `pgrep` finds this process, and its ports
 * accept connections. On a live clock, no other command may run meanwhile, so it also updates the log files.
 * @param cli its arguments are the name of the note, and the process whose script moves a simulated clock, or 0
 */
export async function runServerProcess(cli: CliContext): Promise<number> {
  const [name = '', ownerText] = cli.argv;
  const pending = changeNamed(name);
  if (!pending) return 1;
  const ownerId = Number(ownerText);
  const note = notePathOf(cli.path, name);
  const read = <T>(action: (view: ClusterView) => T): T => cli.withCluster(cli.path, (session) => session.read(action));
  const ports = pending.change === 'stop' ? [...read(runningNodesByPort)] : [];
  await Promise.all(ports.filter(([, id]) => pending.ids.includes(id)).map(([port]) => holdPortIfFree(port)));
  fileSystem().write(note, cli.invocation.identity);
  const endMs = stopwatchMs() + maxLifeMs;
  // With a simulated clock, the command that has moved it removes the note, and waits for the end of this process.
  const goesOn = () => (ownerId ? currentHost().processes.exists(ownerId) : !read((view) => isOver(view, pending)));
  while (fileSystem().exists(note) && stopwatchMs() < endMs && unlessFailed(goesOn)) {
    if ((await cli.pause(pollMs)) === 'interrupted') return 0;
  }
  if (ownerId || !fileSystem().exists(cli.path) || !read((view) => isOver(view, pending))) return 0;
  updateHomeLog({ cli });
  removeNote(note);
  return 0;
}
