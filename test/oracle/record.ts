import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import type { ProfileId } from '../../src/base/profiles/profile';
import { profiles } from '../../src/base/profiles/profiles';
import { condense } from '../../src/features/course/labs/masks/condense';
import { differencesBetween } from '../conformance/compare';
import { parseTranscript, readTranscript } from '../conformance/transcript';
import { BrokerLines, hasPlaces, layOutPlaces } from './clientPlaces';
import { RealCluster, type ServerId } from './cluster';
import { KeptLogs } from './keptLogs';
import { enterOwnNetwork, NodeNetwork } from './nodeNetwork';
import { cacheFolder, type Release, releaseOf } from './release';
import { type Answer, runCommand } from './runCommand';
import { readScenario, type Scenario, type ScenarioStep } from './scenario';
import { fillDisk, freeDisk, mountSmallDisks } from './smallDisks';
import { ToolHost } from './toolHost';

const usage = `npm run real -- record PROFILE SCENARIO... [--out FOLDER] [--compare] [--hosted] [--logs FOLDER]

Runs scenarios against a real Apache Kafka and writes what it answered: into fixtures/transcripts, or into
FOLDER/PROFILE/NAME.trn.
--compare writes nothing and tells what is answered otherwise than in the recording that stands there.
--hosted runs the tools in one JVM that stays: three times as fast, to look for what is not known yet.
--logs keeps the nodes' logs, and the time of each step, in FOLDER/PROFILE/NAME.
--shipped-logs logs as the release's own configuration does, and writes NAME.log.br for npm run real -- compare-logs.
A scenario that cuts or delays links needs Linux with user namespaces, iproute2 and nftables.
PROFILE is one of ${Object.keys(profiles).join(', ')}; SCENARIO a file, or a name in test/oracle/scenarios.
Needs JDK 17 and Maven, 1 GB of memory for each node, the ports 9092 and up, 19092 and up and 2181, and a quiet
machine: where milliseconds decide, a busy one gives another answer. Releases are kept in ${cacheFolder} (ORACLE_DIR).`;

const project = join(import.meta.dirname, '..', '..');

/** Formats a command, its input, its output and its exit code for the recording. */
function answerLines(command: string, stdin: readonly string[], { out, err, exitCode }: Answer): string[] {
  const stream = (tag: string, text: string): string[] => {
    if (text === '') return [];
    const endsLine = text.endsWith('\n');
    const lines = (endsLine ? text.slice(0, -1) : text).split('\n');
    return [...condense(lines).map((line) => `${tag} ${line}`), ...(endsLine ? [] : [`${tag}\\ no newline at end`])];
  };
  const typed = [`$ ${command}`, ...stdin.map((line) => `< ${line}`)];
  return [...typed, ...stream('>', out), ...stream('!', err), `= ${exitCode}`, ''];
}

/** Runs a fault step of a scenario, such as `% kill 2`. `words` are its arguments: mostly node ids or a directory. */
async function runFault(cluster: RealCluster, release: Release, verb: string, words: readonly string[]) {
  const ids = words.map(Number);
  const servers = words.map((word): ServerId => (word === 'zookeeper' ? word : Number(word)));
  switch (verb) {
    case 'sleep':
      if (ids[0]! >= 35) cluster.pageCaches.save();
      return wait(ids[0]! * 1000);
    case 'stop':
      for (const id of servers) await cluster.stopNode(id);
      return;
    case 'kill':
      for (const id of servers) await cluster.killNode(id);
      // Wait a little longer than a session: zookeeper.session.timeout.ms or broker.session.timeout.ms.
      return wait(cluster.mode === 'zk' ? 22_000 : 13_000);
    case 'killnow':
      for (const id of servers) await cluster.killNode(id);
      return;
    case 'stopnow':
      for (const id of ids) cluster.beginStop(id);
      return;
    case 'startnow':
      for (const id of ids) cluster.beginStart(id);
      return;
    case 'power-off':
      await Promise.all(ids.map((id) => cluster.killNode(id)));
      for (const id of ids) cluster.pageCaches.lose(id);
      return;
    case 'open-tx':
      return openTransaction(release, words);
    case 'start':
      for (const id of servers) await cluster.startNode(id);
      return wait(4000);
    case 'pause':
      for (const id of servers) cluster.pauseNode(id);
      return;
    case 'resume':
      for (const id of servers) cluster.resumeNode(id);
      return;
    case 'fail-dir':
      cluster.failDirectory(words[1]!.replace('/var/kafka', cluster.folder));
      return wait(9000);
    case 'fill-disk':
    case 'free-disk':
      return (verb === 'fill-disk' ? fillDisk : freeDisk)(words[1]!.replace('/var/kafka', cluster.folder));
    case 'replace-dir':
      return cluster.replaceDirectory(ids[0]!, words[1]!.replace('/var/kafka', cluster.folder));
    case 'new-disk':
      return cluster.replaceDisk(servers[0]!, words[1]);
    default:
      throw new Error(`no fault is called ${verb}`);
  }
}

/** Runs a producer that dies within its transaction. @throws Error if it could not write */
function openTransaction({ home }: Release, words: readonly string[]): void {
  const program = join(import.meta.dirname, 'OpenTransaction.java');
  const line = ['-cp', join(home, 'libs', '*'), program, 'localhost:9092', ...words];
  const { status, stderr } = spawnSync('java', line, { encoding: 'utf8' });
  if (status !== 0) throw new Error(`no transaction was opened: ${stderr}`);
}

/** The arguments of each fault step that has one of these verbs. */
function faultWords({ steps }: Scenario, verbs: readonly string[]): (readonly string[])[] {
  return steps.flatMap((step) => (step.kind === 'fault' && verbs.includes(step.verb) ? [step.words] : []));
}

const linkVerbs: readonly string[] = ['cut', 'delay', 'clear'];
const breaksLinks = (scenario: Scenario): boolean => faultWords(scenario, linkVerbs).length > 0;

/** Runs a scenario and returns the text of the recording. */
async function record(
  profile: ProfileId,
  scenario: Scenario,
  release: Release,
  isHosted: boolean,
  logFolder: string | undefined,
  logs: KeptLogs | undefined,
): Promise<string> {
  const mode = profile.endsWith('-zk') ? 'zk' : 'kraft';
  const properties = scenario.steps.flatMap((step) => (step.kind === 'property' ? [step.text] : []));
  const folder = mkdtempSync(join(tmpdir(), 'kafka-oracle-'));
  const slowNodes = faultWords(scenario, ['delay']).map(([id]) => id!);
  const network = breaksLinks(scenario) ? new NodeNetwork(slowNodes) : undefined;
  const stepTimes: string[] = [];
  const fileText = (_: string, name: string): string => readFileSync(join(folder, 'cwd', name), 'utf8').trim();
  // With `# network: places`, tools can run in other networks than the brokers. Scripts in this folder start them.
  const placesBin = hasPlaces(scenario) ? layOutPlaces(release, scenario.brokers, folder) : undefined;
  const brokerLines = new BrokerLines(properties);
  const cluster = new RealCluster(
    logs?.release ?? release,
    { mode, properties: brokerLines.common, ofBroker: brokerLines.of, network, ...scenario },
    folder,
  );
  const unmount = mountSmallDisks(scenario, folder);
  let tools: ToolHost | undefined;
  const lines = [`# Apache Kafka ${release.version} (${mode}), ${scenario.brokers} brokers`, '# causes'];
  const runStep = async (step: ScenarioStep): Promise<void> => {
    stepTimes.push(
      `${new Date().toISOString()} ${'text' in step ? step.text : [step.verb, ...step.words].join(' ')}\n`,
    );
    if (step.kind === 'command' || step.kind === 'fault') logs?.markStep();
    if (step.kind === 'comment') lines.push(`# ${step.text}`);
    else if (step.kind === 'property') lines.push(`^ ${step.text}`);
    else if (step.kind === 'fault') {
      lines.push(`% ${[step.verb, ...step.words].join(' ')}`, '');
      // As in bash, $(<FILE) stands for the content of the file.
      const words = step.words.map((word) => word.replace(/^\$\(<(.+)\)$/, fileText));
      if (linkVerbs.includes(step.verb)) network!.change(step.verb, words);
      else if (step.verb === 'start-with') await runFault(cluster, release, 'start', [brokerLines.change(words)]);
      else await runFault(cluster, release, step.verb, words);
    } else {
      const stdin = step.stdin.map((line) => `${line}\n`).join('');
      // Scenarios use the path /var/kafka, as the simulation does. The real cluster is in a temporary folder.
      const command = step.text.replaceAll('/var/kafka/', `${folder}/`);
      const answer = await runCommand(command, stdin, join(folder, 'cwd'), [
        placesBin ?? tools?.binFor(command) ?? release.bin,
      ]);
      lines.push(...answerLines(step.text, step.stdin, answer));
      // Normally the brokers learn of the last change while the next tool's JVM starts. With --hosted, no JVM starts.
      if (isHosted) await wait(500);
    }
  };
  try {
    await cluster.start();
    if (isHosted) tools = new ToolHost(release, join(folder, 'tools'), join(folder, 'cwd'));
    for (const step of scenario.steps) await runStep(step);
  } finally {
    tools?.close();
    unmount();
    if (logFolder !== undefined) {
      cluster.keepLogs(logFolder);
      writeFileSync(join(logFolder, 'steps.log'), stepTimes.join(''));
    }
    await cluster.close();
  }
  return `${lines.join('\n').replaceAll(folder, '/var/kafka')}\n`;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: 'string' },
    logs: { type: 'string' },
    compare: { type: 'boolean' },
    hosted: { type: 'boolean' },
    'shipped-logs': { type: 'boolean' },
    help: { type: 'boolean' },
  },
});
const [profile, ...names] = positionals;
if (values.help || names.length === 0 || !(profile! in profiles)) {
  console.error(usage);
  process.exit(values.help ? 0 : 2);
}
const id = profile as ProfileId;
const target = join(resolve(values.out ?? join(project, 'fixtures', 'transcripts')), id);
const paths = names.map((name) => (existsSync(name) ? name : join(import.meta.dirname, 'scenarios', `${name}.scn`)));
const byHand = paths.find((path) => readScenario(path, id).isByHand);
if (byHand !== undefined) throw new Error(`${byHand} starts its own nodes, which this recorder does not support`);
if (paths.map((path) => readScenario(path, id)).some((each) => breaksLinks(each) || hasPlaces(each)))
  enterOwnNetwork('record.ts');
let differenceCount = 0;
for (const path of paths) {
  const scenario = basename(path, '.scn');
  const file = join(target, `${scenario}.trn`);
  const logs = values['shipped-logs'] && !values.compare ? new KeptLogs(releaseOf(id)) : undefined;
  const text = await record(
    id,
    readScenario(path, id),
    releaseOf(id),
    values.hosted ?? false,
    values.logs && join(values.logs, id, scenario),
    logs,
  );
  if (values.compare) {
    const differences = differencesBetween(readTranscript(file), parseTranscript(text), `${id}/${scenario}`);
    // Both sides are real here: `real` is the stored recording, and `simulator` is the new run.
    for (const { command, stream, real, simulator } of differences)
      console.log(`$ ${command}\n${stream} stood\n${real}\nnow\n${simulator}\n`);
    console.log(`${id}/${scenario}: ${differences.length} answers differ from the recording`);
    differenceCount += differences.length;
  } else {
    mkdirSync(target, { recursive: true });
    writeFileSync(file, text);
    logs?.save(join(target, `${scenario}.log.br`));
    console.log(file);
  }
}
process.exit(differenceCount > 0 ? 1 : 0);
