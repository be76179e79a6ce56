// Claims of `rehearse restart`. They are read from the text, because that is what the user believes.
import type { Hearing } from './hearing';
import { servers } from './layouts';
import type { Probe } from './probe';

/** Rehearses the restart of the judged partition's leader, and then stops it. */
export async function judgeRestart(hearing: Hearing): Promise<void> {
  const { cluster, status, expect, skip } = hearing;
  const { leader, answers } = cluster.state();
  if (!answers) return;
  const { out } = await cluster.run(`kafka-lab rehearse restart ${leader}`);
  if (out === '') return skip('the rehearsal is refused');
  const text = out.replaceAll(/\s+/g, ' ');
  if (text.includes('when the throttled replicas have caught up')) await judgeThrottle(hearing, text);
  if (!text.includes('no partition went offline or under min ISR')) return;
  const namesWait = /The restarts begin after|applies only after/.test(text);
  await cluster.withCopy(async (copy) => {
    await copy.run(`kafka-lab broker stop ${leader}`);
    const isHarmed = (await copy.status()).problems.underMinIsr > status.problems.underMinIsr;
    if (isHarmed && !namesWait && text.includes('already fail or wait'))
      return skip('an earlier failure goes on during a rehearsed restart');
    expect('a rehearsed restart is harmless now, or names its wait', !isHarmed || namesWait, text);
  });
}

async function judgeThrottle({ cluster, expect, skip }: Hearing, text: string): Promise<void> {
  const withThrottle = await cluster.withCopy(async (copy) => lastIsrChangeMs(copy));
  await cluster.withCopy(async (copy) => {
    const change = `--topic ${copy.partition.topic} --delete-config leader.replication.throttled.replicas`;
    const { exitCode } = await copy.run(`kafka-configs ${servers} --alter ${change}`);
    if (exitCode !== 0 || copy.nowMs > cluster.nowMs) return skip('a throttle cannot be deleted at once');
    expect('a blamed throttle adds time', lastIsrChangeMs(copy) < withThrottle, text);
  });
}

/** Lets the cluster come to rest, and returns the time of the last change of an ISR of the judged topic. */
function lastIsrChangeMs(copy: Probe): number {
  copy.wait();
  const entries = copy.read((view) => [...view.past.recordsOfTopic(copy.partition.topic)]);
  return entries.findLast(({ record }) => record.type === 'PartitionChangeRecord' && record.isr)?.timeMs ?? 0;
}
