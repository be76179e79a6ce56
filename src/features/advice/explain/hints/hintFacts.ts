import { parseProperties } from '../../../../base/jvm/properties';
import { homeLayouts } from '../../../../base/profiles/homeLayouts';
import type { Profile, ProfileId } from '../../../../base/profiles/profile';
import { profiles } from '../../../../base/profiles/profiles';
import { fixedCommand, offeredCommand, offering } from '../../../../base/text/phrase';
import { readTextIfReadable } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { pathToOpen } from '../../../../host/process/commandState';
import { missingToolMessage } from '../../../../kafka/tools/registry';
import { mainClasses } from '../../../../kafka/tools/run-class/versions';
import { directories } from '../../../../kafka/tools/storage/directories';
import { parseStorageOptions } from '../../../../kafka/tools/storage/options';
import { controllerOf } from '../../../../sim/cluster/controllers';
import { metaPropertiesOf } from '../../../../sim/cluster/metaProperties';
import { nextExpiryMs } from '../../../../sim/cluster/nodes';
import { storedMeta } from '../../../../sim/cluster/servers/describedNode';
import type { ClusterNode } from '../../../../sim/model/cluster';
import { hasProcess, isBroker, isController } from '../../../../sim/model/liveness';
import { allDirsOf } from '../../../../sim/model/logDirs';
import type { StoredCluster } from '../../../../sim/model/storedCluster';
import { offsetsTopic } from '../../../../sim/model/topicNames';
import { pathExists } from '../../../../storage/store/clusterFile';
import { currentActivity } from '../../../common/activity/current';
import { partitionAtRisk } from '../../../common/command/cluster/lossRisk';
import { usesWindowsShell } from '../../../common/command/hints/shownCommands';
import { suggested, suggestedCommand } from '../../../common/command/hints/suggestedCommand';
import type { ToolRun } from '../../../common/command/toolRuns/toolWatcher';
import { impossibleTopics } from '../../../common/findings/internalTopics';
import { adviceForMistakes } from '../../../views/description/reach';
import { errorOf, failedStarts } from '../diagnosis/failedStarts';
import { bootstrapFacts, type Facts, zooKeeperFacts } from './addressFacts';

const votersSetting = 'controller.quorum.voters';

const isServerScript = (name: string): boolean => /-server-st(?:art|op)$/.test(name);
const isRunning = (node: ClusterNode): boolean => node.process === 'running';
const idsOf = (nodes: readonly ClusterNode[]): string => nodes.map(({ id }) => id).join(' ');

export const usesZooKeeper = (id: ProfileId): boolean => !controllerOf(profiles[id]).quorum.brokersUseKraft;

/** The other profiles. Those of the same mode come first, and then the closest release. */
export function nearestProfiles(profile: Profile): readonly ProfileId[] {
  const ids = Object.keys(profiles) as ProfileId[];
  const distance = (id: ProfileId) =>
    Math.abs(ids.indexOf(id) - ids.indexOf(profile.id)) + (profiles[id].mode === profile.mode ? 0 : ids.length);
  return ids.filter((id) => id !== profile.id).sort((one, other) => distance(one) - distance(other));
}

/** The facts about the files of Kafka's download, which courses expect. `view` is undefined without a cluster. */
export function fileFacts({ words, unreadFile }: ToolRun, view: StoredCluster | undefined): Facts {
  const isCourseFile = (path: string) =>
    /(?:^|[\\/=])(?:(?:config|etc[\\/]kafka)[\\/].+|server|zookeeper)\.properties$/.test(path);
  const file = (view ? [unreadFile ?? ''] : words).find(isCourseFile);
  const needsHome = file !== undefined || (!view && isServerScript(words[0]));
  if (!needsHome) return {};
  const config = Object.values(homeLayouts).find((each) => pathExists(pathToOpen(each.config)))?.config;
  if (view && config !== undefined) {
    const sameName = `${config}/${file!.split(/[\\/]/).at(-1)}`;
    return sameName !== file && pathExists(pathToOpen(sameName)) ? { missingFile: file, existingFile: sameName } : {};
  }
  const profile = profileForFile(words.join(' '), view?.profile);
  const layout = /etc[\\/]kafka[\\/]/.test(file ?? '') ? ['confluent'] : [];
  const init = ['kafka-lab', 'init', '--kafka-home', ...layout, ...(profile ? ['--profile', profile] : [])];
  return view
    ? { missingFile: file, replaceByKafkaHome: suggestedCommand([...init, '--force']) }
    : { createKafkaHome: suggestedCommand(init) };
}

/** A lab stops nodes on purpose, and needs its cluster. So only the lab may advise to change them. */
export function fittedToLab(facts: Facts, { words }: ToolRun): Facts {
  if (!currentActivity().canReset) return facts;
  const { lowerReplicas, zooKeeperReturn, replaceByKafkaHome, ...others } = facts;
  const ownStart =
    words[0] === 'zookeeper-server-start'
      ? offeredCommand('recovery', ['zookeeper', 'start'])
      : offering('recovery', 'kafka-lab broker start ID');
  return {
    ...others,
    labHint: fixedCommand`kafka-lab lab hint`,
    silentZooKeeper: zooKeeperReturn && 'ZooKeeper',
    ownStart: replaceByKafkaHome && words[0].endsWith('-server-start') ? ownStart : undefined,
  };
}

/** Only the releases before 4.0 have ZooKeeper and the folder config/kraft. */
function profileForFile(commandLine: string, current: Profile | undefined): ProfileId | undefined {
  const ids = Object.keys(profiles) as ProfileId[];
  const lastWithZooKeeper = ids.findLast(usesZooKeeper);
  if (/(?:config|kafka)[\\/]kraft[\\/]/.test(commandLine)) return ids.find((id) => !usesZooKeeper(id));
  const lacksZooKeeper = !(current && usesZooKeeper(current.id));
  return commandLine.includes('zookeeper') && lacksZooKeeper ? lastWithZooKeeper : current?.id;
}

/** The facts about the cluster that concern a tool. */
export function clusterFacts(
  run: ToolRun,
  view: StoredCluster,
  { isClockManual, hasReason }: { readonly isClockManual: boolean; readonly hasReason: boolean },
): Facts {
  const [name] = run.words;
  const facts = { version: view.profile.kafkaVersion, tool: name };
  if (missingToolMessage(name, view.profile) !== undefined) {
    const hasTool = (id: ProfileId) =>
      missingToolMessage(name, profiles[id]) === undefined && (!name.startsWith('zookeeper') || usesZooKeeper(id));
    return { ...facts, toolProfile: nearestProfiles(view.profile).find(hasTool) };
  }
  if (isServerScript(name) || name === 'kafka-storage') return { ...facts, ...diskFacts(run, view) };
  const entries = run.isStuck ? run.trace.all : [];
  // No broker can start without ZooKeeper.
  const needsZooKeeper =
    run.clients.includes('zookeeper-client') ||
    entries.some(({ kind }) => kind === 'zookeeper-server') ||
    (entries.length > 0 && !view.nodes().some(isRunning));
  const needsGroup = entries.some((each) => each.kind === 'exchange' && each.apiKey === 'FindCoordinator');
  return {
    ...facts,
    ...(run.isStuck && run.trace.lacksAnswer && bootstrapFacts(run, view, failedStarts(view))),
    ...(run.isStuck && needsZooKeeper && zooKeeperFacts(run, view)),
    ...(needsGroup && name.includes('consumer') && offsetsTopicFacts(view)),
    ...(name === 'kafka-run-class' && movedClassFacts(run, view.profile)),
    ...(!hasReason && failedStartFacts(run, view)),
    ...(isClockManual && !run.isStuck && clockFacts(view)),
  };
}

/** The facts about a tool's main class that has another name in this release. */
function movedClassFacts({ words }: ToolRun, { toolVersion }: Profile): Facts {
  const known = Object.values(profiles).flatMap((each) => Object.entries(mainClasses[each.toolVersion]));
  const [typed, classTool] = known.find(([name]) => words.includes(name)) ?? [];
  const [movedClass] = Object.entries(mainClasses[toolVersion]).find(([, tool]) => tool === classTool) ?? [];
  return movedClass === typed ? {} : { classTool, movedClass };
}

/** The facts about a cluster that has too few brokers to create the offsets topic. */
export function offsetsTopicFacts(view: StoredCluster): Facts {
  const impossible = impossibleTopics(view).find(({ topic }) => topic === offsetsTopic);
  if (!impossible) return {};
  const { replicationFactor, brokers: count, setting } = impossible;
  const brokers = view.nodes().filter(isBroker);
  const ids = idsOf(brokers.filter(isRunning));
  const facts = { offsetsReplicas: String(replicationFactor), brokerCount: String(count) };
  const advice = adviceForMistakes(view);
  const isMistake = advice?.mistakes.some((each) => each.kind === 'replication' && each.setting === setting);
  if (advice && isMistake) return { ...facts, replicasFile: advice.file };
  if (brokers.length >= replicationFactor) return {};
  // No way to join two commands works in both cmd and PowerShell 5.
  if (usesWindowsShell() || ids === '' || partitionAtRisk(view, 'outage')) return facts;
  const [list, line] = [ids.split(' '), `${setting}=${count}`];
  const restart = offering(
    'outage',
    suggested`kafka-lab broker stop ${list} && kafka-lab broker start ${list} --broker-config ${line}`,
  );
  return { ...facts, lowerReplicas: restart };
}

function failedStartFacts({ isStuck, followsFailure, earlierFailureId }: ToolRun, view: StoredCluster): Facts {
  const last = followsFailure ? view.past.failedActions(earlierFailureId)[0]?.action : undefined;
  const failure = last ?? (isStuck ? failedStarts(view).at(-1) : undefined);
  if (failure?.kind !== 'start') return {};
  // A process whose file has no valid id has no log in `kafka-lab log`.
  if (failure.nodeId >= 0) return { failedNode: String(failure.nodeId) };
  return { startError: errorOf(failure) };
}

/** The facts about a directory with old data, which has made this start or this `format` fail. */
function diskFacts({ words, earlierFailureId }: ToolRun, view: StoredCluster): Facts {
  const failure = view.past.failedActions(earlierFailureId + 1).at(-1)?.action;
  const start = failure?.kind === 'start' ? failure : undefined;
  const node = start && (start.attempt ?? view.node(start.nodeId));
  const hasOtherOwner = (dir: string) => {
    const found = storedMeta(view, node!, dir);
    return found !== undefined && (found.nodeId !== node!.id || found.clusterId !== view.clusterId);
  };
  const dir = node ? allDirsOf(node).find(hasOtherOwner) : formattedDir(words, view);
  if (dir === undefined) return {};
  const user = view.nodes().find((each) => hasProcess(each) && allDirsOf(each).includes(dir));
  const stored = node ? storedMeta(view, node, dir) : metaPropertiesOf(view, dir);
  const isKraft = view.controller.quorum.brokersUseKraft;
  return {
    dir,
    storedId: stored && `${isKraft ? 'node.id' : 'broker.id'}=${stored.nodeId}`,
    votersSetting: node && isController(node) && node.properties[votersSetting] ? votersSetting : undefined,
    formattedId: node ? undefined : stored?.clusterId,
    quorumsId: isKraft ? view.clusterId : undefined,
    // A daemon prints nothing, so the error of its start selects the entry.
    startFailure: start && errorOf(start),
    dirUser: user && String(user.id),
    emptyDir: user ? undefined : suggestedCommand(['kafka-lab', 'fault', 'lose-disk', dir]),
  };
}

/** The first directory in the file of `kafka-storage format` that is already formatted. */
function formattedDir(words: readonly string[], view: StoredCluster): string | undefined {
  const parsed = words[0] === 'kafka-storage' ? parseStorageOptions(words.slice(1), view.profile) : undefined;
  if (parsed?.kind !== 'ok' || parsed.options.command !== 'format') return undefined;
  const { config } = parsed.options;
  // A pipe cannot be read again.
  if (!fileSystem().statusIfExists(pathToOpen(config))?.isFile()) return undefined;
  const properties = parseProperties(readTextIfReadable(config, 'latin1') ?? '');
  return properties.ok ? directories(properties.value).find((dir) => metaPropertiesOf(view, dir)) : undefined;
}

function clockFacts(view: StoredCluster): Facts {
  const silent = view.nodes().filter((node) => !isRunning(node) && nextExpiryMs(view, node) !== null);
  if (silent.length === 0) return {};
  const leftMs = Math.max(...silent.map((node) => nextExpiryMs(view, node)!)) - view.nowMs;
  const seconds = Math.max(1, Math.ceil(leftMs / 1000));
  return {
    silentBroker: String(silent[0]!.id),
    advanceClock: offeredCommand('recovery', ['clock', 'advance', `${seconds}s`]),
  };
}
