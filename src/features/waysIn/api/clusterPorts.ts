import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import type { Server } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import { type Phrase, PhraseError, phraseOf } from '../../../base/text/phrase';
import { ClusterFileError } from '../../../host/files/fileErrors';
import type { Invocation } from '../../../host/interfaces/processes';
import { createTcpServer } from '../../../host/node/sockets';
import { runWithInvocation } from '../../../host/process/commandState';
import { wallClock } from '../../../host/process/wallClock';
import { Output } from '../../../host/terminal/output';
import { firstBrokerPort, firstControllerPort } from '../../../sim/cluster/newNodes';
import { Addresses } from '../../../sim/model/addresses';
import { isBroker } from '../../../sim/model/liveness';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import type { ClockMode } from '../../../storage/sessions/clock';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { closeSessions, openSession } from '../../../storage/sessions/openSessions';
import type { ServerEvents, WireServer } from '../../common/wire/server';
import { createWireServer } from '../serve/wireServer';

const listenAddress = '127.0.0.1';
/** With these offsets the default ports stay below 32768. Systems give higher ports to outgoing connections. */
const offsets = { first: 1000, step: 20, count: 600 };
const maxAttempts = 50;
const cause = { kind: 'command', words: ['kafka-lab', 'serve'] } as const;

/** `kafka-lab serve` inside the caller's process, with a port offset at which the ports are free. */
export class ClusterPorts {
  private portOffset = 0;
  private clock: ClockMode = 'live';
  /**
   * Two sockets just below the brokers' and the controllers' ports. They keep other clusters away from this offset,
   * also while a node is down and its port is closed. Empty while the cluster is not served.
   */
  private guards: Server[] = [];
  private running: { readonly session: ClusterSession; readonly server: WireServer } | undefined;
  private failures: Phrase[] = [];

  /** @param state the state of the server, which is a command of its own */
  constructor(
    private readonly state: Invocation,
    private readonly packageFolder: string,
    private readonly warn: (problem: Phrase) => void,
  ) {}

  /** Opens the ports unless they are open, and returns the addresses of the brokers. */
  async open(clock: ClockMode | undefined): Promise<string[]> {
    this.clock = clock ?? this.clock;
    if (this.guards.length === 0) await this.openAtFreeOffset();
    const { session } = this.start();
    return session.read((view) => {
      const addresses = new Addresses(view);
      const brokers = view.nodes().filter(isBroker);
      return brokers.map((broker) => `localhost:${addresses.bootstrapAddress('here', broker).port + this.portOffset}`);
    });
  }

  /** Closes the ports and the cluster's file until the next `update`, so that a command can replace the file. */
  releaseFile(): void {
    this.running?.server.stop();
    this.running = undefined;
    runWithInvocation(this.state, () => closeSessions(this.state));
  }

  /** Opens and closes ports to match the running nodes. The server would notice a change too, but only later. */
  async update(): Promise<void> {
    if (this.guards.length === 0) return;
    try {
      await this.openPorts();
    } catch (error) {
      // After `kafka-lab destroy`, there is nothing to serve until `kafka-lab init`.
      if (!(error instanceof ClusterFileError)) throw error;
    }
    for (const failure of this.failures.splice(0)) this.warn(failure);
  }

  close(): void {
    this.releaseFile();
    for (const guard of this.guards.splice(0)) guard.close();
  }

  private async openAtFreeOffset(): Promise<void> {
    for (let attempt = 1; ; attempt++) {
      this.portOffset = offsets.first + offsets.step * randomInt(offsets.count);
      try {
        for (const port of [firstBrokerPort, firstControllerPort]) await this.guard(port - 1 + this.portOffset);
        await this.openPorts();
      } catch (error) {
        if (error instanceof ClusterFileError) {
          this.close();
          throw error;
        }
        this.failures.push(phraseOf(error));
      }
      const [failure] = this.failures.splice(0);
      if (failure === undefined) return;
      this.close();
      if (attempt === maxAttempts) throw new PhraseError(['No free ports were found for the cluster: {0}', failure]);
    }
  }

  private async guard(port: number): Promise<void> {
    const guard = createTcpServer((socket) => socket.destroy());
    this.guards.push(guard);
    await once(guard.listen(port, listenAddress), 'listening');
  }

  private async openPorts(): Promise<void> {
    const { server } = this.running ?? this.start();
    runWithInvocation(this.state, () => server.start());
    // Node opens a port on an IP address, or reports the failure, before it runs this.
    await setImmediate();
  }

  /** Opens the cluster's file unless it is open, and sets the clock's mode. */
  private start(): NonNullable<ClusterPorts['running']> {
    this.running ??= runWithInvocation(this.state, () => {
      const output = new Output((_stream, bytes) => this.warn(Buffer.from(bytes).toString().trimEnd()));
      const session = openSession(currentPaths.path, { invocation: this.state, output }, cause.words);
      const options = { isReadOnly: false, listenAddress, host: undefined, portOffset: this.portOffset };
      const context = { packageFolder: this.packageFolder, wallClock };
      return { session, server: createWireServer(session, cause, context, options, this.events()) };
    });
    const { session } = this.running;
    if (session.clock().mode !== this.clock) session.setClockMode(this.clock);
    return this.running;
  }

  private events(): ServerEvents {
    const ignore = () => undefined;
    return {
      portFailed: (nodeId, port, reason) =>
        this.failures.push(["Port {0} of node {1} can't be opened: {2}", port, nodeId, reason]),
      internalError: (error) => this.warn(phraseOf(error)),
      portOpened: ignore,
      portClosed: ignore,
      connected: ignore,
      closed: ignore,
      answered: ignore,
    };
  }
}
