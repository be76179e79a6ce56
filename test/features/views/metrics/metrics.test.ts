import { afterEach, describe, expect, test } from 'vitest';
import { Sandbox } from '../../../process/sandbox';

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic';

const sandbox = new Sandbox();
afterEach(() => sandbox.remove());

interface Metrics {
  readonly data: {
    readonly nodes: readonly {
      readonly id: number;
      readonly jmxUrl: string;
      readonly metrics: readonly { readonly name: string; readonly value: number; readonly healthy: boolean }[];
    }[];
    readonly groups: readonly { readonly group: string; readonly lag: number }[];
  };
}

function metricsNow(): Metrics['data'] {
  return (JSON.parse(sandbox.run('kafka-lab metrics --format json').stdout) as Metrics).data;
}

/** The values of a metric by node; a node that does not have it is left out. */
function valuesOf(name: string): Readonly<Record<number, number>> {
  return Object.fromEntries(
    metricsNow().nodes.flatMap(({ id, metrics }) =>
      metrics.filter((metric) => metric.name.endsWith(`name=${name}`)).map(({ value }) => [id, value]),
    ),
  );
}

describe('kafka-lab metrics', () => {
  test('shows the failure and the return of a broker, in KRaft', () => {
    sandbox.run('kafka-lab init --seed 7 --profile 4.3-kraft');
    sandbox.run(`${create} orders --replica-assignment 1:2:3,2:3:1,3:1:2 --config min.insync.replicas=3`);
    expect(valuesOf('LeaderCount')).toEqual({ 1: 1, 2: 1, 3: 1 });
    expect(valuesOf('AtMinIsrPartitionCount')).toEqual({ 1: 1, 2: 1, 3: 1 });
    expect(sandbox.run('kafka-lab metrics').stdout).toMatch(/^All metrics are healthy\n/);
    sandbox.run('kafka-lab broker kill 3');
    sandbox.run('kafka-lab clock advance 30s');
    expect(valuesOf('UnderReplicatedPartitions')).toEqual({ 1: 2, 2: 1 });
    expect(valuesOf('UnderMinIsrPartitionCount')).toEqual({ 1: 2, 2: 1 });
    expect(valuesOf('FencedBrokerCount')).toEqual({ 101: 1, 102: 1, 103: 1 });
    expect(valuesOf('PreferredReplicaImbalanceCount')).toEqual({ 101: 1, 102: 1, 103: 1 });
    // The controller removed the broker from the ISRs, so no leader counts an ISR shrink.
    expect(valuesOf('IsrShrinksPerSec')).toEqual({ 1: 0, 2: 0 });
    const [first, , problem] = sandbox.run('kafka-lab metrics').stdout.split('\n');
    expect(first).toBe('Node 3 does not answer. State of its process: killed');
    expect(problem).toMatch(/^Not healthy/);
    sandbox.run('kafka-lab broker start 3');
    expect(valuesOf('IsrExpandsPerSec')).toEqual({ 1: 2, 2: 1, 3: 0 });
    expect(valuesOf('UnderReplicatedPartitions')).toEqual({ 1: 0, 2: 0, 3: 0 });
  });

  test('with ZooKeeper, only the active controller counts partitions', () => {
    sandbox.run('kafka-lab init --seed 7 --profile 2.8-zk');
    sandbox.run(`${create} orders --replica-assignment 3,1`);
    sandbox.run('kafka-lab broker kill 3');
    sandbox.run('kafka-lab clock advance 30s');
    expect(valuesOf('ActiveControllerCount')).toEqual({ 1: 1, 2: 0 });
    expect(valuesOf('OfflinePartitionsCount')).toEqual({ 1: 1, 2: 0 });
    expect(valuesOf('GlobalPartitionCount')).toEqual({ 1: 2, 2: 0 });
    expect(valuesOf('FencedBrokerCount')).toEqual({});
  });

  test('counts the ISR shrink for a slow follower, and resets the count when the leader restarts', () => {
    sandbox.run('kafka-lab init --seed 7 --profile 3.9-kraft');
    sandbox.run(`${create} orders --replica-assignment 1:2`);
    sandbox.run('kafka-lab fault slow-follower 2');
    sandbox.run('kafka-lab produce orders a b c --acks 1');
    sandbox.run('kafka-lab clock advance 60s');
    expect(valuesOf('IsrShrinksPerSec')).toEqual({ 1: 1, 2: 0, 3: 0 });
    expect(valuesOf('MessagesInPerSec')).toEqual({ 1: 3, 2: 0, 3: 0 });
    expect(valuesOf('MaxLag,clientId=Replica')).toEqual({ 1: 0, 2: 3, 3: 0 });
    sandbox.run('kafka-lab broker stop 1');
    sandbox.run('kafka-lab broker start 1');
    expect(valuesOf('IsrShrinksPerSec')[1]).toBe(0);
  });

  test("compares each ISR with its leader's own min.insync.replicas", () => {
    sandbox.run('kafka-lab init --seed 7 --profile 3.9-kraft');
    sandbox.run(`${create} orders --replica-assignment 1:2,2:1`);
    const alter = 'kafka-configs --bootstrap-server localhost:9092 --alter --entity-type brokers --entity-name 1';
    sandbox.run(`${alter} --add-config min.insync.replicas=2`);
    expect(valuesOf('AtMinIsrPartitionCount')).toEqual({ 1: 1, 2: 0, 3: 0 });
  });

  test('adds the lag of groups, and names the JMX address of each node', () => {
    sandbox.run('kafka-lab init --seed 7 --profile 4.3-kraft');
    sandbox.run(`${create} orders --replica-assignment 1:2`);
    sandbox.run('kafka-lab produce orders a b');
    const read = '--topic orders --group readers --from-beginning --max-messages 2 --timeout-ms 5000';
    sandbox.run(`kafka-console-consumer --bootstrap-server localhost:9092 ${read}`);
    sandbox.run('kafka-lab produce orders c');
    const { nodes, groups } = metricsNow();
    expect(groups).toMatchObject([{ group: 'readers', lag: 1 }]);
    expect(nodes[0]!.jmxUrl).toBe('service:jmx:rmi:///jndi/rmi://localhost:9999/jmxrmi');
    expect(new Set(nodes.map(({ jmxUrl }) => jmxUrl)).size).toBe(6);
  });

  test('refuses a node that does not exist', () => {
    sandbox.run('kafka-lab init --seed 7 --profile 2.8-zk');
    expect(sandbox.run('kafka-lab metrics 7')).toMatchObject({ exitCode: 1, stdout: '' });
  });
});
