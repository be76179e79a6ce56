// The sizes in these recordings depend on real time, so they are not replayed byte by byte. Each look at the sizes
// begins with the real time. The test moves the clock to that time, and compares the bytes that have been copied.
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Console } from '../property/console';
import { readTranscript, recordings } from './transcript';

const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

test.each(recordings(join(import.meta.dirname, '../../fixtures/throttles')))(
  '$profile/$name: the copies grow and end as in Kafka, within a fifth',
  async ({ profile, name, path }) => {
    let plan = '';
    const lab = new Console(() => plan);
    onTestFinished(() => lab.remove());
    await lab.ok(`kafka-lab init --seed 7 --profile ${profile}`);
    const nowMs = () => lab.withSession((session) => session.currentTimeMs);
    const looks: { second: number; real: number; ours: number }[] = [];
    let start: { realSecond: number; ms: number; newBrokers: readonly number[] } | undefined;
    for (const step of readTranscript(path).steps) {
      if (step.kind === 'fault') {
        if (step.verb !== 'sleep') await lab.ok(`kafka-lab broker ${step.verb} ${step.words[0]}`);
        continue;
      }
      plan = /^echo '(.*)' > plan/.exec(step.text)?.[1] ?? plan;
      const line = /kafka-[^>|]*/.exec(step.text)?.[0].trim().replace('.sh', '').replace('plan.json', 'plan:');
      if (!line) continue;
      const realSecond = Number(step.out[0]);
      if (start && realSecond) {
        const waitMs = start.ms + (realSecond - start.realSecond) * 1000 - nowMs();
        lab.withSession((session) => session.advance(Math.max(0, waitMs)));
      }
      const out = await lab.ok(line);
      if (!realSecond) continue;
      const adding = () =>
        lab.withSession(({ view }) => [...view.reassigningPartitions()].flat().flatMap((each) => each.addingReplicas));
      start ??= { realSecond, ms: nowMs(), newBrokers: adding() };
      if (!line.startsWith('kafka-log-dirs')) continue;
      const isNew = ({ broker }) => start!.newBrokers.includes(broker);
      const { brokers } = JSON.parse(out.trim().split('\n').at(-1)!);
      looks.push({
        second: realSecond - start.realSecond,
        real: sum(
          JSON.parse(step.out[1]!)
            .filter(isNew)
            .flatMap(({ size }) => size),
        ),
        ours: sum(brokers.filter(isNew).flatMap(({ logDirs }) => logDirs[0].partitions.map(({ size }) => size))),
      });
    }
    expect(looks.length).toBeGreaterThan(5);
    const differing = looks.filter(({ real, ours }) => Math.abs(ours - real) > real / 5);
    // A listed difference: right after the rate is raised, Kafka also spends the new rate for the 11 s of its window.
    expect(differing).toEqual(name === 'throttle-progress' ? [looks[2]] : []);
    const total = looks.at(-1)!.real;
    // The move has ended between two looks, which can be 30 s apart. The average rate so far tells when.
    const unfinished = looks.findLast(({ real }) => real < total)!;
    const realEnd = Math.min(
      looks.find(({ real }) => real === total)!.second,
      (unfinished.second * total) / unfinished.real,
    );
    expect(looks.at(-1)!.ours).toBe(total);
    const lastChange = lab.withSession(({ view }) => [...view.history(['PartitionChangeRecord'])].at(-1)!);
    const ourEnd = (lastChange.timeMs - start!.ms) / 1000;
    expect(Math.abs(ourEnd - realEnd)).toBeLessThanOrEqual(realEnd / 5);
  },
);
