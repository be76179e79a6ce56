import { uuidText } from '../../../base/jvm/uuid';
import { hasOldEffect } from '../../../base/oldEffects';
import { fixedCommand } from '../../../base/text/phrase';
import { atOnce, runWaiting, type Waiting } from '../../../base/waiting';
import { foldersWithData } from '../../../sim/cluster/containers/volumes';
import { atLine, findingText, isRefusal } from '../../../sim/model/composeFile';
import {
  type Container,
  type ContainerSpec,
  containerNamed,
  containersOf,
  isUp,
  type Project,
  profilesOf,
  splitContainer,
} from '../../../sim/model/containers';
import { hostNamesMeta } from '../../../sim/model/hostNames';
import type { ClusterView } from '../../../sim/model/turn';
import {
  createContainers,
  type EarlierData,
  earlierData,
  keepEarlierData,
  removeContainers,
  stopContainers,
} from '../../../sim/operations/containers';
import type { OperatedCluster } from '../../../sim/operations/operation';
import { saveAutomaticSnapshot } from '../../../storage/files/snapshots';
import { isReplayed } from '../../../storage/sessions/openSessions';
import { SeededRandom } from '../../../storage/sessions/seededRandom';
import { stretchesLostInFreshStart, stretchesMetaName } from '../../../storage/sessions/stretches';
import { CliRefusal } from '../../common/command/context';
import { printHintLine } from '../../common/command/hints/hint';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { localized } from '../../common/command/language';
import { createPlannedCluster, planOf, startPlanned } from '../../otherClusters/compose/applyProject';
import { withDependencies } from '../../otherClusters/compose/composeFiles';
import { isBefore, kafkaImageOf } from '../../otherClusters/compose/images';
import { readOfferingOlderImage } from '../../otherClusters/compose/olderImage';
import type { PlannedProject } from '../../otherClusters/compose/plannedProject';
import { type DockerCall, isSimulated, requireSimulated } from './call';
import { hasUserData, mayContinue, requireSimulatedChange } from './clusterChange';
import type { ParsedWords } from './commandLine';
import { forgetFiles } from './containerFiles';
import { printFailedStarts, printProgress, printTakenIds } from './lifecycle';

const upOptions = [
  ...['--detach -d', '--wait', '--no-deps', '--no-start', '--force-recreate', '--no-recreate', '--remove-orphans'],
  '--scale=',
  // These make no difference without real images.
  ...['--build', '--no-build', '--pull=', '--quiet-pull', '--no-color', '--timeout -t=', '--wait-timeout='],
];

/** `docker compose up`. It always returns when the containers have started, as with -d. */
export async function up(call: DockerCall): Promise<number> {
  const { context, line } = call;
  const words = call.parse(upOptions);
  const [file, ...overrides] = line.files;
  // A link has no disk on which to look for the files, so the stored command must name them.
  const found = file === undefined && !isReplayed(call.context.invocation) ? call.findFiles() : [];
  if (found.length > 0) {
    const options = found.flatMap((each) => ['-f', each]);
    return context.runAttached('docker', ['compose', ...options, ...line.start.slice(1), ...line.words]);
  }

  const present = plannedProjectOf(call.project);
  const profile = present.isProfileChosen ? present.profile : undefined;
  const scales = scalesIn(words);
  if (file === undefined && (scales.size > 0 || line.activeProfiles))
    throw new CliRefusal(['There is no file {0}', present.file]);
  const choices = { ...line, name: present.name, profile, overrides, scales, namedServices: words.operands };
  const { project: read, notes } =
    file === undefined ? { project: present, notes: [] } : await readOfferingOlderImage(context, file, choices);
  const project = words.options.has('--no-recreate') ? withPresentContainers(call, read) : read;
  const chosen = chosenContainers(project, words);
  const names = chosen.map(({ name }) => name);
  const readCluster = <T>(action: (view: ClusterView) => T) =>
    context.withCluster(context.path, (session) => session.read(action));
  const unwanted = unwantedNames(call, project, words);
  readCluster((view) => requireSimulatedChange(view, project, names, unwanted));
  if (unwanted.length > 0)
    context.withCluster(context.path, (session) => atOnce(removeContainers(session, call.cause, unwanted)));
  for (const name of unwanted) printProgress(call, name, 'Removed');
  if (readCluster((view) => mayContinue(view, project, names))) {
    await runWaiting(apply(call, context.open(), project, chosen, words));
    hintAtKeptFolders(call, chosen);
  } else replaceCluster(call, project, chosen, words);
  for (const finding of project.findings?.filter(isRefusal) ?? [])
    context.err(`kafka-lab: ${localized(context, atLine(project, finding.line, findingText(finding)))}`);
  if (line.projectName !== undefined && line.projectName !== project.name)
    context.err(
      localized(context, ['kafka-lab: -p {0} has no effect. The project is still {1}', line.projectName, project.name]),
    );
  for (const note of notes) printHintLine(context.streams, localized(context, note));
  context.printNoticeForNodes();
  if (!words.options.has('--detach') && !words.options.has('--wait'))
    printHintLine(context.streams, localized(context, ['The containers run in the background, as with -d.']));
  const containers = readCluster(containersOf);
  const own = containers.filter(({ name }) => names.includes(name));
  const isBlocked = !words.options.has('--no-start') && own.some(({ state }) => state === 'created');
  return Number(isBlocked || (words.options.has('--wait') && own.some(({ exit }) => exit && exit.code !== 0)));
}

/** The user may have emptied a mounted folder since `down`. We cannot see that, because we never write into it. */
function hintAtKeptFolders({ context, project }: DockerCall, chosen: readonly ContainerSpec[]): void {
  const folders = chosen.flatMap((spec) => {
    const old = project.containers.find(({ name, state }) => name === spec.name && state === 'removed');
    return old ? foldersWithData(old, spec) : [];
  });
  if (folders.length === 0) return;
  const hint = [
    'The simulated data in {0} are back, even if you have removed the real folder. To delete them: {1}',
    [...new Set(folders)].join(', '),
    fixedCommand`kafka-lab reset`,
  ] as const;
  printHintLine(context.streams, localized(context, hint));
}

/** The stored project without the state of its containers. */
function plannedProjectOf(project: Project): PlannedProject {
  const containers = project.containers.map((container) => splitContainer(container).spec);
  return { ...(project as Project & PlannedProject), containers };
}

/** The values of --scale. @throws CliRefusal */
function scalesIn({ options }: ParsedWords): ReadonlyMap<string, number> {
  return new Map(
    options.get('--scale')?.map((word) => {
      const [, service, count] = /^(.+)=(\d+)$/.exec(word) ?? [];
      if (service === undefined) throw new CliRefusal(['--scale needs SERVICE=NUMBER, not {0}', word]);
      return [service, Number(count)];
    }),
  );
}

/** The project with the containers that exist in place of their new descriptions. */
function withPresentContainers({ containers }: DockerCall, project: PlannedProject): PlannedProject {
  const present = new Map(containers.map((each) => [each.name, splitContainer(each).spec]));
  return { ...project, containers: project.containers.map((each) => present.get(each.name) ?? each) };
}

/** The containers of the named services and of those that they depend on. Without a name: all. */
function chosenContainers({ containers }: PlannedProject, words: ParsedWords): ContainerSpec[] {
  const { options, operands } = words;
  const find = (service: string) => containers.find((each) => each.service === service);
  for (const service of operands) {
    const container = find(service);
    if (!container && !scalesIn(words).has(service)) throw new CliRefusal(['no such service: {0}', service]);
    if (container && operands.length === 1) requireSimulated(container);
  }
  const services = options.has('--no-deps') ? new Set(operands) : withDependencies(operands, find);
  return containers.filter(({ service }) => operands.length === 0 || services.has(service));
}

/** The containers beyond a service's number. With --remove-orphans, also those of unknown services. */
function unwantedNames(call: DockerCall, project: PlannedProject, words: ParsedWords): readonly string[] {
  const { options, operands } = words;
  const removesOnlyOrphans = call.context.withCluster(call.context.path, (session) =>
    hasOldEffect(session.view, 'composeUpRemovesOnlyOrphans'),
  );
  const isUnwanted = ({ name, service }: Container) => {
    const count = project.containers.filter((each) => each.service === service).length;
    if (removesOnlyOrphans) return count === 0 && options.has('--remove-orphans');
    if (count === 0 && !scalesIn(words).has(service))
      return options.has('--remove-orphans') && !profilesOf(project, service);
    const prefix = `${project.name}-${service}-`;
    const isChosen = operands.length === 0 || operands.includes(service);
    return isChosen && (count === 0 || (name.startsWith(prefix) && Number(name.slice(prefix.length)) > count));
  };
  return call.containers.filter(isUnwanted).map(({ name }) => name);
}

function* apply(
  call: DockerCall,
  session: OperatedCluster,
  project: PlannedProject,
  chosen: readonly ContainerSpec[],
  { options }: ParsedWords,
  earlier: readonly EarlierData[] = [],
): Waiting<void> {
  const { context, cause } = call;
  const names = chosen.map(({ name }) => name);
  const isForced = options.has('--force-recreate');
  const creations = yield* createContainers(session, cause, project, names);
  if (earlier.length > 0) keepEarlierData(session, cause, earlier);
  // An image's own volumes outlive a replacement, so a forced one is a restart.
  if (isForced) yield* stopContainers(session, cause, names);
  forgetFiles(
    call.context.invocation,
    context.path,
    names.filter((name) => isForced || creations.get(name) !== 'unchanged'),
  );
  const waiting = session.read(containersOf).filter((each) => names.includes(each.name) && !isUp(each));
  const startedNames = options.has('--no-start') ? [] : waiting.map(({ name }) => name);
  const started = project.containers.filter(({ name }) => startedNames.includes(name));
  const missingTopics = yield* startPlanned(session, cause, started);
  for (const { name } of chosen.filter(isSimulated)) {
    const done = session.read((view) => containerNamed(view, name)?.state) === 'created' ? 'Created' : 'Started';
    printProgress(call, name, waiting.some((each) => each.name === name) ? done : 'Running');
  }
  printFailedStarts(call, session, startedNames);
  printTakenIds(call, session);
  for (const problem of missingTopics) context.err(localized(context, problem));
}

/** Begins a new cluster, because no container has the metadata of the present one. */
function replaceCluster(
  call: DockerCall,
  project: PlannedProject,
  chosen: readonly ContainerSpec[],
  words: ParsedWords,
): void {
  if (isReplayed(call.context.invocation)) throw new CliRefusal(['A link cannot replace its cluster']);
  const { context, cause } = call;
  const { path, wallClock } = context;
  const names = chosen.map(({ name }) => name);
  const checksClusterId = ({ name }: EarlierData) =>
    !isBefore(kafkaImageOf(project.containers.find((each) => each.name === name)!.image)?.release, 2, 4);
  const { hasData, earlier, ...basics } = context.withCluster(path, (session) =>
    session.read((view) => ({
      hasData: hasUserData(view),
      earlier: earlierData(view, project, names).filter(checksClusterId),
      seed: BigInt(view.meta('seed') ?? 0),
      clock: session.clock().mode,
      timeZone: view.meta('timeZone'),
      hostNames: view.meta(hostNamesMeta)?.split(','),
      startMs: view.nowMs,
      words: cause.words,
    })),
  );
  const snapshotName = hasData ? saveAutomaticSnapshot(path, 'before-up', wallClock) : undefined;
  // The seed alone would give the id of the earlier cluster again.
  const newId = () => uuidText(SeededRandom.fromSeed(basics.seed + BigInt(basics.startMs)).bytes(16));
  const plan = planOf(project, { ...basics, ...(earlier.length > 0 && { control: { clusterId: newId() } }) });
  // A link can repeat only what `init --compose` does.
  const isLikeInit = chosen.length === project.containers.length && !words.options.has('--no-start');
  createPlannedCluster(path, plan, wallClock, /* mayReplace */ true, (session) => {
    atOnce(apply(call, session, project, chosen, words, earlier));
    if (!isLikeInit || earlier.length > 0) session.store.setMeta(stretchesMetaName, stretchesLostInFreshStart);
  });
  if (snapshotName === undefined) return;
  const command = suggested`kafka-lab snapshot restore ${snapshotName}`;
  context.err(
    localized(context, ['kafka-lab: this is a new, empty cluster. To return to the previous one: {0}', command]),
  );
}
