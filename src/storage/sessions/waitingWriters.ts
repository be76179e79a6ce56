import { currentHost } from '../../host/host';
import type { Invocation } from '../../host/interfaces/processes';
import type { ClusterStore } from '../../sim/model/store';

/** A writer's row in the table `meta` has this prefix, and then the identity of its process. */
const metaPrefix = 'writer ';

interface WaitingWriter {
  readonly identity: string;
  /** The writer has done the work that was due at this cluster time, ms. */
  readonly workedMs: number;
}

/** The running producers with unfinished records. A simulated clock moves in steps for them, so that they can retry. */
export class WaitingWriters {
  private ownJson: string | undefined;

  /** @param removeRow does that in a transaction, so that a link repeats the end of a wait */
  constructor(
    private readonly store: ClusterStore,
    private readonly invocation: Invocation,
    private readonly removeRow: (name: string) => void,
  ) {}

  /** Stores whether this command has unfinished records. */
  noteOwn(isWaiting: boolean): void {
    const writer: WaitingWriter = { identity: this.invocation.identity, workedMs: this.store.view.nowMs };
    const json = isWaiting ? JSON.stringify(writer) : undefined;
    if (json === this.ownJson) return;
    if (isWaiting) this.store.setMeta(metaPrefix + writer.identity, json);
    else this.removeRow(metaPrefix + writer.identity);
    this.ownJson = json;
  }

  /** The time up to which all waiting writers have worked, ms. Infinity if no writer waits. */
  get workedMs(): number {
    const writers = this.store.metaValuesWithPrefix(metaPrefix).map((json) => JSON.parse(json) as WaitingWriter);
    const running = writers.filter(({ identity }) => currentHost().processes.isRunning(identity));
    return Math.min(...running.map(({ workedMs }) => workedMs));
  }
}
