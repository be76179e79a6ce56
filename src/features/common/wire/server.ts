import type { Server, Socket } from 'node:net';
import type { Phrase } from '../../../base/text/phrase';
import { createTcpServer } from '../../../host/node/sockets';
import { type Brokers, isWithoutPower } from '../../../sim/broker/brokers';
import type { ClusterHost } from '../../../sim/broker/host';
import { roundTripMs } from '../../../sim/model/linkedNodes';
import { runningNodesByPort } from '../../../sim/model/openPorts';
import type { RunningMembers } from '../../../storage/sessions/runningMembers';
import { ConnectedMembers } from './connectedMembers';
import { Connection, type ConnectionEvents } from './connection';
import type { ReceivedHeader } from './requestHeader';
import { type RequestOptions, Requests } from './requests';

export interface ServedCluster extends ClusterHost {
  readonly runningMembers: RunningMembers;
  inOneTransaction<T>(action: () => T): T;
  /** The earliest cluster time (ms) at which a timer of the cluster can expire. Undefined if unknown. */
  readonly nextDueMs: number | undefined;
  readonly changes: {
    /** Increases with every change, including changes by other processes. Reading it costs almost nothing. */
    readonly count: number;
  };
}

export interface ServerOptions extends RequestOptions {
  readonly listenAddress: string;
  /** Maximum size of one request, bytes (socket.request.max.bytes). */
  readonly maxRequestBytes: number;
  readonly maxConnections: number;
  /** How long a client may take to send a request, ms of wall time. */
  readonly requestTimeoutMs: number;
}

export interface ServerEvents {
  portOpened(nodeId: number, port: number): void;
  portClosed(nodeId: number, port: number): void;
  /** A port can't be opened, for example because another process uses it. */
  portFailed(nodeId: number, port: number, reason: Phrase): void;
  /** Requests could not be answered because of a bug in kafka-lab or a limit of the simulation. */
  internalError(error: unknown): void;
  connected(client: string, nodeId: number): void;
  closed(client: string, nodeId: number, reason: Phrase): void;
  answered(client: string, nodeId: number, header: ReceivedHeader, outcome: Phrase): void;
}

/** How often the server checks for changes by other processes, ms of wall time. */
const pollMs = 70;
/** Shortest time between two checks, ms, even if a timer of the cluster expires earlier. */
const minPauseMs = 20;

const maxPort = 65_535;

interface Port {
  readonly server: Server;
  readonly nodeId: number;
}

/**
 * Opens the listeners of the simulated nodes as sockets. The cluster's file decides which ports are open: a port is
 * open while its node's process runs, even if another kafka-lab process started the node.
 */
export class WireServer implements ConnectionEvents {
  private readonly requests: Requests;
  private readonly members: ConnectedMembers;
  private readonly ports = new Map<number, Port>();
  /** Nodes without power. They reset their connections when they run again. */
  private readonly silentNodeIds = new Set<number>();
  /** The open connections, each with its client's "address:port". */
  private readonly connections = new Map<Connection, string>();
  /** Connections that have received data since `answerRequests` last ran. */
  private readonly connectionsWithData = new Set<Connection>();
  private timer: NodeJS.Timeout | undefined;
  private isWorkScheduled = false;
  private isStopped = false;
  /** Wall time (ms) of the cluster's next timer, or of the next timeout of a waiting request. */
  private nextDueWallMs = 0;
  private lastChangeCount = -1;

  constructor(
    private readonly cluster: ServedCluster,
    private readonly brokers: Brokers,
    private readonly options: ServerOptions,
    private readonly events: ServerEvents,
  ) {
    this.members = new ConnectedMembers(cluster, options.now);
    this.requests = new Requests(cluster, brokers, options, this.members);
  }

  /** Opens the ports of all running nodes, and updates them when nodes start or stop. */
  start(): void {
    this.answerRequests();
  }

  get hasPorts(): boolean {
    return this.ports.size > 0;
  }

  stop(): void {
    this.isStopped = true;
    clearTimeout(this.timer);
    for (const connection of [...this.connections.keys()]) connection.end(['kafka-lab serve stops']);
    for (const { server } of this.ports.values()) server.close();
    this.ports.clear();
    this.reportErrors(() => this.members.forgetAll());
  }

  /** Schedules the answers for later, so that requests that arrive together are answered together. */
  onData(connection: Connection): void {
    this.connectionsWithData.add(connection);
    if (this.isWorkScheduled) return;
    this.isWorkScheduled = true;
    setImmediate(() => this.answerRequests());
  }

  onClosed(connection: Connection, reason: Phrase, abandon: (() => void) | undefined): void {
    const client = this.connections.get(connection) ?? '';
    this.connections.delete(connection);
    this.connectionsWithData.delete(connection);
    this.events.closed(client, connection.node.nodeId, reason);
    if (this.isStopped) return;
    this.reportErrors(() => {
      abandon?.();
      this.members.noteClosed(connection.node);
      this.members.update();
    });
  }

  onAnswered(connection: Connection, header: ReceivedHeader, outcome: Phrase): void {
    this.events.answered(this.connections.get(connection) ?? '', connection.node.nodeId, header, outcome);
  }

  private reportErrors(action: () => void): void {
    try {
      action();
    } catch (error) {
      this.events.internalError(error);
    }
  }

  /** Answers new requests, and waiting ones whose condition is now true. */
  private answerRequests(): void {
    if (this.isStopped) return;
    this.isWorkScheduled = false;
    let affected = [...this.connectionsWithData];
    this.connectionsWithData.clear();
    this.proceedAndSend(affected, (connection) => connection.processRequests());
    // An answer may change the cluster, so that other waiting requests can continue.
    let nowMs = 0;
    for (let isFirst = true; ; isFirst = false) {
      // Reading the cluster also runs its expired timers.
      nowMs = this.cluster.read((view) => view.nowMs);
      const { count } = this.cluster.changes;
      const hasChanged = count !== this.lastChangeCount;
      if (!hasChanged && !isFirst) break;
      this.lastChangeCount = count;
      if (hasChanged) this.updatePorts();
      // `untilMs` is the cluster time at which a waiting request times out.
      affected = [...this.connections.keys()].filter((each) => each.isWaiting && (hasChanged || each.untilMs <= nowMs));
      if (affected.length === 0) break;
      const ready = this.cluster.read((view) => affected.filter((each) => each.isReady(view)));
      this.proceedAndSend(ready, (connection) => connection.resume());
    }
    this.closeTimedOut();
    const dueMs = Math.min(
      this.cluster.nextDueMs ?? nowMs,
      ...[...this.connections.keys()].map((each) => each.untilMs),
    );
    this.nextDueWallMs = this.options.now() + dueMs - nowMs;
    this.schedule();
  }

  /** Waits for a request, for a change by another process, or for the cluster's next timer. */
  private schedule(): void {
    const { now } = this.options;
    clearTimeout(this.timer);
    this.timer = setTimeout(
      () => {
        this.reportErrors(() => this.members.update());
        if (this.cluster.changes.count !== this.lastChangeCount || now() >= this.nextDueWallMs)
          return this.answerRequests();
        this.closeTimedOut();
        this.schedule();
      },
      Math.max(minPauseMs, Math.min(pollMs, this.nextDueWallMs - now())),
    );
  }

  /**
   * Calls `proceed` for each connection. The calls share one SQLite transaction if a connection has a Produce request,
   * or if several were waiting. Answers are sent after the commit, with the delay of simulated slow links.
   */
  private proceedAndSend(connections: readonly Connection[], proceed: (connection: Connection) => void): void {
    const proceedAll = () => connections.forEach(proceed);
    try {
      if (connections.some((each) => each.hasProduceRequest) || connections.filter((each) => each.isWaiting).length > 1)
        this.cluster.inOneTransaction(proceedAll);
      else proceedAll();
    } catch (error) {
      // The transaction was rolled back. These clients reconnect. Other clients are not affected.
      this.events.internalError(error);
      for (const connection of connections) connection.end(['kafka-lab had an internal error']);
    }
    this.reportErrors(() => this.members.update());
    for (const connection of connections)
      connection.send(roundTripMs(this.cluster.view, 'clients', connection.node.nodeId));
  }

  /** Closes connections whose request did not arrive completely in time. */
  private closeTimedOut(): void {
    const { now, requestTimeoutMs } = this.options;
    for (const connection of this.connections.keys())
      if ((connection.incompleteSinceMs ?? Number.POSITIVE_INFINITY) + requestTimeoutMs < now())
        connection.end(['its request did not arrive completely in time']);
  }

  /**
   * Opens and closes ports to match the running nodes. If a node's process is frozen, its port stays open, because a
   * real kernel still accepts connections.
   */
  private updatePorts(): void {
    const runningNodes = this.cluster.read(runningNodesByPort);
    for (const [port, { server, nodeId }] of this.ports) {
      if (runningNodes.get(port) === nodeId) continue;
      this.ports.delete(port);
      server.close();
      this.resetConnections(nodeId);
      const realPort = port + this.options.portOffset;
      this.events.portClosed(nodeId, realPort);
    }
    for (const nodeId of [...this.silentNodeIds]) this.resetConnections(nodeId);
    for (const [port, nodeId] of runningNodes) if (!this.ports.has(port)) this.open(port, nodeId);
  }

  private resetConnections(nodeId: number): void {
    this.silentNodeIds.add(nodeId);
    if (this.cluster.read((view) => isWithoutPower(view, nodeId))) return;
    this.silentNodeIds.delete(nodeId);
    this.requests.dropFetchSessions(nodeId);
    for (const connection of [...this.connections.keys()])
      if (connection.node.nodeId === nodeId) connection.end(['node {0} is down', nodeId]);
  }

  private open(simulatedPort: number, nodeId: number): void {
    const realPort = simulatedPort + this.options.portOffset;
    const server = createTcpServer((socket) => this.accept(socket, simulatedPort, nodeId));
    this.ports.set(simulatedPort, { server, nodeId });
    if (realPort > maxPort) {
      this.events.portFailed(nodeId, realPort, ['the highest port is {0}', maxPort]);
      return;
    }
    server.on('error', (error: NodeJS.ErrnoException) =>
      this.events.portFailed(nodeId, realPort, error.code ?? error.message),
    );
    server.listen(realPort, this.options.listenAddress, () => this.events.portOpened(nodeId, realPort));
  }

  private accept(socket: Socket, port: number, nodeId: number): void {
    const node = this.brokers.accept(port);
    if (!node || this.connections.size >= this.options.maxConnections) {
      socket.destroy();
      return;
    }
    const client = `${socket.remoteAddress ?? '?'}:${socket.remotePort ?? 0}`;
    const { maxRequestBytes, now } = this.options;
    const clientHost = `/${(socket.remoteAddress ?? '127.0.0.1').replace(/^::ffff:/, '')}`;
    const connection = new Connection(socket, { ...node, clientHost }, this.requests, this, maxRequestBytes, now);
    this.connections.set(connection, client);
    this.events.connected(client, nodeId);
  }
}
