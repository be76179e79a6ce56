import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Release } from './release';
import type { Scenario } from './scenario';

/** Whether a scenario has the line `# network: places`. Such a scenario runs its tools in different networks. */
export function hasPlaces({ steps }: Scenario): boolean {
  return steps.some((step) => step.kind === 'comment' && step.text === 'network: places');
}

/**
 * Builds the network of a scenario with `# network: places`. The brokers have the names kafka-1, kafka-2, ...
 * KAFKA_LAB_FROM names the place where a tool runs. The default place `here` is the network namespace of the brokers.
 * The places `inside` and `outside` are in a second network namespace. Only `inside` can resolve the brokers' names.
 * The second namespace also has the addresses 172.18.0.201 and up, and drops all packets for them.
 * @returns the folder of the scripts that start the tools in their places
 * @throws Error if the recorder does not run in namespaces of its own
 */
export function layOutPlaces(release: Release, brokers: number, clusterFolder: string): string {
  if (execFileSync('ip', ['route'], { encoding: 'utf8' }) !== '')
    throw new Error('This scenario needs an empty network of its own. Record it alone.');
  const folder = join(clusterFolder, 'places');
  const bin = join(folder, 'bin');
  mkdirSync(bin, { recursive: true });
  const ids = Array.from({ length: brokers }, (_, index) => index + 1);
  const script = `
    printf '127.0.0.1 localhost %s\\n192.0.2.1 kafka-lab.example\\n' "$(hostname)" | tee here outside > inside
    for id in ${ids.join(' ')}; do echo "172.18.0.$id kafka-$id" >> inside; done
    echo 'nameserver 127.0.0.1' > resolv.conf
    mount --bind inside /etc/hosts
    mount --bind resolv.conf /etc/resolv.conf
    mount -t tmpfs none /run
    ip link set lo up
    ip netns add clients
    ip link add brokers type veth peer name clients netns clients
    ip addr add 192.0.2.1/24 dev brokers
    ip -n clients addr add 192.0.2.2/24 dev clients
    ip -n clients addr add 172.18.0.200/24 dev clients
    for id in ${ids.join(' ')}; do
      ip addr add 172.18.0.$id/24 dev brokers
      ip -n clients addr add 172.18.0.20$id/24 dev clients
    done
    ip link set brokers up
    ip -n clients link set clients up
    ip -n clients link set lo up
    nsenter --net=/run/netns/clients nft 'add table ip far; add chain ip far in { type filter hook input priority 0; };
      add rule ip far in ip daddr 172.18.0.201-172.18.0.209 drop'`;
  execFileSync('bash', ['--norc', '-ec', script], { cwd: folder });
  for (const name of readdirSync(release.bin)) {
    const launcher = `#!/bin/bash
place=\${KAFKA_LAB_FROM:-here}
[ $place = here ] || enter='nsenter --net=/run/netns/clients'
exec $enter unshare -m sh -c 'mount --bind "$0" /etc/hosts && exec "$@"' ${folder}/$place ${release.bin}/${name} "$@"
`;
    writeFileSync(join(bin, name), launcher, { mode: 0o755 });
  }
  return bin;
}

/** The lines of each broker's server.properties that a scenario sets for brokers only. */
export class BrokerLines {
  /** The lines that `change` added, by broker id. */
  private readonly changed = new Map<number, readonly string[]>();
  /** The scenario's lines for all nodes. Lines about listeners are left out, because controllers keep their own. */
  readonly common: readonly string[];

  constructor(private readonly properties: readonly string[]) {
    this.common = properties.filter((line) => !/^[\w.]*listener/.test(line));
  }

  /** The lines for one broker only: those about listeners, and those that `change` added. */
  readonly of = (id: number): readonly string[] =>
    [...this.properties.filter((line) => !this.common.includes(line)), ...(this.changed.get(id) ?? [])].map((line) =>
      line.replaceAll('{id}', String(id)).replaceAll('{port}', String(9091 + id)),
    );

  /** Adds the KEY=VALUE lines of a scenario's step `% start-with ID KEY=VALUE...` to that broker. Returns the id. */
  change([id, ...lines]: readonly string[]): string {
    this.changed.set(Number(id), [...(this.changed.get(Number(id)) ?? []), ...lines]);
    return id!;
  }
}
