// Asks `can_stop` and `healthy` on random simulated clusters, and tries whether each yes was true.

import { isDeepStrictEqual } from 'node:util';
import fc from 'fast-check';
import { profiles } from '../../src/base/profiles/profiles';
import { builtPackage } from '../builtPackage.mjs';

const { createCluster } = builtPackage();

// These two failures excuse a wrong yes. The guide names them under "What they cannot see".
export const stalledFollower = 'A follower that has stopped copying stays in the ISR';
export const unreachedBroker = 'a broker that the controller cannot reach can stay in the ISR';

const topicNames = ['PAYMENT_FAILED', 'orders', 'ERROR'];
const replicasOn = (ids, minLength, maxLength) => fc.shuffledSubarray(ids, { minLength, maxLength });

function topicsOn(ids) {
  const partitionsWith = (count) => fc.array(replicasOn(ids, count, count), { minLength: 1, maxLength: 2 });
  const usual = fc.record({ partitions: partitionsWith(3), minimum: fc.constantFrom(2, 2, 1, undefined) });
  const weak = fc.record({
    partitions: fc.constantFrom(1, 2).chain(partitionsWith),
    minimum: fc.constantFrom(1, 2, undefined),
  });
  return fc.array(fc.oneof({ arbitrary: usual, weight: 4 }, weak), { minLength: 1, maxLength: topicNames.length });
}

function stepsOn(ids, { hasZooKeeper, combined }) {
  const withId = (among, ...commands) =>
    fc.tuple(fc.constantFrom(...commands), fc.constantFrom(...among)).map(([text, id]) => text.replaceAll('ID', id));
  const crash = withId(ids, 'kafka-lab broker kill ID', 'kafka-lab broker kill ID; sleep 30');
  const twoCrashes = replicasOn(ids, 2, 2).map(
    ([first, second]) => `kafka-lab broker kill ${first}; sleep 30; kafka-lab broker kill ${second}; sleep 600`,
  );
  const catchUp = withId(
    ids,
    `kafka-lab broker stop ID; kafka-lab produce ${topicNames[0]} x; kafka-lab broker start ID`,
  );
  const ofControllers = withId([101, 102, 103], 'kafka-lab controller kill ID', 'kafka-lab controller stop ID');
  const ofQuorum = combined ? twoCrashes : ofControllers;
  const ofZooKeeper = fc.constantFrom('kafka-lab zookeeper kill', 'kafka-lab zookeeper start');
  // Broker 1 is the first controller. The cut broker keeps its metadata, while the ISRs shrink.
  const oldMetadata = withId(
    ids.slice(1),
    `kafka-lab fault cut 1 ID; kafka-lab produce ${topicNames[0]} x --acks 1; sleep 600`,
  );
  const plan = (replicas) =>
    JSON.stringify({ version: 1, partitions: [{ topic: topicNames[0], partition: 0, replicas }] });
  const step = fc.oneof(
    crash,
    catchUp,
    ...(hasZooKeeper ? [ofZooKeeper, oldMetadata] : [ofQuorum]),
    withId(ids, 'kafka-lab broker stop ID', 'kafka-lab broker restart ID', 'kafka-lab broker start --all'),
    withId(ids, 'kafka-lab fault slow-follower ID', 'kafka-lab fault pause ID', 'kafka-lab fault clear'),
    fc.constantFrom('sleep 1', 'sleep 5', 'sleep 20', 'sleep 600'),
    fc.constantFrom(...topicNames).map((topic) => `kafka-lab produce ${topic} x --acks 1`),
    replicasOn(ids, 2, 3).map(
      (replicas) =>
        `echo '${plan(replicas)}' > plan.json; ` +
        'kafka-reassign-partitions --bootstrap-server $SERVERS --reassignment-json-file plan.json --execute',
    ),
  );
  return fc.array(step, { maxLength: 5, size: 'max' });
}

/** With 11 brokers, the topics are on some whose ids contain each other. */
const brokerSets = [
  [1, 2, 3],
  [1, 2, 3],
  [1, 2, 3, 4, 5],
  [1, 2, 10, 11],
];

export const situations = fc
  .tuple(fc.constantFrom(...Object.values(profiles)), fc.constantFrom(...brokerSets), fc.boolean())
  .chain(([{ id: profile }, ids, wantsCombined]) => {
    const hasZooKeeper = profile.endsWith('-zk');
    const combined = wantsCombined && !hasZooKeeper && ids.at(-1) <= 5;
    return fc.record({
      options: fc.constant({ profile, brokers: ids.at(-1), combined }),
      defaultMinimum: fc.constantFrom(1, 2),
      catchUp: fc.constantFrom('0s', '45s', '1h'),
      topics: topicsOn(ids),
      steps: stepsOn(ids, { hasZooKeeper, combined }),
      broker: fc.constantFrom(...ids),
      /** The broker that each call of a tool asks first. */
      askedBrokers: fc.array(fc.constantFrom(...ids), { minLength: 4, maxLength: 4 }),
    });
  });

function setUpScript({ topics, catchUp }) {
  const creations = topics.map(
    ({ partitions, minimum }, index) =>
      `kafka-topics --bootstrap-server $SERVERS --create --topic ${topicNames[index]} ` +
      `--replica-assignment ${partitions.map((replicas) => replicas.join(':')).join(',')} ` +
      (minimum ? `--config min.insync.replicas=${minimum}` : ''),
  );
  return ['set -e', ...creations, `kafka-lab replication catch-up ${catchUp}`].join('\n');
}

/** Java's client picks a broker at random, while the simulated one takes the first that answers. */
function randomBrokersScript({ askedBrokers }) {
  const tools = ['broker-api-versions', 'metadata-quorum', 'topics', 'log-dirs'];
  return `printf 'localhost:%s\\n' ${askedBrokers.map((id) => 9091 + id).join(' ')} > asked
next_broker() { head -n 1 asked; { tail -n +2 asked; head -n 1 asked; } > rotated; mv rotated asked; }
${tools.map((tool) => `kafka-${tool}.sh() { kafka-${tool} "$1" "$(next_broker),$2" "\${@:3}"; }`).join('\n')}`;
}

/** The cause in a no, without names and numbers. */
const reasonIn = (output) => /^NO: (?:\S+-\d )?([^.:]*)/m.exec(output)?.[1].replaceAll(/\d+/g, 'N');

/**
 * Returns a verdict for `healthy` and one for `can_stop`: 'true yes', 'wrong yes', 'true no', 'needless no (REASON)',
 * 'no without a reason', or an excuse. A no is needless if no write fails, also if the guide's rule demands it.
 */
export async function judge(functions, situation) {
  const brokerConfig = { 'min.insync.replicas': situation.defaultMinimum, 'auto.create.topics.enable': false };
  const cluster = await createCluster({ ...situation.options, brokerConfig, seed: 7, throwOnFailure: false });
  const env = { SERVERS: 'localhost:9092,localhost:9093,localhost:9094', ZOOKEEPER: 'localhost:2181' };
  const shell = (script, options = {}) => cluster.shell(script, { env, timeoutMs: 150_000, ...options });
  const must = (command) => cluster.run(command, { throwOnFailure: true });
  const fails = async (command) => (await cluster.run(command)).exitCode !== 0;
  const allPartitions = situation.topics.flatMap(({ partitions }, index) =>
    partitions.map((_, partition) => ({ topic: topicNames[index], partition })),
  );

  /**
   * The writes that fail right after the answer, or after the sessions of dead brokers have expired. A cluster without
   * a controller counts too, because it cannot write metadata.
   */
  async function failingWrites(firstCommand?) {
    const failing = [];
    await must('kafka-lab snapshot restore answered');
    if (firstCommand) await cluster.run(firstCommand);
    for (const round of ['at once', 'later']) {
      for (const { topic, partition } of allPartitions) {
        if (await fails(`kafka-lab produce ${topic} probe --partition ${partition} --acks all`))
          failing.push({ topic, partition, round });
      }
      await must('kafka-lab clock advance 1m');
    }
    if (await fails("kafka-lab assert 'controller available'")) failing.push({ topic: 'the metadata' });
    return failing;
  }

  async function writesThatTheStopBreaks() {
    const before = await failingWrites();
    const after = await failingWrites(`kafka-lab broker stop ${situation.broker}`);
    return after.filter((failure) => !before.some((old) => isDeepStrictEqual(old, failure)));
  }

  /** Returns a function that gives the excuse for a failed write, if there is one. */
  async function excuses() {
    const { faults, partitions, controller } = JSON.parse(
      (await must('kafka-lab status --all --format json')).stdout,
    ).data;
    const idsOf = (wanted) =>
      faults.filter(({ kind }) => kind === wanted).map(({ target }) => target.split(' ').map(Number));
    return (failure) => {
      const { isr = [] } =
        partitions.find(({ topic, partition }) => topic === failure.topic && partition === failure.partition) ?? {};
      if ([...idsOf('slow-follower'), ...idsOf('cut')].some((ids) => ids.every((id) => isr.includes(id))))
        return stalledFollower;
      const unreached = idsOf('cut')
        .filter((ids) => ids.includes(controller.id))
        .flat();
      return unreached.some((id) => id !== controller.id && isr.includes(id)) ? unreachedBroker : undefined;
    };
  }

  async function verdictOf(question, trial) {
    await must('kafka-lab snapshot restore asked');
    const { exitCode, stdout, stderr } = await shell([randomBrokersScript(situation), functions, question].join('\n'));
    if (exitCode > 1) throw new Error(`${question} has ended with ${exitCode}: ${stderr}`);
    await must('kafka-lab snapshot save answered --force');
    const excuseFor = await excuses();
    const failures = await trial();
    if (exitCode !== 0) {
      if (reasonIn(stdout) === undefined) return 'no without a reason';
      return failures.length > 0 ? 'true no' : `needless no (${reasonIn(stdout)})`;
    }
    if (failures.length === 0) return 'true yes';
    return failures.every(excuseFor) ? excuseFor(failures[0]) : 'wrong yes';
  }

  try {
    await shell(setUpScript(situation), { throwOnFailure: true });
    for (const step of situation.steps) await shell(step);
    await must('kafka-lab snapshot save asked');
    return {
      healthy: await verdictOf('healthy', failingWrites),
      canStop: await verdictOf(`can_stop ${situation.broker}`, writesThatTheStopBreaks),
    };
  } finally {
    await cluster.close();
  }
}
