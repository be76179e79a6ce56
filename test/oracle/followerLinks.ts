import { connect, createServer, type Server, type Socket } from 'node:net';

const localhost = '127.0.0.1';
/** Add a broker's id to get its ports. This process listens on `advertised`, and the broker on `listening`. */
const basePorts = { advertised: 28_091, listening: 29_091 } as const;

/** A proxy between real brokers that can block the fetches of a follower. Brokers reach each other only through it. */
export class FollowerLinks {
  private readonly servers: Server[] = [];
  /** Open connections by the id of the follower. */
  private readonly links = new Map<number, Set<readonly [Socket, Socket]>>();
  private readonly blockedFollowers = new Set<number>();

  /** Lines for a broker's server.properties that direct the other brokers to this process. */
  static properties(id: number): readonly string[] {
    const listeners = (port: number) => `PLAINTEXT://localhost:${9091 + id},INTERNAL://localhost:${port + id}`;
    return [
      `listeners=${listeners(basePorts.listening)}`,
      `advertised.listeners=${listeners(basePorts.advertised)}`,
      'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,INTERNAL:PLAINTEXT',
      'inter.broker.listener.name=INTERNAL',
    ];
  }

  async open(brokers: number): Promise<void> {
    for (let id = 1; id <= brokers; id++) {
      const server = createServer((follower) => this.forward(follower, basePorts.listening + id));
      this.servers.push(server);
      await new Promise<void>((resolve, reject) => {
        server.once('error', reject).listen(basePorts.advertised + id, localhost, resolve);
      });
    }
  }

  /** Blocks all connections of this follower. */
  hold(id: number): void {
    this.blockedFollowers.add(id);
    for (const link of this.links.get(id) ?? []) for (const socket of link) socket.unpipe().pause();
  }

  /** Lets the follower fetch again, with new connections. */
  release(id: number): void {
    this.blockedFollowers.delete(id);
    for (const link of this.links.get(id) ?? []) for (const socket of link) socket.destroy();
  }

  close(): void {
    for (const links of this.links.values()) for (const link of links) for (const socket of link) socket.destroy();
    for (const server of this.servers) server.close();
  }

  private forward(follower: Socket, port: number): void {
    const leader = connect(port, localhost);
    const link = [follower, leader] as const;
    const end = () => {
      for (const socket of link) socket.destroy();
    };
    for (const socket of link) socket.on('error', () => undefined).on('close', end);
    follower.once('data', (first: Buffer) => {
      // A request's header names its client. For clients that are not followers, `id` is NaN: they are never blocked.
      const id = Number(/broker-(\d+)-fetcher-/.exec(first.toString('latin1'))?.[1]);
      const links = this.links.get(id) ?? new Set();
      this.links.set(id, links.add(link));
      follower.once('close', () => links.delete(link));
      if (this.blockedFollowers.has(id)) return;
      leader.write(first);
      follower.pipe(leader);
      leader.pipe(follower);
    });
  }
}
