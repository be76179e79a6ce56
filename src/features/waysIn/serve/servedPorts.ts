import { unlessFailed } from '../../../base/unlessFailed';
import { ownWriterId } from '../../../host/files/writerId';
import { currentHost, fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { dirname, join } from '../../../host/paths';
import { runningNodesByPort } from '../../../sim/model/openPorts';
import { foregroundFolderOf } from '../../../storage/locations/clusterPaths';
import { peekAtCluster } from '../../../storage/sessions/peekAtCluster';

// `serve` notices another command's change only a moment later, but a script checks a port at once. So `serve` lists
// its open ports in a file, and each command ends only when that list matches the cluster.

const ending = '.ports';
const pollMs = 10;
/** A `serve` that hangs, for example because its output is not read, must not hold up a command for ever. */
const maxWaitMs = 5000;

const textOf = (ports: Iterable<number>): string => [...ports].sort((one, other) => one - other).join();

/** The file of this `serve`. Its two lines have the identity of the process, and the ports without their offset. */
export class ServedPorts {
  private readonly open = new Set<number>();
  private readonly file: string;

  constructor(
    clusterPath: string,
    private readonly identity: string,
  ) {
    this.file = join(foregroundFolderOf(clusterPath), ownWriterId() + ending);
    this.write();
  }

  note(port: number, isOpen: boolean): void {
    if (isOpen) this.open.add(port);
    else this.open.delete(port);
    this.write();
  }

  remove(): void {
    unlessFailed(() => {
      fileSystem().removeIfExists(this.file);
      fileSystem().removeEmptyFolder(dirname(this.file));
    });
  }

  private write(): void {
    const files = fileSystem();
    unlessFailed(() => {
      files.makeFolder(dirname(this.file), { recursive: true, mode: 0o755 });
      files.write(`${this.file}.new`, `${this.identity}\n${textOf(this.open)}`);
      files.rename(`${this.file}.new`, this.file);
    });
  }
}

/** Waits in real time until each `serve` of this cluster has the ports of its running nodes. */
export function waitForServedPorts({ environment }: Invocation, clusterPath: string): void {
  const { processes } = currentHost();
  const wait = () => {
    for (let ms = 0; ms < maxWaitMs && isServeBehind(clusterPath); ms += pollMs) processes.sleepSync(pollMs);
  };
  if (!isServeBehind(clusterPath)) return;
  const script = processes.scriptOnPath?.(environment.PATH ?? '');
  if (script) script.holdClock(wait);
  else wait();
}

function isServeBehind(clusterPath: string): boolean {
  const folder = foregroundFolderOf(clusterPath);
  return fileSystem()
    .list(folder)
    .filter((name) => name.endsWith(ending))
    .some((name) => {
      const [identity = '', ports] = fileSystem().readText(join(folder, name)).split('\n');
      return (
        currentHost().processes.isRunning(identity) &&
        ports !== textOf(peekAtCluster(clusterPath, runningNodesByPort).keys())
      );
    });
}
