import { readFileSync } from 'node:fs';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { controllerCount, hasCombinedNodes, isDynamicQuorum } from '../conformance/transcript';

export type ScenarioStep =
  | { readonly kind: 'command'; readonly text: string; readonly stdin: readonly string[] }
  | { readonly kind: 'fault'; readonly verb: string; readonly words: readonly string[] }
  | { readonly kind: 'comment'; readonly text: string }
  | { readonly kind: 'property'; readonly text: string };

/** The steps for a new cluster of one profile. The format is that of a recording without answers. */
export interface Scenario {
  readonly brokers: number;
  readonly controllers: number;
  /** Each broker is also a controller. */
  readonly isCombined: boolean;
  /** A rack for each broker. Empty for none. */
  readonly racks: readonly string[];
  /** The quorum is dynamic from the start (KIP-853). */
  readonly dynamicQuorum: boolean;
  /** The scenario starts its own nodes. */
  readonly isByHand: boolean;
  readonly steps: readonly ScenarioStep[];
}

/** Reads a .scn file for one profile. See parseScenario. */
export function readScenario(path: string, profile: ProfileId): Scenario {
  return parseScenario(readFileSync(path, 'utf8'), profile);
}

/**
 * Parses the steps of a scenario for one profile.
 *
 * - `$ command`; a line that ends in \ continues in the next one
 * - `< line`, a line of standard input for the preceding command
 * - `% stop 3`, a fault of node 3. Other verbs: kill, start, pause, resume. `% sleep SECONDS` lets time pass.
 * - `% killnow 3` is like kill, but does not wait until the cluster notices the death
 * - `% stopnow 3` and `% startnow 3` do not wait until the node has ended, or until it runs
 * - `% stop zookeeper`. ZooKeeper also has the verbs kill, killnow, start, pause, resume and new-disk.
 * - `% power-off 1 2` is like killnow. The brokers also lose the unflushed batches since the last sleep of 35 s or more
 * - `% open-tx TOPIC ID TIMEOUT_MS VALUE...`: a producer writes the values in a transaction, and dies before ending it
 * - `% cut 1 2`, `% delay 2 200ms` and `% clear` take the same arguments as in `kafka-lab fault`. As an argument,
 *   `$(<FILE)` reads a node id from a file that an earlier command wrote.
 *   Each node then runs in its own network namespace, which needs Linux, iproute2 and nftables.
 * - `% fill-disk 2 DIR` and `% free-disk 2 DIR` fill or free a log directory. Record them under `unshare -rm`.
 * - `% new-disk 3 [unformatted|CLUSTER_ID]` gives a stopped broker an empty disk. With KRaft it is formatted for this
 *   cluster, not at all, or for another cluster.
 * - `% start-with 3 key=value` starts broker 3 with this line in its server.properties
 * - `# network: places` makes KAFKA_LAB_FROM work with the real tools. It needs an empty network, so record such a
 *   scenario alone.
 * - `^ key=value`, a line for every server.properties
 * - `# comment`
 * - `# by-hand`: the scenario starts its own nodes. `%lab COMMAND` runs only in the replay. At `%real ready` and
 *   `%real gone`, the real nodes had started or ended.
 * - `@ zk 4.3-kraft`: the next line is only for these profiles, modes or versions
 * - `# brokers: 4`, `# controllers: 1`, `# racks: a b c d` and `# quorum: dynamic` describe the cluster
 * - `# nodes: combined`: each broker is also a controller, and node 1 is the active one. A cut affects both roles.
 *
 * @throws Error with the invalid line
 */
export function parseScenario(source: string, profile: ProfileId): Scenario {
  const version = profiles[profile].toolVersion;
  const names = new Set([profile, version, profile.slice(version.length + 1)]);
  const steps: ScenarioStep[] = [];
  let wanted: readonly string[] | undefined;
  let stdin: string[] = [];
  for (const line of source.replaceAll(/ \\\n\s*/g, ' ').split('\n')) {
    const text = line.slice(2);
    if (line.startsWith('< ')) {
      stdin.push(text);
      continue;
    }
    if (line.trim() === '' || /^%real (?:ready|gone)$/.test(line)) continue;
    if (line.startsWith('@ ')) {
      wanted = text.split(' ');
      continue;
    }
    const isWanted = wanted === undefined || wanted.some((name) => names.has(name));
    wanted = undefined;
    stdin = [];
    const step = line.startsWith('%lab ')
      ? ({ kind: 'command', text: line.slice('%lab '.length).replaceAll('{profile}', profile), stdin } as const)
      : readStep(line, text, stdin);
    if (isWanted) steps.push(step);
  }
  const brokers = /^# brokers: (\d+)/m.exec(source)?.[1];
  const racks = /^# racks: (.*)/m.exec(source)?.[1];
  const dynamicQuorum = isDynamicQuorum(source);
  return {
    brokers: Number(brokers ?? 3),
    controllers: controllerCount(source),
    isCombined: hasCombinedNodes(source),
    racks: racks?.split(' ') ?? [],
    dynamicQuorum,
    isByHand: /^# by-hand$/m.test(source),
    steps,
  };
}

function readStep(line: string, text: string, stdin: readonly string[]): ScenarioStep {
  switch (line.slice(0, 2)) {
    case '$ ':
      return { kind: 'command', text, stdin };
    case '% ': {
      const [verb = '', ...words] = text.split(' ');
      return { kind: 'fault', verb, words };
    }
    case '^ ':
      return { kind: 'property', text };
    case '# ':
      return { kind: 'comment', text };
    default:
      throw new Error(`no line of a scenario: ${line}`);
  }
}
