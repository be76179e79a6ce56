import { toBytes } from '../../../base/bytes';
import type { ProfileId } from '../../../base/profiles/profile';
import { defaultProfileId, nearestProfile, profiles } from '../../../base/profiles/profiles';
import type { Message } from '../../../base/text/phrase';
import { reportFileRead } from '../../../host/files/wholeText';
import type { Invocation } from '../../../host/interfaces/processes';
import { atLine } from '../../../sim/model/composeFile';
import { hostNamesOf, type KafkaProgram } from '../../../sim/model/containers';
import { parseListeners, protocolOf } from '../../../sim/model/listeners';
import { zooKeeperPort } from '../../../sim/model/ports';
import { CliRefusal } from '../../common/command/context';
import { suggested } from '../../common/command/hints/suggestedCommand';
import { bootstrapsOf } from './clients';
import { type ComposeChoices, type ComposeFiles, readComposeFiles, textOfFile } from './composeFiles';
import { containerOf, mountsOf, type ProjectFacts } from './containerSpecs';
import { isBefore, kafkaImageOf, type Release, releaseOf, zooKeeperImageOf } from './images';
import { type PlannedContainer, type PlannedProject, projectText, storedProjectIn } from './plannedProject';
import { composeLimits, inFile, LineProblem } from './problems';
import type { Service } from './services';
import type { YamlValue } from './yamlValues';

/** A compose file as the simulation uses it. */
export interface ReadProject {
  readonly project: PlannedProject;
  /** What the simulation leaves out or assumes. */
  readonly notes: readonly Message[];
}

type Containers = readonly PlannedContainer[];

export interface ReadOptions extends ComposeChoices {
  /** The user's choice. An image without a numbered tag then has this profile's release. */
  readonly profile?: ProfileId | undefined;
}

/**
 * Reads a compose file with its `.env` and the files that it mounts. A link gets only the resulting project.
 * @throws CliRefusal
 */
export function readProject(invocation: Invocation, path: string, options: ReadOptions = {}): ReadProject {
  const text = textOfFile(path);
  const stored = storedProjectIn(text);
  const result = stored
    ? { project: stored, notes: [] }
    : readNew(readComposeFiles(invocation, path, text, options), options);
  reportFileRead(path, toBytes(projectText(result.project)));
  return result;
}

/** A password or a variable of another service is not stored, so only the stored values count. */
function readNew(source: ComposeFiles, options: ReadOptions): ReadProject {
  const result = translate(source, options);
  const stored = projectText(result.project).toLowerCase();
  // A list or an address is stored in parts, and a project's name in lower case.
  const isStored = (value: string) =>
    value
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .every((part) => stored.includes(part));
  const variables = [...source.givenValues].filter(([, value]) => isStored(value)).map(([name]) => name);
  return variables.length > 0 ? { ...result, project: { ...result.project, variables: variables.sort() } } : result;
}

/** The first port that Docker chooses by itself. */
const firstFreePort = 32_768;

function translate(source: ComposeFiles, options: ReadOptions): ReadProject {
  const { files, root, variables, services, started, optional, findings, readFile } = source;
  const unknown = [...(options.scales?.keys() ?? [])].find((name) => !started.some((each) => each.name === name));
  if (unknown !== undefined) throw new CliRefusal(['no such service: {0}', unknown]);
  const notes: Message[] = [];
  if (variables.missing.size > 0)
    notes.push(['These variables are not set, so they are empty: {0}', [...variables.missing].join(', ')]);
  let freePort = firstFreePort;
  const facts: ProjectFacts = {
    name: source.name,
    services,
    latestRelease: options.profile && releaseOf(profiles[options.profile].kafkaVersion),
    readFile,
    nextFreePort: () => freePort++,
    note: (line, note) => notes.push(atLine(files, line, note)),
  };
  const containers = inFile(files, () => containersOfServices(started, facts));
  const nodes = containers.flatMap(({ program, image }) => (program.kind === 'kafka' ? [{ ...program, image }] : []));
  if (nodes.length === 0) throw noKafka(source);
  const profile = options.profile ?? profileFor(nodes, notes);
  const simulated = new Set(containers.flatMap(({ program, service }) => (program.kind === 'other' ? [] : [service])));
  const leftOut = services.filter(({ name }) => !simulated.has(name)).map(({ name }) => name);
  if (leftOut.length > 0) notes.push(['These services are left out: {0}', leftOut.join(', ')]);
  if (nodes.some(usesSecurity))
    notes.push(['SSL and SASL are not enforced: a client needs no certificate or password.']);
  const project = { name: facts.name, ...files, profile, isProfileChosen: options.profile && true, containers };
  const networkNames = [...networkNamesIn(root)];
  const extras = {
    ...(findings.length > 0 && { findings }),
    ...(optional.length > 0 && {
      optionalServices: Object.fromEntries(optional.map((each) => [each.name, each.profiles])),
    }),
    ...(networkNames.length > 0 && { networkNames: Object.fromEntries(networkNames) }),
  };
  return { project: { ...project, ...extras }, notes };
}

function* networkNamesIn(root: YamlValue): Iterable<readonly [key: string, name: string]> {
  for (const [key, { map }] of root.map?.get('networks')?.map ?? []) {
    const external = map?.get('external');
    const name = (map?.get('name') ?? external?.map?.get('name'))?.text ?? (external?.text === 'true' && key);
    if (name) yield [key, name];
  }
}

function containersOfServices(services: readonly Service[], facts: ProjectFacts): Containers {
  const containers = new Map<string, PlannedContainer>();
  for (const service of services)
    for (let number = 1; number <= service.replicas; number++) {
      const container = containerOf(service, number, facts);
      if (containers.has(container.name))
        throw new LineProblem(service.line, ['two containers have the name {0}', container.name]);
      if (containers.set(container.name, container).size > composeLimits.services)
        throw new LineProblem(service.line, ['the file has more than {0} services', composeLimits.services]);
    }
  const all = withSecurePorts(withAssumedZooKeepers([...containers.values()], services), services);
  return all.map((container): PlannedContainer => {
    const service = services.find(({ name }) => name === container.service)!;
    if (hasOwnClusterId(container, service))
      return { ...container, exitsAtStart: { code: 1, cause: 'own-cluster-id', line: container.line } };
    const bootstraps = ['tools', 'other'].includes(container.program.kind) ? bootstrapsOf(service, all) : [];
    return bootstraps.length > 0 ? { ...container, bootstraps } : container;
  });
}

/** Without a cluster id, Bitnami's script takes a random one. The node then cannot join another controller. */
function hasOwnClusterId(container: PlannedContainer, { command }: Service): boolean {
  const { family, program, exitsAtStart } = container;
  if (family !== 'bitnami' || program.kind !== 'kafka' || program.clusterId || exitsAtStart || command) return false;
  const voters = program.properties['controller.quorum.voters']?.split(',') ?? [];
  const roles = program.properties['process.roles'];
  return roles !== undefined && (voters.length > 1 || !roles.includes('controller'));
}

/** In a file without a known ZooKeeper, an unknown image counts as one if zookeeper.connect names its service. */
function withAssumedZooKeepers(all: Containers, services: readonly Service[]): Containers {
  if (all.some(({ program }) => program.kind === 'zookeeper')) return all;
  const addresses = all
    .flatMap(({ program }) => (program.kind === 'kafka' && program.properties['zookeeper.connect']?.split(',')) || [])
    .map((address) => /^([^:/]*)(?::(\d{1,5}))?/.exec(address.trim().toLowerCase())!);
  return all.map((container) => {
    const address = addresses.find(([, host]) => hostNamesOf(container).includes(host!));
    if (!address || container.program.kind !== 'other') return container;
    const mounts = mountsOf(services.find(({ name }) => name === container.service)!, undefined);
    const dataDir = mounts.find(({ path }) => /(?:data|zookeeper)$/.test(path))?.path ?? '/data';
    return { ...container, mounts, program: { kind: 'zookeeper', port: Number(address[2] ?? zooKeeperPort), dataDir } };
  });
}

/** A simulated ZooKeeper has one port. It is the one for TLS if a broker uses that. */
function withSecurePorts(containers: Containers, services: readonly Service[]): Containers {
  const usedPorts = containers.flatMap(({ program }) =>
    program.kind === 'kafka' ? (program.properties['zookeeper.connect']?.match(/(?<=:)\d+/g) ?? []) : [],
  );
  return containers.map((container) => {
    const { environment } = services.find(({ name }) => name === container.service)!;
    const port = (environment.get('ZOOKEEPER_SECURE_CLIENT_PORT') ?? environment.get('ZOO_TLS_PORT_NUMBER'))?.value;
    if (port === undefined || !usedPorts.includes(port) || !('port' in container.program)) return container;
    return { ...container, program: { ...container.program, port: Number(port) } };
  });
}

function noKafka({ files, services, started }: ComposeFiles): CliRefusal {
  const optional = services.find((each) => kafkaImageOf(each.image ?? '') && !started.includes(each));
  if (optional) {
    const advice = `COMPOSE_PROFILES=${optional.profiles[0]}`;
    return new CliRefusal(atLine(files, optional.line, ['{0} starts only with {1}', optional.name, advice]));
  }
  const images = 'confluentinc/cp-kafka, cp-server, confluent-local, apache/kafka, bitnami/kafka, wurstmeister/kafka';
  const unknown = services.find(({ image = '' }) => /kafka(?![-_]?ui)|redpanda/.test(image) && !kafkaImageOf(image));
  if (!unknown)
    return new CliRefusal(['{0} starts no Kafka from an image that kafka-lab knows: {1}', files.file, images]);
  const usesZooKeeper = services.some(({ name, image = '' }) => zooKeeperImageOf(image) || /zookeeper/i.test(name));
  const newest = profiles[defaultProfileId].kafkaVersion;
  const profile = nearestProfile(Object.keys(profiles) as ProfileId[], newest, usesZooKeeper ? 'zookeeper' : 'kraft');
  const advice: Message = [
    '{0}. For a similar cluster without the file: {1}',
    ['kafka-lab does not know the image {0}. It knows {1}', unknown.image!, images],
    suggested`kafka-lab init --profile ${profile!}`,
  ];
  return new CliRefusal(atLine(files, unknown.line, advice));
}

type KafkaNode = KafkaProgram & { readonly image: string };

/** The profile that is nearest to the first node's release, in the nodes' mode. */
function profileFor(nodes: readonly KafkaNode[], notes: Message[]): ProfileId {
  const { image } = nodes[0]!;
  const release: Release | undefined = kafkaImageOf(image)!.release;
  if (!release) {
    notes.push(['{0} names no release, so it counts as Kafka 4. The nearest profile is {1}.', image, defaultProfileId]);
    return defaultProfileId;
  }
  const usesKraft = !isBefore(release, 4, 0) || nodes.some(({ properties }) => properties['process.roles']);
  const ids = Object.keys(profiles) as ProfileId[];
  const profile = nearestProfile(ids, release.join('.'), usesKraft ? 'kraft' : 'zookeeper')!;
  notes.push(['{0} has Kafka {1}. The nearest profile is {2}.', image, release.join('.'), profile]);
  return profile;
}

function usesSecurity({ properties }: KafkaProgram): boolean {
  return parseListeners(properties.listeners ?? '').some(({ name }) => /SSL|SASL/.test(protocolOf(properties, name)));
}
