// Claims about the causes of a partition's symptoms, and about their repairs.
import type { Diagnosis } from '../../../src/features/advice/explain/diagnosis/diagnosis';
import { type PartitionHearing, runRepair } from './hearing';
import type { Probe } from './probe';

/** The judge's own view of each symptom. A partition with a symptom of the kind `deletion` is not judged. */
const isWell: Record<string, (cluster: Probe) => Promise<boolean>> = {
  'no-leader': async (cluster) => cluster.state().answers,
  'no-writes': async (cluster) => cluster.state().answers && (await cluster.confirmsWrite()),
  'waiting-move': async (cluster) => !cluster.state().isMoving,
  async 'small-isr'(cluster) {
    const { replicas, isr, addingReplicas } = cluster.state();
    return replicas.every((id) => isr.includes(id) || addingReplicas.includes(id));
  },
};

export async function judgeCauses({ cluster, answer, status, expect }: PartitionHearing): Promise<void> {
  for (const cause of answer.diagnoses.flatMap(({ causes }) => causes)) {
    const { kind, nodes } = cause;
    const process = cluster.read((view) => view.node(nodes[0] ?? -1)?.process);
    if (kind === 'not-running' || kind === 'frozen') {
      const isSo = process !== 'running' && (process === 'paused') === (kind === 'frozen');
      expect('a cause has the true state of its node', isSo, { cause, process });
    } else if (['cut', 'delay', 'slow-follower', 'full-disk', 'zookeeper-down', 'zookeeper-emptied'].includes(kind))
      expect(
        'a named fault is active',
        status.faults.some((fault) => fault.kind === kind),
        cause,
      );
  }
}

export async function judgeSymptomEnds({ cluster, answer, expect }: PartitionHearing): Promise<void> {
  for (const diagnosis of answer.diagnoses) {
    const { kind, endsAtMs, lookedUntilMs } = diagnosis;
    // judgeWriteRecovery tests the end of failing writes.
    if (endsAtMs === undefined || kind === 'no-writes') continue;
    await cluster.withCopy(async (copy) => {
      const untilMs = endsAtMs ?? lookedUntilMs;
      if (untilMs === undefined) copy.wait();
      else copy.waitUntil(untilMs);
      expect('a symptom ends or lasts as predicted', (await isWell[kind]!(copy)) === (endsAtMs !== null), diagnosis);
    });
  }
}

export async function judgeRepairs(hearing: PartitionHearing): Promise<void> {
  for (const diagnosis of hearing.answer.diagnoses)
    for (const repair of diagnosis.repairs)
      await hearing.cluster.withCopy((copy) =>
        repair.kind === 'acks-1' ? tryAcks1(hearing, copy) : tryRepair(hearing, copy, diagnosis, repair),
      );
}

async function tryRepair(
  hearing: PartitionHearing,
  copy: Probe,
  { kind }: Diagnosis,
  repair: Diagnosis['repairs'][number],
) {
  const { expect, status } = hearing;
  const withPlan = (word: string) => (word === 'plan.json' ? `plan:${repair.plan}` : word);
  await runRepair(
    hearing,
    copy,
    repair.commands.map((words) => words.map(withPlan)),
  );
  copy.wait();
  const { lostRecords } = await copy.status();
  if (repair.isSafe) expect('a safe repair loses no record', lostRecords <= status.lostRecords, repair);
  expect('a repair ends its symptom', await isWell[kind]!(copy), { kind, repair });
}

async function tryAcks1({ expect }: PartitionHearing, copy: Probe): Promise<void> {
  const { topic, partition } = copy.partition;
  await copy.run(`kafka-lab produce ${topic} a0 --key k --partition ${partition} --acks 1`);
  copy.wait(120_000);
  expect(
    'a record with acks=1 reaches the consumers',
    ['committed', 'deleted'].includes(copy.fates().get('a0')?.fate ?? ''),
    copy.fates().get('a0')?.fate,
  );
}
