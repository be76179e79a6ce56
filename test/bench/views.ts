import { MeasuredCluster } from '../process/scaleCommands';

// npm run bench -- views: `explain` and one screen of `ledger`, each beside a simpler command.
// It needs util-linux's script.

const runs = 5;
const server = '--bootstrap-server localhost:9092';
const create = (name: string, options: string): string => `kafka-topics ${server} --create --topic ${name} ${options}`;
const load = (count: number): string =>
  `kafka-producer-perf-test --topic t --num-records ${count} --record-size 100 --throughput -1 ` +
  '--producer-props bootstrap.servers=localhost:9092 acks=all';
const atRisk = (count: number): readonly string[] => [
  'kafka-lab init --seed 7 --clock manual --quiet',
  create('t', '--replica-assignment 1:2 --config unclean.leader.election.enable=true'),
  ...['kafka-lab broker stop 2', load(count), 'kafka-lab broker stop 1'],
];

/** The median processor time of each command, in ms. */
async function measure(setUp: readonly string[], ...commands: readonly string[]): Promise<number[]> {
  const { sandbox } = new MeasuredCluster();
  try {
    for (const line of setUp) await sandbox.onTerminal(line, []);
    const medians: number[] = [];
    for (const command of commands) {
      const times: number[] = [];
      for (let run = 0; run < runs; run++) {
        const line = `bash -c 'stty cols 80 rows 24; TIMEFORMAT="took %3U %3S"; time kafka-lab ${command}'`;
        const [, user, system] = /took (\S+) (\S+)/.exec(await sandbox.onTerminal(line, []))!;
        times.push(1000 * (Number(user) + Number(system)));
      }
      medians.push(times.sort((one, other) => one - other)[runs >> 1]!);
    }
    return medians;
  } finally {
    sandbox.remove();
  }
}

function print(what: string, ms: number, base: string, baseMs: number, goal: number): void {
  const factor = (ms / baseMs).toFixed(1);
  console.log(`${what}: ${ms.toFixed(0)} ms, ${factor} times the ${baseMs.toFixed(0)} ms of ${base} (goal: ${goal})`);
}

const outage = [
  'kafka-lab init --seed 7 --clock manual --brokers 5 --quiet',
  ...[...'abcdefghijkl'].map((name) => create(name, '--replica-assignment 1:2:3,2:3:4,3:4:5,4:5:1,5:1:2')),
  ...['kafka-lab produce a x y z', 'kafka-lab broker stop 1 2 3'],
];
const [explainMs, statusMs] = await measure(outage, 'explain', 'status');
print('explain with three of five brokers down', explainMs!, 'status', statusMs!, 2.5);

const [smallMs] = await measure(atRisk(20_000), 'explain');
const [largeMs, screenMs, summaryMs] = await measure(atRisk(1_000_000), 'explain', 'ledger t', 'ledger t --summary');
print('explain with 1,000,000 records at risk', largeMs!, '20,000 records', smallMs!, 4);
print('one screen of the ledger of 1,000,000 records', screenMs!, 'its summary', summaryMs!, 3);
