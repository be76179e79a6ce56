// Completeness: `explain` must name a planted cause, and no other.
import type { Diagnosis } from '../../../src/features/advice/explain/diagnosis/diagnosis';
import { isLong } from '../../long';
import { type PlantedCause, type Roles, write } from './causes';
import { Dice } from './dice';
import { type Layout, layoutKinds, layoutOf, servers } from './layouts';
import { Probe, sorted } from './probe';

const read = `kafka-console-consumer ${servers} --topic t --group g --from-beginning --timeout-ms 5000`;

/**
 * Plants a cause into a healthy cluster. Returns the commands and the wrong answers, or nothing if all are right.
 * Only a long run asks all questions, and also asks about the healthy cluster.
 * @param number chooses the layout and the events
 */
export async function wrongAnswersTo(cause: PlantedCause, number: number, harmlessCount: number): Promise<string> {
  const dice = new Dice(number);
  const layout = layoutOf(dice, dice.one(...(cause.layouts ?? layoutKinds)), cause.settings, cause.profile);
  const cluster = new Probe({ topic: 't', partition: 1 });
  const played: string[] = [];
  const play = async (lines: readonly string[]) => {
    played.push(...lines);
    for (const line of lines) await cluster.run(line);
  };
  try {
    await play(healthyCluster(dice, layout));
    for (let count = 0; count < harmlessCount; count++) await play(harmlessEvent(dice, layout));
    // The preferred leaders return.
    await play(['kafka-lab clock advance 6m']);
    const findings = isLong ? await findingsOf(cluster, '', []) : [];
    const roles = rolesIn(cluster, layout);
    await play(cause.plant(roles));
    const { questions = ['t-1', 't', ''] } = cause;
    const planted = questions.flatMap((question) => cause.causes(roles, question));
    for (const question of questions.slice(0, isLong ? undefined : 1))
      findings.push(...(await findingsOf(cluster, question, cause.causes(roles, question), cause.says, planted)));
    return findings.length > 0 ? [`# ${cause.name}, number ${number}`, ...played, ...findings].join('\n') : '';
  } finally {
    cluster.remove();
  }
}

function healthyCluster(dice: Dice, { init }: Layout): readonly string[] {
  const assignment = [0, 1].map(() => dice.some(3, [1, 2, 3]).join(':'));
  return [
    init,
    `kafka-topics ${servers} --create --topic t --replica-assignment ${assignment} --config min.insync.replicas=2`,
    'kafka-lab produce t first --partition 1 --transactional-id x',
    read,
  ];
}

/** An event that is repaired, or that does not concern the topic t. */
function harmlessEvent(dice: Dice, { brokerIds, sessionPeer, kind }: Layout): readonly string[] {
  const [id, other] = dice.some(2, brokerIds);
  const wait = 'kafka-lab clock advance 1m';
  const fault = dice.one(`slow-follower ${id}`, `cut ${id} ${other}`, `cut ${id} ${sessionPeer}`, `cut ${id} clients`);
  const end = dice.one('broker stop', 'broker kill');
  const controller = dice.one(101, 102, 103);
  return dice.one<readonly string[]>(
    [`kafka-lab ${end} ${id}`, wait, `kafka-lab broker start ${id}`, wait],
    [`kafka-lab fault pause ${id}`, wait, `kafka-lab fault resume ${id}`, wait],
    [write, `kafka-lab fault ${fault}`, wait, 'kafka-lab fault clear', wait],
    kind === 'kraft'
      ? [`kafka-lab controller kill ${controller}`, wait, `kafka-lab controller start ${controller}`]
      : [],
    [`kafka-lab fault delay ${id} ${other} 20ms`],
    [`kafka-topics ${servers} --create --topic other`, `kafka-topics ${servers} --delete --topic other`],
    [`kafka-configs ${servers} --alter --broker ${id} --add-config leader.replication.throttled.rate=10`],
    ['kafka-lab produce t undone --partition 1 --transactional-id x --end abort'],
    [write, read],
    ['kafka-lab clock advance 1d'],
  );
}

function rolesIn(cluster: Probe, layout: Layout): Roles {
  const state = cluster.state();
  const { leader } = state;
  const [follower, otherFollower] = state.replicas.filter((id) => id !== leader) as [number, number];
  const followersDirectory = cluster.read((view) => view.replicaDir(state, follower)!);
  const coordinator = cluster.at('__consumer_offsets', 1).state().leader;
  return { ...layout, leader, follower, otherFollower, followersDirectory, coordinator };
}

/** @param planted the causes that a line's page may name under "This also fails now" */
async function findingsOf(
  cluster: Probe,
  question: string,
  expected: readonly string[],
  says?: RegExp,
  planted = expected,
) {
  const { otherDiagnoses, ...answer } = await cluster.json(`explain ${question}`.trimEnd());
  const page = says && (await cluster.run(`kafka-lab explain ${question}`.trimEnd())).out.replace(/\s+/g, ' ');
  const named = causesIn(answer);
  const unplanted = [...causesIn(otherDiagnoses)].filter((cause) => !planted.includes(cause));
  const isRight = sorted([...named]) === sorted(expected);
  return [
    ...(isRight ? [] : [`# explain ${question} names [${[...named]}] instead of [${expected}]`]),
    ...unplanted.map((cause) => `# explain ${question} also names ${cause}`),
    ...(says && !says.test(page!) ? [`# explain ${question} does not say ${says}`] : []),
  ];
}

function causesIn(data: unknown): ReadonlySet<string> {
  const causes = diagnosesIn(data).flatMap((each) => each.causes);
  return new Set(causes.map(({ kind, nodes }) => [kind, ...nodes].join(' ')));
}

/** The answers about a group and about a line have their diagnoses at a deeper level. */
function diagnosesIn(data: unknown): readonly Diagnosis[] {
  if (typeof data !== 'object' || data === null) return [];
  return 'causes' in data && 'repairs' in data ? [data as Diagnosis] : Object.values(data).flatMap(diagnosesIn);
}
