import { ClusterFileError } from '../../../host/files/fileErrors';
import type { Invocation } from '../../../host/interfaces/processes';
import { runWithInvocation } from '../../../host/process/commandState';
import { networkOfRun } from '../../../sim/model/clientLocations';
import { type Container, containerNamed, isUp, signalCodes } from '../../../sim/model/containers';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { CliContext } from '../../common/command/context';

/** The longest time between two checks of the container, ms. */
const pollMs = 200;

/** Ends the process of a `docker exec` together with its container, as SIGKILL does. */
export class ExecLifetime {
  private readonly path: string;
  private nextOffset: number;
  private checkedMs: number;
  private isOver = false;

  constructor(
    private readonly context: CliContext,
    private container: Container,
  ) {
    this.path = context.path;
    this.checkedMs = context.wallClock();
    this.nextOffset = context.withCluster(this.path, ({ view }) => view.past.nextOffset());
  }

  /** Whether the container has stopped since the process began. A later start does not change the answer. */
  hasEnded(): boolean {
    if (this.isOver || networkOfRun(this.container.name) !== undefined) return this.isOver;
    try {
      this.isOver = runWithInvocation(this.context.invocation, () =>
        this.context.withCluster(this.path, ({ view }) => this.hasStopped(view)),
      );
    } catch (error) {
      if (!(error instanceof ClusterFileError)) throw error;
      this.isOver = true;
    }
    this.checkedMs = this.context.wallClock();
    return this.isOver;
  }

  readonly sleep: Invocation['sleep'] = async (ms, shouldWake) => {
    const untilMs = this.context.wallClock() + ms;
    let isWoken = false;
    const wake = () => (isWoken ||= shouldWake?.() ?? false);
    let restMs = ms;
    do {
      const signal = await this.context.invocation.sleep(Math.min(restMs, pollMs), wake);
      if (signal !== undefined) return signal;
      const isCheckDue = ms > 0 || this.context.wallClock() > this.checkedMs + pollMs;
      if (isCheckDue ? this.hasEnded() : this.isOver) return signalCodes.killed;
      restMs = restMs <= pollMs ? 0 : Math.min(restMs - pollMs, untilMs - this.context.wallClock());
    } while (restMs > 0 && !isWoken);
    return undefined;
  };

  private hasStopped(view: StoredCluster): boolean {
    const before = this.container;
    const now = containerNamed(view, before.name);
    if (!now || !isUp(now)) return true;
    this.container = now;
    // A restart between two checks shows only in the history, or without a node in the time of the last change.
    if (now.nodeId === undefined) return now.state === before.state && now.sinceMs !== before.sinceMs;
    const changes = [...view.past.records({ type: 'NodeProcessRecord', firstOffset: this.nextOffset })];
    this.nextOffset = view.past.nextOffset();
    return changes.some(
      ({ record }) => record.type === 'NodeProcessRecord' && record.id === now.nodeId && record.process in signalCodes,
    );
  }
}
