import { compareTexts } from '../../../../base/compareTexts';
import { releaseHad, thisRelease } from '../../../../base/oldEffects';
import { profiles } from '../../../../base/profiles/profiles';
import type { CallReader } from '../../../../base/typedCall';
import { clusterFileIn } from '../../../../storage/locations/clusterPaths';
import { CliRefusal } from '../../../common/command/context';
import { groupOverviews } from '../../../common/findings/groups';
import { createLabCluster } from '../../labs/running/labCluster';
import type { Settings } from '../format/drill';
import { kindOf, type Move, movesOf, moveText } from '../playing/moves';
import { commandCostMs, type DrillHost, Play } from '../playing/play';
import { type Application, newApplication } from './applications';
import { fill, type Incident, type Scenario, type Values } from './scenario';

/** Few partitions keep the output of the tools short. */
const defaultConfig: Settings = { 'offsets.topic.num.partitions': '3', 'transaction.state.log.num.partitions': '3' };
const defaultTopic = '--replica-assignment {a}:{b}:{c},{b}:{c}:{a},{c}:{a}:{b} --config min.insync.replicas=2';
/** The time between the last command of the set-up and the alert. A dead broker's session expires in it. */
const timeUntilAlertMs = 30_000;

/** The commands of kafka-lab that a set-up may use besides the learner's. They change only the cluster. */
const setupCommands: readonly string[] = ['fault', 'produce', 'settle', 'replication catch-up'];

function isSetupMove({ words }: Move, readCall: CallReader): boolean {
  if (!['closed', 'free', 'look'].includes(kindOf(words, readCall))) return true;
  const verbs = words[0] === 'kafka-lab' ? readCall(words)!.verbs : [];
  return setupCommands.some((name) => name === verbs[0] || name === verbs.join(' '));
}

export interface PreparedPlay {
  readonly play: Play;
  /** The history offset at which the healthy past ends. */
  readonly faultOffset: number;
}

/**
 * Makes a healthy cluster with its applications, and breaks it. It adds {controller} and the like to the values.
 * @param folder gets the cluster's file
 * @param release the cluster follows its rules, also afterwards
 * @throws CliRefusal
 */
export async function setUp(
  host: DrillHost,
  folder: string,
  scenario: Scenario,
  release = thisRelease,
): Promise<PreparedPlay> {
  const { incidents, profile, seed, distraction } = scenario;
  const [first, second] = incidents;
  const config = Object.assign(
    {},
    defaultConfig,
    ...incidents.map((each) => filled(each.file.drill.config, each.values)),
  );
  const cluster = { id: 'drill', brokers: first.file.drill.brokers, controllers: 3, combined: false, seed, config };
  const copiesAtOnce = releaseHad(release, 'copyingTakesNoTime');
  createLabCluster(clusterFileIn(folder), { ...cluster, clock: 'manual', copiesAtOnce }, profile, host.wallClock);
  const services = [serviceOf(first), second ? serviceOf(second) : healthyService(first.values)];
  // The order must not show which topic is affected.
  services.sort((one, other) => compareTexts(one.values.topic!, other.values.topic!));
  const applications = services.flatMap(applicationsOf);
  const play = new Play(host, folder, { applications, lastRoundMs: 0, downtimeMs: 0, diagnoses: [] });
  return play.inOneTransaction(async (commit) => {
    play.followRelease(release);
    for (const { values, topic = defaultTopic } of services)
      await runSetup(play, [`kafka-topics --bootstrap-server {servers} --create --topic {topic} ${topic}`], values);
    play.pass(commandCostMs);
    // Errors of the first round are no part of the incident: a new group has no offsets yet.
    for (const application of applications) Object.assign(application, { state: 'working', log: [] });
    await runSetup(play, distraction?.commands ?? [], first.values);
    const faultOffset = play.read((view) => view.past.nextOffset());
    for (const { values } of incidents)
      Object.assign(values, valuesOfCluster(play, values), { release: profiles[profile].kafkaVersion });
    for (const { file, values } of incidents) await runSetup(play, file.drill.setup, values);
    play.withSession((session) => session.advance(timeUntilAlertMs - commandCostMs));
    play.pass(commandCostMs);
    play.state.downtimeMs = 0;
    commit();
    return { play, faultOffset };
  });
}

interface Service {
  readonly values: Values;
  readonly topic?: string | undefined;
  readonly producer?: Settings;
  readonly consumer?: Settings;
}

function serviceOf({ file: { drill }, values }: Incident): Service {
  return { values, topic: drill.topic, producer: drill.producer, consumer: drill.consumer };
}

function healthyService(values: Values): Service {
  const other = { topic: values['other.topic']!, producer: values['other.producer']!, group: values['other.group']! };
  return { values: { ...values, ...other } };
}

function applicationsOf({ values, producer, consumer }: Service): readonly Application[] {
  const settingsOf = (own: Settings = {}) => filled({ 'bootstrap.servers': '{servers}', ...own }, values);
  return [
    newApplication(values.producer!, 'producer', values.topic!, settingsOf(producer)),
    newApplication(values.group!, 'consumer', values.topic!, settingsOf(consumer)),
  ];
}

function filled(settings: Settings, values: Values): Settings {
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, fill(value, values)]));
}

/** The placeholders that depend on the healthy cluster's own choices. */
function valuesOfCluster(play: Play, values: Values): Values {
  return play.read((view) => {
    const controller = String(view.activeController().id);
    const [group, other] = [values.group, values['other.group']].map((name) =>
      groupOverviews(view).find(({ group: id }) => id === name),
    );
    const standbys = [values.x!, values.y!, values.z!].filter((id) => id !== controller);
    return {
      controller,
      standby: standbys[0]!,
      coordinator: String(group?.coordinator ?? values.a),
      'coordinator.group': other && other.coordinator === group?.coordinator ? other.group : values.group!,
      'offsets.partition': group?.place.replace(/.*-/, '') ?? '0',
    };
  });
}

async function runSetup(play: Play, commands: readonly string[], values: Values): Promise<void> {
  const { readCall } = play;
  const texts = commands.map((command) => fill(command, values));
  for (const move of movesOf(texts, readCall)) {
    if (!isSetupMove(move, readCall))
      throw new CliRefusal(['a set-up cannot run this command: {0}', move.words.join(' ')]);
    const kind = kindOf(move.words, readCall);
    if (kind === 'wait') play.payFor(move);
    else if (kind === 'request') play.request(move.words);
    else {
      const { exitCode, output } = await play.runRecorded(move);
      if (exitCode !== 0)
        throw new CliRefusal(['the set-up failed at {0}: {1}', moveText(move), output.trim().split('\n')[0]!]);
    }
  }
}
