import { storedSetting } from '../../../base/secrets/storedSettings';
import type { Message } from '../../../base/text/phrase';
import { lenientText } from '../../../base/text/userText';
import { generatedHostName, type KafkaProgram, type PublishedPort } from '../../../sim/model/containers';
import { propertiesIn } from '../../common/command/arguments/propertiesFile';
import { dockerHost, imageScripts, type ScriptResult, type Settings } from './imageScripts';
import { type KafkaImage, kafkaImageOf, type Release, zooKeeperImageOf } from './images';
import type { PlannedContainer } from './plannedProject';
import { type PlannedTopic, topicsInScript, topicsInVariable } from './plannedTopics';
import { composeLimits, LineProblem } from './problems';
import type { Service, Sourced } from './services';
import { startExitOf } from './startChecks';

/** What the containers of one file have in common. */
export interface ProjectFacts {
  readonly name: string;
  readonly services: readonly Service[];
  /** The release that an image without a numbered tag has. Undefined for the newest one. */
  readonly latestRelease: Release | undefined;
  /** A file on the user's computer. Undefined if there is none. */
  readonly readFile: (path: string) => Uint8Array | undefined;
  /** Chooses a port for an entry of `ports` that names none. */
  readonly nextFreePort: () => number;
  /** Receives what the user should know about a line. */
  readonly note: (line: number, text: Message) => void;
}

type Program = Pick<PlannedContainer, 'program' | 'exitsAtStart' | 'topics'>;

/** The container of a service. @param number counts the service's containers from 1 @throws LineProblem */
export function containerOf(service: Service, number: number, project: ProjectFacts): PlannedContainer {
  const { image = '', aliases, networks, dependsOn, links, line } = service;
  const owner = networkOwnerOf(service, project.services);
  const { usesHostNetwork } = owner;
  const nameOf = (each: Service, at: number) => each.containerName ?? `${project.name}-${each.name}-${at}`;
  const name = nameOf(service, number);
  const ownerName = owner === service ? name : nameOf(owner, 1);
  const hostName = owner.hostname ?? (usesHostNetwork ? 'localhost' : generatedHostName(ownerName));
  const ports: readonly PublishedPort[] = (usesHostNetwork || owner !== service ? [] : service.ports).map((port) => ({
    hostPort: port.published ?? project.nextFreePort(),
    containerPort: port.target,
    hostIp: port.hostIp,
    ...(port.published === undefined && { isRandom: true }),
    line: port.line,
  }));
  const common = {
    name,
    service: service.name,
    image: image || `${project.name}-${service.name}`,
    hostName,
    aliases,
    ...(networks.length > 0 && { networks }),
    ...(usesHostNetwork && { usesHostNetwork }),
    ...(owner !== service && !usesHostNetwork && { sharesNetworkOf: ownerName }),
    ...(Object.keys(links).length > 0 && { links }),
    ...(dependsOn.length > 0 && { dependsOn }),
    ...(hasHealthCheck(service) && { hasHealthCheck: true }),
    ports,
    line,
  };
  const kafka = kafkaImageOf(image);
  if (kafka) {
    const program = kafkaImageProgram(service, kafka, { hostName, ports }, project);
    const jmxPort = program.program.kind === 'kafka' ? portIn(service, 'JMX_PORT') : undefined;
    const { family, tools, volume } = kafka;
    return { ...common, family, tools, mounts: mountsOf(service, volume), ...(jmxPort && { jmxPort }), ...program };
  }
  const zooKeeper = zooKeeperImageOf(image);
  if (!zooKeeper) return { ...common, mounts: [], program: { kind: 'other' } };
  const { tools, dataDir, portVariable, required, hasVolume = true } = zooKeeper;
  const port = portIn(service, portVariable) ?? defaultZooKeeperPort;
  const isRefused = required?.every((each) => !service.environment.get(each)?.value);
  return {
    ...common,
    tools,
    mounts: mountsOf(service, hasVolume || !isMounted(service, dataDir) ? dataDir : undefined),
    program: { kind: 'zookeeper', port, dataDir },
    ...(isRefused && { exitsAtStart: { code: 1, output: `${required![0]} is required.`, line } }),
  };
}

const defaultZooKeeperPort = 2181;

function hasHealthCheck({ fields }: Service): boolean {
  const check = fields.get('healthcheck')?.map;
  const test = check?.get('test');
  return test !== undefined && test.list?.[0]?.text !== 'NONE' && check?.get('disable')?.text !== 'true';
}

function portIn({ environment }: Service, variable: string): number | undefined {
  const value = environment.get(variable)?.value ?? '';
  return /^\d{1,5}$/.test(value) ? Number(value) : undefined;
}

/** Follows `network_mode: service:`. The number of steps ends a cycle. */
function networkOwnerOf(service: Service, all: readonly Service[]): Service {
  let owner = service;
  for (const _ of all) owner = all.find(({ name }) => name === owner.networkOwner) ?? owner;
  return owner;
}

function isMounted({ mounts }: Service, path: string): boolean {
  return mounts.some(({ target }) => `${path}/`.startsWith(`${target}/`));
}

/** The mounts of a service, and the image's own volume. */
export function mountsOf({ mounts }: Service, volume: string | undefined): PlannedContainer['mounts'] {
  const own = mounts.map(({ target, source, isPath }) => ({
    path: target,
    source: isPath && !source!.includes('/') ? `${source}/` : source,
  }));
  return volume === undefined || own.some(({ path }) => path === volume) ? own : [...own, { path: volume }];
}

const startsKafka = /docker\/(?:run|launch)\b|kafka-server-start|start-kafka\.sh|\/run\.sh|__cacert_entrypoint/;
const keepsRunning = /sleep\s+(?:inf|\d{4}|\d+[hd])|tail\s+-[fF]|while\s+(?:true|:)|^(?:\/bin\/)?(?:ba)?sh$|^cat$/;

type Place = Pick<PlannedContainer, 'hostName' | 'ports'>;

function kafkaImageProgram(service: Service, image: KafkaImage, place: Place, project: ProjectFacts): Program {
  const { command, environment, line } = service;
  const variable = (name: string) => environment.get(name)?.value || undefined;
  const scripts = [...new Set(command.match(/[\w./-]+\.sh\b/g))].slice(0, 10).flatMap((path) => {
    const name = path.replace(/^\.?\//, '');
    const mount = service.mounts.find(({ target }) => target.endsWith(`/${name}`));
    const file = mountedFile(service, mount?.target ?? path, project);
    return file ? lenientText(file.bytes) : [];
  });
  const script = [command, ...scripts].join('\n');
  const listed = image.family === 'wurstmeister' ? variable('KAFKA_CREATE_TOPICS') : undefined;
  const separator = variable('KAFKA_CREATE_TOPICS_SEPARATOR')?.replace(/^\$'\\n'$/, '\n');
  const topics = knownTopics(
    [topicsInVariable(listed ?? '', separator), topicsInScript(script, variable)],
    line,
    project,
  );
  if (script.includes('zookeeper-server-start') && !startsKafka.test(script))
    return { program: { kind: 'zookeeper', port: defaultZooKeeperPort, dataDir: '/tmp/zookeeper' } };
  const hasListeners = [...environment.keys()].some((name) => /^KAFKA_\w*LISTENERS$/.test(name));
  if (command !== '' && !startsKafka.test(script) && !hasListeners) {
    project.note(line, ['The command of {0} is not run. Only its calls of kafka-topics --create count.', service.name]);
    return {
      program: { kind: 'tools' },
      ...topics,
      ...(!keepsRunning.test(script) && { exitsAtStart: { code: 0, line } }),
    };
  }
  if (command !== '')
    project.note(line, ['The command of {0} is not run. Kafka starts with the settings of the file.', service.name]);
  for (const [name, each] of environment)
    if (name.endsWith('_COMMAND') && image.family === 'wurstmeister')
      project.note(each.line ?? line, ['{0} is not run. Addresses use {1}.', name, dockerHost]);
  const release = image.release ?? project.latestRelease;
  const mountedSettings = (path: string) => settingsInFile(service, path, project);
  const result = withOwnCommand(
    imageScripts[image.family]({
      service,
      release,
      hostname: place.hostName,
      mountedSettings,
      publishedPort: (target) => place.ports.find(({ containerPort }) => containerPort === target)?.hostPort,
    }),
    script,
    mountedSettings,
    line,
  );
  const exitsAtStart = startExitOf({ ...result, service, image, release });
  return { program: kafkaProgramOf(result), ...topics, ...(exitsAtStart && { exitsAtStart }) };
}

/** A command of the file may name another properties file, override settings, or remove the script's checks. */
function withOwnCommand(
  result: ScriptResult,
  script: string,
  mountedSettings: (path: string) => Settings | undefined,
  line: number,
): ScriptResult {
  if (script === '') return result;
  const [, path] = /kafka-server-start(?:\.sh)?\s+(?:-daemon\s+)?["']?([^\s"';]+)/.exec(script) ?? [];
  const overrides = Array.from(
    script.matchAll(/--override\s+["']?([\w.]+)=([^\s"';]*)/g),
    ([, name, value]) => [name!, { value: value!, line, variable: `--override ${name}` }] as const,
  );
  const settings: Settings = new Map<string, Sourced>([
    ...((path && mountedSettings(path)) || result.settings),
    ...overrides,
  ]);
  const skipsChecks = path !== undefined || /\bsed\b|CLUSTER_ID|kafka-storage/.test(script);
  return { settings, clusterId: result.clusterId, failure: skipsChecks ? undefined : result.failure };
}

function kafkaProgramOf({ settings, clusterId }: ScriptResult): KafkaProgram {
  const stored = [...settings].map(([name, source]) => [storedSetting(name, source.value.trim()), source] as const);
  return {
    kind: 'kafka',
    properties: Object.fromEntries(stored.map(([setting]) => setting)),
    origins: Object.fromEntries(
      stored.flatMap(([[name], { line, variable }]) => (line === undefined ? [] : [[name, { line, variable }]])),
    ),
    clusterId: settings.has('process.roles') ? clusterId : undefined,
  };
}

function knownTopics(
  sources: readonly Iterable<PlannedTopic>[],
  line: number,
  project: ProjectFacts,
): Pick<Program, 'topics'> {
  const found: PlannedTopic[] = [];
  for (const source of sources)
    for (const topic of source)
      if (found.push(topic) > composeLimits.topics)
        throw new LineProblem(line, ['the service creates more than {0} topics', composeLimits.topics]);
  const topics = found.filter(({ name }) => /^[\w.-]+$/.test(name));
  if (topics.length < found.length)
    project.note(line, ['A topic is left out, because only a shell could find its name.']);
  return topics.length > 0 ? { topics } : {};
}

/** The user's file that the container sees at a path. The file or one of its folders may be mounted. */
function mountedFile(
  { mounts }: Service,
  path: string,
  { readFile }: ProjectFacts,
): { readonly path: string; readonly bytes: Uint8Array; readonly line: number } | undefined {
  const mount = mounts.findLast(({ isPath, target }) => isPath && `${path}/`.startsWith(`${target}/`));
  if (!mount) return undefined;
  const source = mount.source + path.slice(mount.target.length);
  const bytes = readFile(source);
  return bytes && { path: source, bytes, line: mount.line };
}

/** Each setting gets the line of the mount. */
function settingsInFile(service: Service, path: string, project: ProjectFacts): Settings | undefined {
  const file = mountedFile(service, path, project);
  if (!file) {
    const mount = service.mounts.find(({ target }) => target === path);
    if (mount) throw new LineProblem(mount.line, ['There is no file {0}', mount.source ?? path]);
    return undefined;
  }
  const properties = propertiesIn(file.bytes, file.path, (warning) => project.note(file.line, warning));
  return new Map([...properties].map(([name, value]) => [name, { value, line: file.line }]));
}
