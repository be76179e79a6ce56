import { dirname, join } from '../../../host/paths';
import { entriesOf, itemsOf, merged, withLines } from './mergeValues';
import { composeLimits, LineProblem } from './problems';
import { listOf, mapOf, textOf, type YamlValue } from './yamlValues';

/** A value with the line of the compose file that gives it. An image's default has no line. */
export interface Sourced {
  readonly value: string;
  readonly line?: number | undefined;
  /** The variable or the option that gives a setting. Missing for a mounted file. */
  readonly variable?: string;
  /** The variable is in an `env_file`. */
  readonly isFromFile?: boolean;
}

/** An entry of `ports`. */
export interface PortEntry {
  /** Undefined if Docker chooses the port. */
  readonly published: number | undefined;
  readonly target: number;
  readonly hostIp: string | undefined;
  readonly line: number;
}

/** An entry of `volumes`. */
export interface Mount {
  /** The name of a volume, or a path on the user's computer. Undefined for an anonymous volume. */
  readonly source: string | undefined;
  readonly target: string;
  readonly isPath: boolean;
  readonly line: number;
}

/** A service of a compose file, whatever its image is. */
export interface Service {
  readonly name: string;
  readonly line: number;
  /** Its keys, with those of the service that it extends. */
  readonly fields: Fields;
  readonly image: string | undefined;
  readonly containerName: string | undefined;
  readonly hostname: string | undefined;
  readonly aliases: readonly string[];
  readonly networks: readonly string[];
  readonly dependsOn: readonly string[];
  readonly ports: readonly PortEntry[];
  readonly usesHostNetwork: boolean;
  /** The service in `network_mode: service:`. */
  readonly networkOwner: string | undefined;
  /** The services of `links`, by their aliases in lower case. */
  readonly links: Readonly<Record<string, string>>;
  readonly mounts: readonly Mount[];
  readonly environment: ReadonlyMap<string, Sourced>;
  /** `entrypoint` and `command`, with a line break after each item of a list that has blanks. Empty if it has none. */
  readonly command: string;
  readonly profiles: readonly string[];
  readonly replicas: number;
}

/** What a service may refer to outside of the file. */
export interface Surroundings {
  readonly variable: (name: string) => string | undefined;
  /** Empty if there is no such file. Its values may use the variables of the service's `earlier` files. */
  readonly envFile: (path: string, earlier: ReadonlyMap<string, Sourced>) => ReadonlyMap<string, string>;
  /** Another compose file. Undefined if there is no such file. */
  readonly otherFile: (path: string) => YamlValue | undefined;
}

type Fields = ReadonlyMap<string, YamlValue>;

/** The services of a parsed file, in its order. @throws LineProblem */
export function servicesOf(root: YamlValue, surroundings: Surroundings): readonly Service[] {
  const include = root.map?.get('include');
  if (include) throw new LineProblem(include.line, ['kafka-lab does not read {0}. {1}', 'include', mergeAdvice]);
  // The first format of compose files has the services at its top level.
  const isFirstFormat = [...(root.map?.values() ?? [])].every(({ map }) => map?.has('image') || map?.has('build'));
  const section = root.map?.get('services') ?? (root.map && isFirstFormat ? root : undefined);
  const services = mapOf(section, 'services');
  if (services.size === 0) throw new LineProblem(section?.line ?? 1, ['this is no compose file: it has no services']);
  if (services.size > composeLimits.services)
    throw new LineProblem(section!.line, ['the file has more than {0} services', composeLimits.services]);
  return [...services].map(([name, { line }]) =>
    serviceOf(name, line, fieldsOf(services, name, surroundings), surroundings),
  );
}

const mergeAdvice = ['This command writes one complete file: {0}', 'docker compose config'] as const;

function fieldsOf(services: Fields, name: string, surroundings: Surroundings, depth = 0): Fields {
  const own = mapOf(services.get(name), name);
  const reference = own.get('extends');
  if (!reference) return own;
  const { line } = reference;
  const path = reference.map?.get('file')?.text;
  const file = path === undefined ? undefined : surroundings.otherFile(path);
  if (path !== undefined && !file) throw new LineProblem(line, ['There is no file {0}', path]);
  // The values of another file get the line that refers to that file.
  const bases = file ? mapOf(withLines(file, () => line).map?.get('services'), 'services') : services;
  const baseName = reference.text ?? reference.map?.get('service')?.text ?? '';
  if (!bases.has(baseName) || depth > composeLimits.depth) throw new LineProblem(line, ['{0} is not valid', 'extends']);
  const ofBase: Surroundings =
    path === undefined
      ? surroundings
      : { ...surroundings, otherFile: (other) => surroundings.otherFile(pathBeside(path, other)) };
  const base = rebased(fieldsOf(bases, baseName, ofBase, depth + 1), path);
  return merged({ line, map: base }, { line, map: own }).map!;
}

/** The paths of `env_file` in another compose file begin at that file's folder. */
function rebased(fields: Fields, file: string | undefined): Fields {
  const envFiles = fields.get('env_file');
  if (file === undefined || !envFiles) return fields;
  const moved = (item: YamlValue): YamlValue => {
    const path = item.map?.get('path');
    if (path) return { ...item, map: new Map([...item.map!, ['path', moved(path)]]) };
    return item.text === undefined ? item : { ...item, text: pathBeside(file, item.text) };
  };
  return new Map([...fields, ['env_file', { line: envFiles.line, list: itemsOf(envFiles).map(moved) }]]);
}

/** The path that a compose file means. */
export function pathBeside(file: string, path: string): string {
  return /^(?:[A-Za-z]:)?[\\/]/.test(path) ? path : join(dirname(file), path);
}

function serviceOf(name: string, line: number, fields: Fields, surroundings: Surroundings): Service {
  const text = (key: string) => textOf(fields.get(key), key) || undefined;
  const list = (key: string) => listOf(fields.get(key), key);
  const replicas = Number(text('scale') ?? fields.get('deploy')?.map?.get('replicas')?.text ?? 1);
  if (!Number.isInteger(replicas) || replicas < 0) throw new LineProblem(line, ['{0} is not valid', 'replicas']);
  for (const [key, value] of [
    [name, name],
    ['container_name', text('container_name')],
  ])
    if (value !== undefined && !/^\w[\w.-]{0,199}$/.test(value))
      throw new LineProblem(fields.get(key!)?.line ?? line, ['{0} is not valid', key!]);
  if (!fields.has('build') && !fields.has('provider') && !text('image'))
    throw new LineProblem(line, ['the service {0} has no image', name]);
  const networks = [...(fields.get('networks')?.map?.values() ?? [])];
  const ports: PortEntry[] = [];
  for (const entry of list('ports')) if (ports.push(...portsOf(entry)) > composeLimits.ports) throw tooManyPorts(entry);
  const networkOwner = /^service:(.+)/.exec(text('network_mode') ?? '')?.[1];
  const links = namesIn(fields.get('links')).map((link) => link.split(':') as [service: string, alias?: string]);
  return {
    name,
    line,
    fields,
    networkOwner,
    links: Object.fromEntries(links.map(([service, alias = service]) => [alias.toLowerCase(), service])),
    image: text('image'),
    containerName: text('container_name'),
    hostname: text('hostname'),
    aliases: networks
      .flatMap(({ map }) => [...listOf(map?.get('aliases'), 'aliases'), map?.get('ipv4_address')])
      .flatMap((alias) => textOf(alias, 'aliases') ?? []),
    networks: namesIn(fields.get('networks')),
    dependsOn: [
      ...namesIn(fields.get('depends_on')),
      ...links.map(([service]) => service),
      ...(networkOwner ? [networkOwner] : []),
    ],
    ports,
    usesHostNetwork: text('network_mode') === 'host',
    mounts: list('volumes').map(mountOf),
    environment: environmentOf(fields, surroundings),
    command: ['entrypoint', 'command']
      .map((key) => commandText(fields.get(key)))
      .join(' ')
      .trim(),
    profiles: namesIn(fields.get('profiles')),
    replicas,
  };
}

function namesIn(value: YamlValue | undefined): readonly string[] {
  return value?.list?.flatMap(({ text }) => text ?? []) ?? [...(value?.map?.keys() ?? [])];
}

function commandText(command: YamlValue | undefined): string {
  return (
    command?.text ?? (command?.list ?? []).map(({ text = '' }) => (/\s/.test(text) ? `${text}\n` : text)).join(' ')
  );
}

function environmentOf(fields: Fields, { variable, envFile }: Surroundings): ReadonlyMap<string, Sourced> {
  const environment = new Map<string, Sourced>();
  for (const { text, map, line } of itemsOf(fields.get('env_file'))) {
    if (map?.has('format'))
      throw new LineProblem(line, ['kafka-lab does not read {0}. {1}', 'env_file.format', mergeAdvice]);
    for (const [name, value] of envFile(text ?? map?.get('path')?.text ?? '', environment))
      environment.set(name, { value, line, variable: name, isFromFile: true });
  }
  for (const [name, entry] of entriesOf(fields.get('environment'), 'environment')) {
    const value = textOf(entry, name) ?? variable(name);
    if (value === undefined) environment.delete(name);
    else environment.set(name, { value, line: entry.line, variable: name });
  }
  return environment;
}

const shortPort = /^(?:(\[[^\]]*\]|[^:]*):(?=[^:]*:))?(?:([\d-]*):)?([\d-]+)(?:\/(\w+))?$/;

function portsOf(entry: YamlValue): readonly PortEntry[] {
  const { line, map } = entry;
  const [hostIp, published, target, protocol = 'tcp'] = map
    ? ['host_ip', 'published', 'target', 'protocol'].map((key) => textOf(map.get(key), key))
    : (shortPort.exec(textOf(entry, 'ports')?.trim() ?? '')?.slice(1) ?? []);
  const rangeOf = (text = '') => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
    if (!(Number(first) <= Number(last) && Number(last) <= 65_535))
      throw new LineProblem(line, ['a port is not valid. Write it like "9092:9092"']);
    return { first: Number(first), length: Number(last) - Number(first) + 1 };
  };
  const targets = rangeOf(target);
  const firstPublished = published ? rangeOf(published).first : 0;
  if (protocol.toLowerCase() !== 'tcp') return [];
  if (targets.length > composeLimits.ports) throw tooManyPorts(entry);
  return Array.from({ length: targets.length }, (_, at) => ({
    published: firstPublished === 0 ? undefined : firstPublished + at,
    target: targets.first + at,
    hostIp: hostIp === '0.0.0.0' ? undefined : hostIp?.replace(/[[\]]/g, '') || undefined,
    line,
  }));
}

function tooManyPorts({ line }: YamlValue): LineProblem {
  return new LineProblem(line, ['the service has more than {0} ports', composeLimits.ports]);
}

/** An entry of `volumes`, or a value of `docker run -v`. */
export function mountOf(entry: YamlValue): Mount {
  const { line, map } = entry;
  // A source on Windows begins with a drive, such as C:.
  const [source, target = ''] = map
    ? ['source', 'target'].map((key) => textOf(map.get(key), key))
    : /^(?:((?:[A-Za-z]:[\\/])?[^:]*):)?([^:]*)/.exec(textOf(entry, 'volumes') ?? '')!.slice(1);
  const isPath = source !== undefined && (/^[.~]|[\\/]/.test(source) || map?.get('type')?.text === 'bind');
  return { source: source || undefined, target: target.replace(/(?<=.)\/$/, ''), isPath, line };
}
