import { afterAll, describe, expect, it } from 'vitest';
import type { ProfileId } from '../../../../../src/base/profiles/profile';
import { shellText } from '../../../../../src/base/text/shell';
import { ReplayShell } from '../../../../conformance/replayShell';

/** The fields of `kafka-lab explain --format json` that these tests read. */
interface Answer {
  readonly partition: { readonly leader: number };
  /** `could`: the preferred leader is in sync, so a preferred election would choose it. */
  readonly preferred?: { readonly broker: number; readonly could: boolean; readonly election: readonly string[] };
  /** `outside`: the live brokers that only an unclean election can choose. */
  readonly offline?: { readonly lastInIsr: readonly number[]; readonly outside: readonly number[] };
  readonly writes: { readonly areRefused: boolean };
  /** The next leader if the user does nothing. Null if none will be elected. */
  readonly next?: { readonly leader: number; readonly atMs: number } | null;
  /** The solutions: commands that give an offline partition a leader again. */
  readonly waysOut?: readonly {
    readonly command: readonly string[];
    readonly leader: number;
    readonly lost: readonly { readonly value: string }[];
  }[];
}

const create = 'kafka-topics --bootstrap-server localhost:9092 --create --topic orders --replica-assignment 1:2:3';
const shell = new ReplayShell();
afterAll(() => shell.remove());

async function run(...commands: readonly string[]): Promise<string> {
  let text = '';
  for (const command of commands) {
    const { out, err, exitCode } = await shell.run(command);
    expect(exitCode, [`$ ${command}`, ...out, ...err].join('\n')).toBe(0);
    text = out.join('\n');
  }
  return text;
}
const explained = async () =>
  (JSON.parse(await run('kafka-lab explain orders-0 --format json')) as { data: Answer }).data;
const now = async () =>
  (JSON.parse(await run('kafka-lab clock show --format json')) as { data: { nowMs: number } }).data.nowMs;

describe.each(['2.8-zk', '4.3-kraft'] satisfies ProfileId[])('%s: the predictions of explain come true', (profile) => {
  it('the preferred leader returns at the predicted time', async () => {
    await run(`kafka-lab init --force --seed 7 --profile ${profile}`, create, 'kafka-lab broker stop 1');
    expect(await explained()).toMatchObject({ preferred: { broker: 1, could: false }, next: null });
    await run('kafka-lab broker start 1');
    const { preferred, next } = await explained();
    expect(preferred).toMatchObject({ broker: 1, could: true });
    const leftMs = next!.atMs - (await now());
    await run(`kafka-lab clock advance ${leftMs - 1}ms`, "kafka-lab assert 'orders-0 leader 2'");
    await run('kafka-lab clock advance 1ms', "kafka-lab assert 'orders-0 leader 1'");
  });

  it('the predicted broker replaces a dead leader at the predicted time', async () => {
    await run(`kafka-lab init --force --seed 7 --profile ${profile}`, create, 'kafka-lab broker kill 1');
    const { next, writes } = await explained();
    expect(writes.areRefused).toBe(true);
    await run(`kafka-lab clock advance ${next!.atMs - (await now())}ms`);
    await run(`kafka-lab assert 'orders-0 leader ${next!.leader}'`);
  });

  it('each solution for an offline partition gives the predicted leader and loses the predicted records', async () => {
    await run(
      `kafka-lab init --force --seed 7 --profile ${profile}`,
      create,
      'kafka-lab produce orders kept --acks all',
    );
    await run('kafka-lab broker stop 2 3', 'kafka-lab produce orders gone too --acks all', 'kafka-lab broker kill 1');
    await run('kafka-lab clock advance 20s', 'kafka-lab broker start 2');
    const { offline, waysOut, next } = await explained();
    expect(offline).toMatchObject({ lastInIsr: [1], outside: [2] });
    expect(next).toBeNull();
    expect(waysOut!.map(({ lost }) => lost.map(({ value }) => value))).toEqual([[], ['gone', 'too']]);
    for (const { command, leader, lost } of waysOut!) {
      await run('kafka-lab snapshot save before --force', shellText(command), 'kafka-lab clock advance 5s');
      await run(`kafka-lab assert 'orders-0 leader ${leader}' 'records orders lost ${lost.length}'`);
      await run('kafka-lab snapshot restore before');
    }
  });
});

it('the JSON of a healthy partition has no field of a problem', async () => {
  await run('kafka-lab init --force --seed 7', create, 'kafka-lab produce orders a');
  const { partition, explanations, retention, ...others } = (await explained()) as Answer & Record<string, unknown>;
  expect(others).toEqual({
    lastIsr: [1, 2, 3],
    writes: {
      outcome: 'succeeds',
      areRefused: false,
      areRefusedWithAll: false,
      waitFor: [],
      canChangeIsr: true,
      isHighWatermarkHeld: false,
      minIsr: 1,
      isTopics: false,
      missing: [],
    },
    disks: [1, 2, 3].map((broker) => ({ broker, endOffset: 1, diskEndOffset: 0 })),
    diagnoses: [],
    effects: [],
    risks: [],
    notes: [],
    unreachable: [],
    linkWarnings: [],
  });
});
