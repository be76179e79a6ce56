import { type ChildProcess, spawn } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { spawnSync } from '../childProcess.mjs';
import type { NodeNetwork, Server } from './nodeNetwork';
import { PageCaches } from './pageCache';
import type { Release } from './release';

/** The id of every recorded cluster, so that the id is the same in all recordings. */
const clusterId = 'MkU3OEVBNTcwNTJENDM2Qg';
const firstController = 101;
const brokerPort = (id: number) => 9091 + id;
const controllerPort = (id: number) => 19092 + id - (id < firstController ? 1 : firstController);
/** Directory ids of the initial voters. A dynamic quorum needs them when its disks are formatted. */
const directoryIds: Readonly<Record<number, string>> = {
  101: 'pDZWdV0jys65Do3tw7-mAw',
  102: 'ZSm7zIUnRSWyzqzm0m6VnA',
  103: 'sDfIKlg1TkqWvAYNWSQkhw',
};

/** Lines from the file config/server.properties that Kafka's releases include. */
const shippedProperties = [
  'num.network.threads=3',
  'num.io.threads=8',
  'socket.send.buffer.bytes=102400',
  'socket.receive.buffer.bytes=102400',
  'socket.request.max.bytes=104857600',
  'num.partitions=1',
  'num.recovery.threads.per.data.dir=1',
  'log.retention.hours=168',
  'log.segment.bytes=1073741824',
  'log.retention.check.interval.ms=300000',
  'group.initial.rebalance.delay.ms=0',
];
/** Combined nodes other than node 1 first start with this line. So node 1 wins the election, as in the simulation. */
const lateCandidate = 'controller.quorum.election.timeout.ms=20000';
const startedMessage = /started \(kafka\.server\.KafkaServer\)|Kafka Server started/g;

/** The id of a broker or of a controller, or ZooKeeper. */
export type ServerId = number | 'zookeeper';

export interface ClusterShape {
  readonly mode: 'zk' | 'kraft';
  readonly brokers: number;
  /** Number of controllers with KRaft. Default: 3. */
  readonly controllers?: number;
  /** Each broker is also a controller, and there are no other controllers. */
  readonly isCombined?: boolean;
  readonly racks: readonly string[];
  /** The quorum is dynamic: the voters are stored in the metadata log, not in server.properties. */
  readonly dynamicQuorum?: boolean;
  /** Additional lines for the server.properties of all brokers and controllers. {id} is replaced by the node's id. */
  readonly properties: readonly string[];
  /** Additional lines for one broker. They override the others. */
  readonly ofBroker?: (id: number) => readonly string[];
  /** Gives each node its own network namespace, so that links can break. */
  readonly network?: NodeNetwork | undefined;
}

/**
 * A real cluster on this machine. Brokers 1, 2, ... use localhost:9092 and the following ports. With KRaft, controllers
 * 101, 102, ... or the combined nodes use the ports from 19092 on. With ZooKeeper, one server uses 2181. Two clusters
 * at the same time need separate network namespaces.
 */
export class RealCluster {
  private readonly processes = new Map<string, ChildProcess>();
  private readonly formatted = new Set<number>();
  readonly pageCaches: PageCaches;

  constructor(
    private readonly release: Release,
    private readonly shape: ClusterShape,
    /** An empty folder. `data-ID` in it is the disk of a node. */
    readonly folder: string,
  ) {
    this.pageCaches = new PageCaches(folder);
  }

  /**
   * Starts all nodes, and returns when the brokers are running.
   * @throws Error with the id of a broker that does not start, and the path of its log
   */
  async start(): Promise<void> {
    mkdirSync(join(this.folder, 'cwd'), { recursive: true });
    const { brokers } = this;
    await this.shape.network?.open(this.servers());
    if (this.shape.mode === 'zk') await this.startZooKeeper();
    else if (!this.shape.isCombined) for (const id of this.controllers) this.launch(id);
    // Start the brokers one after the other, so that they always register in the same order.
    for (const id of brokers) {
      this.launch(id, this.shape.isCombined && id > 1 ? [lateCandidate] : []);
      await (this.shape.mode === 'kraft' ? wait(500) : this.waitForStart(id, 1));
    }
    for (const id of brokers) await this.waitForStart(id, 1);
    await wait(2000);
  }

  /** Starts a stopped or killed node with its old disk. If it does not start, prints the end of its log. */
  async startNode(id: ServerId): Promise<void> {
    if (id === 'zookeeper') return this.startZooKeeper();
    const before = this.startsOf(id);
    this.launch(id);
    await this.waitForStart(id, before + 1).catch((error: Error) => {
      const log = readFileSync(join(this.folder, `node-${id}.log`), 'utf8')
        .trimEnd()
        .split('\n');
      console.error([error.message, ...log.slice(-20)].join('\n'));
    });
  }

  /** Stops a node cleanly. Kills it if it has not stopped after 90 seconds. */
  async stopNode(id: ServerId): Promise<void> {
    await this.end(this.node(id), 'SIGTERM', 90_000);
    await wait(2000);
  }

  /** Starts a node, and does not wait until it runs. */
  beginStart(id: number): void {
    this.launch(id);
  }

  /** Asks a node to stop cleanly, and does not wait until it has ended. */
  beginStop(id: number): void {
    this.node(id).kill('SIGTERM');
  }

  async killNode(id: ServerId): Promise<void> {
    await this.end(this.node(id), 'SIGKILL', 90_000);
  }

  pauseNode(id: ServerId): void {
    this.node(id).kill('SIGSTOP');
  }

  resumeNode(id: ServerId): void {
    this.node(id).kill('SIGCONT');
  }

  /** Makes a log directory fail: a file replaces it, and the broker notices at its next checkpoint (5 s). */
  failDirectory(path: string): void {
    rmSync(path, { recursive: true });
    writeFileSync(path, '');
  }

  /**
   * Replaces a failed directory with an empty disk before its node starts. KRaft requires that the disk is formatted.
   */
  replaceDirectory(id: number, path: string): void {
    rmSync(path, { recursive: true });
    mkdirSync(path);
    if (this.shape.mode === 'kraft') this.format(id, clusterId, '--ignore-formatted');
  }

  /**
   * Gives a stopped broker or ZooKeeper an empty disk.
   * @param owner with KRaft, the cluster id to format the disk with, or "unformatted" to leave the disk empty
   */
  replaceDisk(id: ServerId, owner = clusterId): void {
    const path = join(this.folder, id === 'zookeeper' ? 'zk' : `data-${id}`);
    rmSync(path, { recursive: true });
    mkdirSync(path);
    if (id !== 'zookeeper' && this.shape.mode === 'kraft' && owner !== 'unformatted') this.format(id, owner);
  }

  /**
   * Ends all remaining processes: those of the cluster, and background processes of a scenario, whose ids are in
   * cwd/NAME.pid.
   */
  async close(): Promise<void> {
    const folder = join(this.folder, 'cwd');
    for (const file of existsSync(folder) ? readdirSync(folder).filter((name) => name.endsWith('.pid')) : []) {
      const id = Number(readFileSync(join(folder, file), 'utf8').split(/\s/)[0]);
      try {
        if (id > 1) process.kill(id, 'SIGKILL');
      } catch {
        // The process has already ended.
      }
    }
    await Promise.all([...this.processes.values()].map((child) => this.end(child, 'SIGKILL', 90_000)));
    this.shape.network?.close();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Copies the logs of all nodes into a folder. */
  keepLogs(target: string): void {
    mkdirSync(target, { recursive: true });
    for (const name of this.processes.keys())
      copyFileSync(join(this.folder, `${name}.log`), join(target, `${name}.log`));
  }

  get mode(): ClusterShape['mode'] {
    return this.shape.mode;
  }

  private get brokers(): readonly number[] {
    return Array.from({ length: this.shape.brokers }, (_, index) => index + 1);
  }

  private get controllers(): readonly number[] {
    if (this.mode === 'zk') return [];
    if (this.shape.isCombined) return this.brokers;
    return Array.from({ length: this.shape.controllers ?? 3 }, (_, index) => firstController + index);
  }

  private servers(): ReadonlyMap<string, Server> {
    const servers = new Map<string, Server>();
    for (const id of new Set([...this.brokers, ...this.controllers])) {
      const isController = this.controllers.includes(id);
      const ports = [
        ...(this.brokers.includes(id) ? [brokerPort(id)] : []),
        ...(isController ? [controllerPort(id)] : []),
      ];
      servers.set(String(id), { ports, jmxPort: jmxPort(id), isController });
    }
    if (this.mode === 'zk') servers.set('zookeeper', { ports: [2181] });
    return servers;
  }

  private node(id: ServerId): ChildProcess {
    const child = this.processes.get(id === 'zookeeper' ? 'zk' : `node-${id}`);
    if (child === undefined) throw new Error(`there is no node ${id}`);
    return child;
  }

  /** Returns when ZooKeeper has loaded its data. @throws Error if it exits, or after a minute */
  private async startZooKeeper(): Promise<void> {
    const config = join(this.folder, 'zookeeper.properties');
    const data = join(this.folder, 'zk');
    const lines = [`dataDir=${data}`, 'clientPort=2181', 'maxClientCnxns=0', 'maxSessionTimeout=3600000'];
    writeFileSync(config, [...lines, 'admin.enableServer=false', ''].join('\n'));
    const startedAt = Date.now();
    this.spawn('zk', 'zookeeper-server-start', config);
    // ZooKeeper logs only warnings here. It writes a snapshot at each start, just before it accepts clients.
    const files = join(data, 'version-2');
    const isNew = (name: string) => statSync(join(files, name)).mtimeMs > startedAt;
    for (let tries = 0; tries < 300 && this.node('zookeeper').exitCode === null; tries++) {
      await wait(200);
      if (existsSync(files) && readdirSync(files).some(isNew)) return;
    }
    throw new Error(`ZooKeeper did not start: ${join(this.folder, 'zk.log')}`);
  }

  private launch(id: number, moreLines: readonly string[] = []): void {
    const config = join(this.folder, `server-${id}.properties`);
    writeFileSync(config, [...this.properties(id), ...moreLines, ''].join('\n'));
    if (this.shape.mode === 'kraft' && !this.formatted.has(id)) {
      this.formatted.add(id);
      this.format(id, clusterId);
    }
    this.spawn(`node-${id}`, 'kafka-server-start', config);
  }

  private format(id: number, owner: string, ...options: readonly string[]): void {
    const config = join(this.folder, `server-${id}.properties`);
    const words = ['format', '-t', owner, '-c', config, ...options];
    if (this.shape.dynamicQuorum && this.controllers.includes(id)) {
      const voters = this.controllers.map((each) => `${each}@localhost:${controllerPort(each)}:${directoryIds[each]}`);
      words.push('--initial-controllers', voters.join());
    }
    const { status, stderr } = spawnSync(join(this.release.bin, 'kafka-storage.sh'), words, { encoding: 'utf8' });
    if (status !== 0) throw new Error(`the disk of node ${id} was not formatted: ${stderr}`);
  }

  private properties(id: number): readonly string[] {
    const own = id >= firstController ? [] : (this.shape.ofBroker?.(id) ?? []);
    return [...this.commonProperties(id), ...own];
  }

  private commonProperties(id: number): readonly string[] {
    const common = [
      `log.dirs=${join(this.folder, `data-${id}`)}`,
      ...shippedProperties,
      // Scenarios write /var/kafka/, as in the simulation. Here that path stands for the cluster's folder.
      ...this.shape.properties.map((line) =>
        line.replaceAll('{id}', String(id)).replaceAll('/var/kafka/', `${this.folder}/`),
      ),
      ...(this.shape.racks[id - 1] === undefined ? [] : [`broker.rack=${this.shape.racks[id - 1]}`]),
    ];
    const listener = `PLAINTEXT://localhost:${brokerPort(id)}`;
    if (this.shape.mode === 'zk') {
      const zookeeper = ['zookeeper.connect=localhost:2181', 'zookeeper.connection.timeout.ms=18000'];
      return [`broker.id=${id}`, `listeners=${listener}`, ...zookeeper, ...common];
    }
    const quorum = this.shape.dynamicQuorum
      ? `bootstrap.servers=${this.controllers.map((each) => `localhost:${controllerPort(each)}`).join()}`
      : `voters=${this.controllers.map((each) => `${each}@localhost:${controllerPort(each)}`).join()}`;
    return [
      ...common,
      `node.id=${id}`,
      `controller.quorum.${quorum}`,
      'controller.listener.names=CONTROLLER',
      'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
      ...this.roleProperties(id, listener),
    ];
  }

  private roleProperties(id: number, brokerListener: string): readonly string[] {
    const controllerListener = `CONTROLLER://localhost:${controllerPort(id)}`;
    if (id >= firstController) return ['process.roles=controller', `listeners=${controllerListener}`];
    const advertised = `advertised.listeners=${brokerListener}`;
    return this.shape.isCombined
      ? ['process.roles=broker,controller', `listeners=${brokerListener},${controllerListener}`, advertised]
      : ['process.roles=broker', `listeners=${brokerListener}`, advertised];
  }

  private spawn(name: string, tool: string, config: string): void {
    const log = openSync(join(this.folder, `${name}.log`), 'a');
    const command = [join(this.release.bin, `${tool}.sh`), config];
    const [program, ...words] = this.shape.network?.inside(/\d+/.exec(name)?.[0] ?? 'zookeeper', command) ?? command;
    const child = spawn(program!, words, {
      cwd: this.folder,
      stdio: ['ignore', log, log],
      env: { ...process.env, KAFKA_OPTS: [`-Dkafka.logs.dir=${this.folder}`, ...jmxOptions(name)].join(' ') },
    });
    this.processes.set(name, child);
  }

  private startsOf(id: number): number {
    const log = join(this.folder, `node-${id}.log`);
    return existsSync(log) ? [...readFileSync(log, 'utf8').matchAll(startedMessage)].length : 0;
  }

  /** Waits until the node's log has reported this number of starts. Throws if the node exits, or after 5 minutes. */
  private async waitForStart(id: number, times: number): Promise<void> {
    for (let tries = 0; tries < 1500; tries++) {
      if (this.startsOf(id) >= times) return;
      if (this.node(id).exitCode !== null) break;
      await wait(200);
    }
    throw new Error(`node ${id} did not start: ${join(this.folder, `node-${id}.log`)}`);
  }

  private async end(child: ChildProcess, signal: NodeJS.Signals, withinMs: number): Promise<void> {
    if (child.exitCode !== null || child.signalCode !== null) return;
    const ended = new Promise<void>((resolve) => child.once('close', () => resolve()));
    child.kill(signal);
    const timer = setTimeout(() => child.kill('SIGKILL'), withinMs);
    await ended;
    clearTimeout(timer);
  }
}

/** Node 1 has the JMX port 9999, and the others have the ones after it; controllers begin at 19999. */
export function jmxPort(id: number): number {
  return id < firstController ? 9998 + id : 19999 + id - firstController;
}

function jmxOptions(name: string): readonly string[] {
  const id = Number(/^node-(\d+)$/.exec(name)?.[1] ?? Number.NaN);
  if (Number.isNaN(id)) return [];
  const port = jmxPort(id);
  const agent = '-Dcom.sun.management.jmxremote';
  return [
    `${agent}.port=${port}`,
    `${agent}.rmi.port=${port}`,
    `${agent}.authenticate=false`,
    `${agent}.ssl=false`,
    '-Djava.rmi.server.hostname=localhost',
  ];
}
