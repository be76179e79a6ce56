import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { profiles } from '../../../../../src/base/profiles/profiles';
import { configNames } from '../../../../../src/features/advice/explain/glossary/configFacts';
import { readTable } from '../../../../../src/features/advice/explain/glossary/entries';
import { StateView } from '../../../../../src/storage/store/stateView';
import { ReplayShell } from '../../../../conformance/replayShell';
import { projectFolder } from '../../../../process/sandbox';
import { testedProfiles } from '../../../../testedProfiles';

const servers = '--bootstrap-server localhost:9092';
const dirs = "--broker-config 'log.dirs=/var/kafka/data-{id},/var/kafka/more-{id}'";
/** Commands that make the simulation read the configurations that it implements. The exceptions are listed below. */
const commandsUsingConfigs = [
  `kafka-topics ${servers} --create --topic orders --replica-assignment 1:2:3`,
  `kafka-topics ${servers} --create --topic sized-by-default`,
  `echo a | kafka-console-producer ${servers} --topic made-by-writing`,
  'kafka-lab produce orders a b --transactional-id t',
  `kafka-console-consumer ${servers} --topic orders --group g --from-beginning --max-messages 1`,
  `kafka-console-consumer ${servers} --topic orders --partition 0 --offset 0 --max-messages 1 ` +
    '--consumer-property client.rack=a',
  'kafka-lab broker kill 1',
  'kafka-lab clock advance 40s',
  'kafka-lab broker start 1',
  'kafka-lab fault slow-follower 1',
  `kafka-console-consumer ${servers} --topic orders --group h --from-beginning --max-messages 1`,
  'kafka-lab produce orders c --acks all',
  'kafka-lab fault clear',
  'kafka-lab replication stepwise',
  'kafka-lab produce orders d --acks 1',
  'kafka-lab clock advance 2s',
  'kafka-lab replication settled',
  'kafka-lab broker stop 1 3 2',
  'kafka-lab broker start 1',
  'kafka-lab clock advance 6m',
  'kafka-lab broker start 2 3',
  'kafka-lab broker stop 3',
  `echo '{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,3]}]}' > plan.json`,
  'kafka-lab broker start 3',
  `kafka-reassign-partitions ${servers} --reassignment-json-file plan.json --execute --throttle 9`,
  'kafka-lab broker stop 3',
  'kafka-lab produce orders e',
  'kafka-lab broker start 3',
  `kafka-topics ${servers} --delete --topic sized-by-default`,
  `kafka-topics ${servers} --create --topic accounts --replica-assignment 1:2 --config cleanup.policy=compact`,
  'kafka-lab produce accounts old --key kim',
  'kafka-lab clock advance 192h',
  'kafka-lab produce accounts new --key kim',
  'kafka-lab clock advance 1m',
  'kafka-dump-log --files /var/kafka/data-1/accounts-0/00000000000000000000.index',
  `echo '{"version":1,"partitions":[{"topic":"accounts","partition":0,"replicas":[1,2],` +
    `"log_dirs":["/var/kafka/more-1","/var/kafka/more-2"]}]}' > plan.json`,
  `kafka-reassign-partitions ${servers} --reassignment-json-file plan.json --execute`,
];
const controllerRestarts = ['101', '102', '103'].flatMap((id) => [
  `kafka-lab controller kill ${id}`,
  'kafka-lab clock advance 5s',
  `kafka-lab controller start ${id}`,
]);
const brokerWithoutController = [
  'kafka-lab fault cut 2',
  'kafka-lab fault lose-disk 2 --dir /var/kafka/more-2',
  'kafka-lab broker stop 2',
  'kafka-lab broker start 2',
];
/**
 * Configurations that kafka-lab reads directly from server.properties. The spy on `StateView.configs` does not see
 * these reads. Each value is the file in src that reads the configuration.
 */
const readDirectly: Readonly<Record<string, string>> = {
  'authorizer.class.name': 'sim/cluster/acls',
  'broker.id': 'sim/cluster/newBroker',
  'broker.id.generation.enable': 'sim/cluster/zookeeper/generatedIds',
  'reserved.broker.max.id': 'sim/cluster/zookeeper/generatedIds',
  'node.id': 'kafka/tools/storage/run',
  'process.roles': 'sim/cluster/newBroker',
  'metadata.log.dir': 'sim/model/logDirs',
  'broker.rack': 'sim/cluster/newNodes',
  'advertised.listeners': 'sim/model/listeners',
  'inter.broker.listener.name': 'sim/model/listeners',
  'listener.security.protocol.map': 'sim/model/listeners',
  listeners: 'sim/model/listeners',
  'log.dir': 'sim/model/logDirs',
  'log.dirs': 'sim/model/logDirs',
  'metadata.log.max.snapshot.interval.ms': 'sim/cluster/kraft/snapshots',
  'metadata.max.retention.ms': 'sim/cluster/kraft/snapshots',
  'security.inter.broker.protocol': 'sim/model/listeners',
  'controller.listener.names': 'sim/model/listeners',
  'controller.quorum.voters': 'sim/cluster/servers/startProblems',
  'controller.quorum.bootstrap.servers': 'sim/cluster/servers/startProblems',
  'zookeeper.connect': 'sim/cluster/servers/startProblems',
  'zookeeper.metadata.migration.enable': 'sim/cluster/zookeeper/migration',
  'host.name': 'sim/model/oldAddresses',
  port: 'sim/model/oldAddresses',
  'advertised.host.name': 'sim/model/oldAddresses',
  'advertised.port': 'sim/model/oldAddresses',
  'log.initial.task.delay.ms': 'sim/model/logConfig',
  // These are read from the history, as they were at the time of a write.
  'index.interval.bytes': 'sim/log/segmentFiles',
  'log.index.interval.bytes': 'base/profiles/configs/topicConfigs28',
  'flush.messages': 'sim/model/logConfig',
  'flush.ms': 'sim/model/logConfig',
  'log.flush.interval.messages': 'base/profiles/configs/topicConfigs28',
  'log.flush.interval.ms': 'base/profiles/configs/topicConfigs28',
  'log.flush.scheduler.interval.ms': 'sim/log/pageCaches',
};
/** Settings that are read only for clients, logs and listings of files that `commandsUsingConfigs` does not use. */
const readForOtherClients = new RegExp(
  [
    '^(?:group\\.)?consumer\\.|timestamp\\.\\w+\\.max\\.ms$|two\\.phase',
    '^producer\\.id\\.expiration\\.check|cache\\.slots$',
    '^(?:log\\.segment\\.delete\\.delay|replica\\.fetch\\.backoff|replica\\.socket\\.timeout)\\.ms$',
    'index\\.(?:size\\.max\\.)?bytes$',
  ].join('|'),
);

const shell = new ReplayShell();
afterAll(() => shell.remove());

it.each(testedProfiles.map((id) => profiles[id]))(
  '$id: the configurations with an effect are exactly those that the simulation reads',
  async ({ id, mode }) => {
    // The configurations that have an effect according to `kafka-lab explain`.
    const documented = readTable(projectFolder, 'configs')
      .filter((each) => each.profiles?.includes(id) ?? true)
      .flatMap(({ configs }) => configs)
      .filter((name) => !readForOtherClients.test(name));
    expect((await shell.run(`kafka-lab init --force --seed 7 --profile ${id} ${dirs}`)).exitCode).toBe(0);
    const readNames = new Set<string>();
    const configs = Reflect.get(StateView.prototype, 'configs') as StateView['configs'];
    const spy = vi.spyOn(StateView.prototype, 'configs').mockImplementation(function (this: StateView, type, name) {
      const found = new Map(configs.call(this, type, name));
      const get = found.get.bind(found);
      found.get = (key) => {
        // Code that validates or describes configurations reads all of them, so it does not count.
        if (!readNames.has(key) && !/cluster\/configs|handlers\/\w+Configs/.test(new Error().stack!))
          readNames.add(key);
        return get(key);
      };
      return found;
    });
    const restarts = mode === 'kraft' ? controllerRestarts : [];
    for (const command of [...commandsUsingConfigs, ...restarts, ...brokerWithoutController]) {
      const { exitCode, out, err } = await shell.run(command);
      expect(exitCode, [command, ...out, ...err].join('\n')).toBe(0);
    }
    spy.mockRestore();
    const known = configNames(id);
    expect([...readNames].filter((name) => known.has(name) && !readForOtherClients.test(name)).sort()).toEqual(
      documented.filter((name) => !(name in readDirectly)).sort(),
    );
    expect(documented.filter((name) => !known.has(name) && !(name in readDirectly))).toEqual([]);
  },
  60_000,
);

it('configurations that only server.properties can have are read in the named file', () => {
  for (const [name, file] of Object.entries(readDirectly))
    expect(readFileSync(join(projectFolder, 'src', `${file}.ts`), 'utf8')).toContain(`'${name}'`);
});
