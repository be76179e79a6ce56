import { mkdtempSync, rmSync } from 'node:fs';
import { createConnection, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import { apiKeys } from '../../../../src/base/protocol/apiKeys';
import { codecOf } from '../../../../src/base/protocol/codec';
import { MessageReader, MessageWriter } from '../../../../src/base/protocol/messageBytes';
import type { ApiName } from '../../../../src/base/protocol/messages';
import { english } from '../../../../src/base/text/phrase';
import { messages } from '../../../../src/features/common/wire/messages';
import { type ServerOptions, WireServer } from '../../../../src/features/common/wire/server';
import { Brokers } from '../../../../src/sim/broker/brokers';
import { createCluster } from '../../../../src/storage/files/createCluster';
import { ClusterSession } from '../../../../src/storage/sessions/clusterSession';
import { openStore } from '../../../../src/storage/store/sqliteStore';

/**
 * A served cluster adds an offset to Kafka's usual ports. Each test process has its own range of offsets.
 * - The controllers' ports are 10,000 above the brokers' ports, so two offsets must differ by less than 10,000.
 * - The highest port must be below the range that the operating system uses for clients.
 */
const rangeCount = 48;
const rangeSize = 200;
let firstOffset: number | undefined;
let servedCount = 0;

/** Returns the next port offset in this process's range, in a circle. */
export function freePortOffset(): number {
  firstOffset ??= 1000 + reserveRange() * rangeSize;
  return firstOffset + ((servedCount++ * 20) % rangeSize);
}

/**
 * Reserves a range until this process ends, also against other test runs. The lock is an abstract socket, which only
 * Linux has. Elsewhere, the process id chooses the range.
 */
function reserveRange(): number {
  if (process.platform !== 'linux') return process.pid % rangeCount;
  for (let range = 0; range < rangeCount; range++) {
    const lock = createServer().on('error', () => undefined);
    if (lock.listen(`\0kafka-lab-test-ports-${range}`).unref().listening) return range;
  }
  throw new Error('Other test processes use all ranges of ports.');
}

/** A simulated cluster with a live clock and open TCP ports. */
export class Served {
  private readonly folder = mkdtempSync(join(tmpdir(), 'served-'));
  private readonly path = join(this.folder, 'cluster.db');
  readonly portOffset = freePortOffset();
  readonly log: string[] = [];
  /** A second session on the cluster's file. Tests use it to read and change the cluster like another process. */
  readonly otherSession: ClusterSession;
  private readonly session: ClusterSession;
  private readonly server: WireServer;

  constructor(profile: ProfileId, brokers = 3, options: Partial<ServerOptions> = {}) {
    const { mode } = profiles[profile];
    const plan = {
      profile: profiles[profile],
      brokers,
      controllers: mode === 'kraft' ? 3 : 0,
      combined: false,
      seed: 7n,
      clock: 'live',
      startMs: Date.now(),
      // As in Kafka's example server.properties, a new group does not wait for more members.
      brokerConfigs: { 'group.initial.rebalance.delay.ms': '0' },
      words: ['test'],
    } as const;
    createCluster(this.path, plan, Date.now);
    this.session = new ClusterSession(openStore(this.path), Date.now);
    this.otherSession = new ClusterSession(openStore(this.path), Date.now, undefined, ['test']);
    this.server = new WireServer(
      this.session,
      new Brokers(this.session, { kind: 'command', words: ['kafka-lab', 'serve'] }),
      {
        isReadOnly: false,
        listenAddress: '127.0.0.1',
        host: undefined,
        portOffset: this.portOffset,
        maxRequestBytes: 1 << 20,
        maxConnections: 100,
        requestTimeoutMs: 30_000,
        now: Date.now,
        ...options,
      },
      {
        portOpened: () => undefined,
        portClosed: (nodeId) => this.log.push(`node ${nodeId} is gone`),
        portFailed: (nodeId, port, reason) => this.log.push(`port ${port} of node ${nodeId}: ${english(reason)}`),
        internalError: (error) => this.log.push(String(error)),
        connected: () => undefined,
        closed: (_, nodeId, why) => this.log.push(`${nodeId}: ${english(why)}`),
        answered: (_, nodeId, { name, version }, outcome) =>
          this.log.push(`${nodeId} ${name} ${version}: ${english(outcome)}`),
      },
    );
    this.server.start();
  }

  /** The brokers' addresses. */
  get bootstrap(): string[] {
    return this.otherSession.read((view) =>
      view
        .nodes()
        .filter(({ role }) => role !== 'controller')
        .map(({ port }) => `localhost:${port + this.portOffset}`),
    );
  }

  async close(): Promise<void> {
    this.server.stop();
    this.session.close();
    this.otherSession.close();
    await sleep(0);
    rmSync(this.folder, { recursive: true });
  }

  /** Opens a connection for single requests. */
  client(nodeId: number): Promise<RawClient> {
    const port = this.otherSession.read((view) => view.node(nodeId)!.port) + this.portOffset;
    return RawClient.connect(port, () => this.log.join('\n'));
  }
}

type Fields = Readonly<Record<string, unknown>>;

/** Sends requests in any version, or other bytes, over one socket. */
export class RawClient {
  private received = Buffer.alloc(0);
  private lastId = 0;
  /** Resolves when the server closes the connection. */
  readonly closed: Promise<void>;

  private constructor(
    readonly socket: Socket,
    /** Returns the server's log for error messages. */
    private readonly log: () => string,
  ) {
    socket.on('data', (chunk: Buffer) => (this.received = Buffer.concat([this.received, chunk])));
    socket.on('error', () => undefined);
    this.closed = new Promise((resolve) => socket.on('close', () => resolve()));
  }

  static connect(port: number, log = () => ''): Promise<RawClient> {
    return new Promise((resolve, reject) => {
      const socket = createConnection(port, '127.0.0.1', () => resolve(new RawClient(socket, log)));
      socket.once('error', reject);
    });
  }

  /** Sends a request and returns its response. */
  async ask(name: ApiName, version: number, request: Fields): Promise<Fields> {
    this.send(name, version, request);
    return this.next(name, version);
  }

  send(name: ApiName, version: number, request: Fields): void {
    const message = messages.get(apiKeys[name])!();
    const isFlexible = version >= message.flexibleFrom;
    const to = new MessageWriter();
    to.int32(0); // The size of the request, which `patchInt32` sets below.
    to.int16(message.key);
    to.int16(version);
    to.int32(++this.lastId);
    // The client id. Its length has 16 bits, also in flexible versions.
    to.size(3, false, 16);
    to.rawText('raw');
    if (isFlexible) to.unsignedVarint(0); // The header has no tagged fields.
    codecOf(message.request, version, isFlexible).write(to, request);
    to.patchInt32(0, to.length - 4);
    this.socket.write(to.toBuffer());
  }

  /** Returns the next response, which must belong to a request with this name and version. */
  async next(name: ApiName, version: number): Promise<Fields> {
    const message = messages.get(apiKeys[name])!();
    const isFlexible = version >= message.flexibleFrom;
    while (this.received.length < 4 || this.received.length < 4 + this.received.readInt32BE()) {
      if (this.socket.destroyed) throw new Error(`the connection was closed:\n${this.log()}`);
      await sleep(2);
    }
    const end = 4 + this.received.readInt32BE();
    // Skip the size and the correlation id, which have 4 bytes each.
    const from = new MessageReader(this.received.subarray(8, end));
    this.received = this.received.subarray(end);
    // Skip the header's number of tagged fields. The header of ApiVersions never has it.
    if (isFlexible && name !== 'ApiVersions') from.unsignedVarint();
    const response = codecOf(message.response, version, isFlexible).read(from) as Fields;
    if (from.remaining > 0) throw new Error(`${from.remaining} bytes more than ${name} has`);
    return response;
  }

  /** Whether no bytes have arrived, except the responses that were already read. */
  get hasNoUnreadBytes(): boolean {
    return this.received.length === 0;
  }
}
