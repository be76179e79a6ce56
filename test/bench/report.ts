import { cpSync, rmSync } from 'node:fs';
import { fullSize, MeasuredCluster } from '../process/scaleCommands';

// npm run bench -- report: what the report of a change costs on a terminal. It needs util-linux's script.

const goalPercent = 10;
const runs = 7;
const steps = ['fault slow-follower 3', 'broker kill 1', 'broker stop 2', 'produce t1 paid'];

const median = (values: readonly number[]) => values.toSorted((one, other) => one - other)[values.length >> 1]!;

for (const size of [{ topics: 2, partitionsOfTopic: 3 }, fullSize]) {
  const cluster = new MeasuredCluster();
  const { sandbox } = cluster;
  try {
    cluster.create('4.3-kraft', size);
    const saved = `${sandbox.home}-saved`;
    cpSync(sandbox.home, saved, { recursive: true });
    /** Processor time in ms, of the command alone. */
    const measure = async (step: string, environment: Record<string, string>) => {
      rmSync(sandbox.home, { recursive: true });
      cpSync(saved, sandbox.home, { recursive: true });
      const line = `bash -c 'TIMEFORMAT="took %3U %3S"; time kafka-lab ${step}'`;
      const [, user, system] = /took (\S+) (\S+)/.exec(await sandbox.onTerminal(line, [], environment))!;
      return 1000 * (Number(user) + Number(system));
    };
    for (const step of steps) {
      const [withReport, without]: number[][] = [[], []];
      for (let run = 0; run < runs; run++) {
        withReport!.push(await measure(step, {}));
        without!.push(await measure(step, { KAFKA_LAB_NO_HINTS: '1' }));
      }
      const [costMs, baseMs] = [median(withReport!) - median(without!), median(without!)];
      const percent = ((100 * costMs) / baseMs).toFixed(0);
      const cost = `${costMs.toFixed(0)} ms on top of ${baseMs.toFixed(0)} ms, ${percent} %`;
      console.log(`${step}, ${size.topics * size.partitionsOfTopic} partitions: ${cost} (goal: ${goalPercent} %)`);
    }
  } finally {
    sandbox.remove();
  }
}
