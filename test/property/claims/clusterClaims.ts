// Claims about nodes, groups and transactions.
import type { Hearing, PartitionHearing } from './hearing';
import { addressOf, servers } from './layouts';
import type { Probe } from './probe';
import type { ClaimKind } from './verdicts';

export async function judgeTexts({ cluster, walk, expect }: Hearing): Promise<void> {
  const lang = walk.lines.length % 2 ? 'ko' : 'en';
  const [group, place] = walk.number % 3 ? ['g', 1] : ['h', 0];
  for (const name of [walk.judged.topic, group, 'topic␠__consumer_offsets', `__consumer_offsets-${place}`]) {
    const { out, err } = await cluster.run(`kafka-lab explain ${name} --lang ${lang}`);
    expect('a text has no raw value', !/\\x00|undefined|NaN|Infinity|[Bb]roker -1|\{\d/.test(out + err), out + err);
  }
}

export async function judgeSessions({ cluster, status: { brokers, nowMs }, expect }: Hearing): Promise<void> {
  for (const broker of brokers.filter(({ sessionLeftMs, process }) => sessionLeftMs && process !== 'running'))
    await cluster.withCopy(async (copy) => {
      const isAliveAt = (atMs: number) => {
        copy.waitUntil(atMs);
        const { registered, fenced } = copy.read((view) => view.node(broker.id)!);
        return registered && !fenced;
      };
      const atMs = nowMs + broker.sessionLeftMs!;
      expect('a session expires on time', isAliveAt(atMs - 1) && !isAliveAt(atMs), broker);
    });
}

async function succeeds(cluster: Probe, line: string): Promise<boolean> {
  const { exitCode, out, err } = await cluster.run(line);
  return exitCode === 0 && !/Error|Exception/.test(out + err);
}

export async function commits(cluster: Probe, group: string): Promise<boolean> {
  const { topic, partition } = cluster.partition;
  const reset = `--group ${group} --topic ${topic}:${partition} --reset-offsets --to-offset 0 --execute`;
  const { exitCode, out, err } = await cluster.run(`kafka-consumer-groups ${servers} ${reset}`);
  return exitCode === 0 && !/Error|Exception/.test(out + err) && new RegExp(`\\s${group} +${topic} `).test(out);
}

export function writesTransaction(cluster: Probe): Promise<boolean> {
  const { topic, partition } = cluster.partition;
  return succeeds(cluster, `kafka-lab produce ${topic} probe --partition ${partition} --transactional-id probe`);
}

const createsTopic = (cluster: Probe) =>
  succeeds(cluster, `kafka-topics ${servers} --create --topic probe --replica-assignment 1`);

/** For each effect: its claim, and a client that must fail. */
const effectTrials: Record<string, [ClaimKind, (cluster: Probe, name: string) => Promise<boolean>]> = {
  'no-majority': ['a lost majority stops the creation of topics', createsTopic],
  'no-voter-list': ['a lost majority stops the creation of topics', createsTopic],
  'no-commits': ['a named group cannot commit', commits],
  'no-transactions': ['a transaction cannot start', writesTransaction],
};

export async function judgeEffects({ cluster, walk, status, expect, skip }: Hearing): Promise<void> {
  if (!status.effects?.length) return;
  if (walk.number % 3 > 0) return skip('a client that fails is slow, so only each third walk tries an effect');
  await cluster.withCopy(async (copy) => {
    // Clients retry for minutes, so only an effect that lasts must make them fail.
    copy.wait();
    const { effects = [] } = await copy.status();
    // judgeMove tests a waiting move.
    for (const { kind, names, text } of effects.filter((each) => each.kind !== 'waiting-move')) {
      const [claim, tryClient] = effectTrials[kind]!;
      const hasSucceeded = await tryClient(copy, names[0] ?? 'g');
      if (hasSucceeded && !(await copy.status()).effects?.some((each) => each.kind === kind))
        skip('the effect has ended while the client retried');
      else expect(claim, !hasSucceeded, text);
    }
  });
}

export async function judgeImpossibleTopic({ cluster, answer, expect, skip }: PartitionHearing): Promise<void> {
  const claim = answer.impossibleTopic;
  if (!claim) return;
  await cluster.withCopy(async (copy) => {
    await copy.run(`kafka-console-consumer ${servers} --topic ${copy.partition.topic} --group probe --timeout-ms 5000`);
    const registered = (each: Probe) => each.read((view) => view.nodes().filter((node) => node.registered).length);
    if (registered(copy) > registered(cluster)) return skip('a broker has registered while a consumer waited');
    expect('an impossible topic is not created', !copy.read((view) => view.topic(claim.topic)), claim);
  });
}

export async function judgeLags(hearing: Hearing): Promise<void> {
  const { cluster, status, expect } = hearing;
  for (const group of status.groups) {
    const passes = async (text: string) => (await cluster.check(`group ${group.group} ${text}`)).exitCode === 0;
    const isKnown = group.coordinator !== null && !group.hasUnknownLag;
    expect('assert and status have the same lag', (await passes(`lag ${group.lag}`)) === isKnown, group);
    expect('a stored group is not gone', !(await passes('gone')), group);
    if (isKnown) await cluster.withCopy((copy) => compareLagWithTool(hearing, copy, group));
  }
}

async function compareLagWithTool({ expect, skip }: Hearing, copy: Probe, group: Hearing['status']['groups'][number]) {
  if (copy.hasCutLinks) return skip("a cut link may keep Kafka's tool from a leader");
  const options = `--bootstrap-server ${addressOf(group.coordinator!)} --describe --group ${group.group}`;
  const { out } = await copy.run(`kafka-consumer-groups ${options}`);
  // The tool shows no lag for a partition whose leader does not answer.
  const rows = [...out.matchAll(/^[gh] +([tu]) +(\d+) +\S+ +\S+ +(-?\d+)/gm)];
  if (rows.length === 0) return skip("Kafka's tool shows no lag");
  const later = (await copy.status()).groups.find((each) => each.group === group.group);
  if (later?.lag !== group.lag || later.ahead !== group.ahead) return skip('the lag has changed while the tool ran');
  const isShown = ([, topic, partition, lag]: RegExpMatchArray) =>
    group.offsets.some(
      (each) => each.topic === topic && each.partition === Number(partition) && each.lag === Math.max(0, Number(lag)),
    );
  const isSum = group.lag === group.offsets.reduce((sum, { lag }) => sum + lag, 0);
  expect("the lag is that of Kafka's tool", rows.every(isShown) && isSum, { out, group });
}
