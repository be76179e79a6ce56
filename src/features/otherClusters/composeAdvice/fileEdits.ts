import type { Phrase } from '../../../base/text/phrase';
import type { Container, PublishedPort } from '../../../sim/model/containers';
import { parseListeners } from '../../../sim/model/listeners';
import type { KafkaContainer } from './trialNetwork';

/** A change of a compose file. */
export interface FileEdit {
  readonly service: string;
  /** The line that changes. For an addition, it is the line at which the service begins. */
  readonly line: number;
  /** Set if the line is in an override file. */
  readonly file?: string;
  readonly action: 'replace' | 'add';
  /** `server.properties` is a file that the service mounts. */
  readonly section: 'environment' | 'ports' | 'server.properties';
  /** The variable or the setting. Missing for a port. */
  readonly name?: string;
  readonly value: string;
}

/** A container as it is, and as it should be. */
export type ContainerChange = readonly [before: KafkaContainer, after: KafkaContainer];

/** The edits that make these changes. Undefined if the file cannot express one of them. */
export function fileEdits(
  changes: readonly ContainerChange[],
  allContainers: readonly KafkaContainer[],
): readonly FileEdit[] | undefined {
  const edits: FileEdit[] = [];
  for (const [before, after] of changes) {
    const settings = Object.entries(after.program.properties).filter(
      ([name, value]) =>
        value !== before.program.properties[name] || (name === 'listeners' && pinsListeners(before, after)),
    );
    // Apache's image discards all of its defaults if the service has a variable.
    const usesDefaults = before.family === 'apache' && Object.keys(before.program.origins).length === 0;
    if (usesDefaults && settings.length > 0) return undefined;
    for (const [name, value] of settings) {
      if (name === 'listeners' && derivesListeners(after)) continue;
      const edit = settingEdit(before, name, value);
      const sharers = allContainers.filter(({ program }) => program.origins[name]?.line === edit.line);
      const getsSameValue = (sharer: KafkaContainer) =>
        changes.some(([, each]) => each.name === sharer.name && each.program.properties[name] === value);
      // Several services use this line through a YAML anchor. A service's own entry overrides it.
      if (!sharers.every(getsSameValue)) edits.push({ ...edit, action: 'add', line: before.line });
      else if (sharers.length === 0 || sharers[0]!.name === before.name) edits.push(edit);
    }
    // Only the owner of a network can publish ports.
    if (before.sharesNetworkOf !== undefined && after.ports.length > 0) return undefined;
    edits.push(...portEdits(before, after));
  }
  return edits;
}

/** Whether Confluent's script derives exactly these listeners, so that the file need not name them. */
function derivesListeners({ family, program: { origins, properties } }: KafkaContainer): boolean {
  const derived = properties['advertised.listeners']?.replace(/:\/\/[^:]*:/g, '://0.0.0.0:');
  const isVariable = origins['advertised.listeners']?.variable !== undefined;
  return family === 'confluent' && isVariable && !origins.listeners && properties.listeners === derived;
}

/** An image derives missing listeners from the advertised ones. The file must name them once their ports differ. */
function pinsListeners(before: KafkaContainer, { program: { properties } }: KafkaContainer): boolean {
  const advertised = properties['advertised.listeners'];
  if (before.program.origins.listeners || advertised === before.program.properties['advertised.listeners'])
    return false;
  const bound = parseListeners(properties.listeners ?? '');
  return parseListeners(advertised ?? '').some(({ name, port }) =>
    bound.some((each) => each.name === name && each.port !== port),
  );
}

function settingEdit({ service, line, family, program }: KafkaContainer, setting: string, value: string): FileEdit {
  const origin = program.origins[setting];
  const place = { service, line: origin?.line ?? line, action: origin ? 'replace' : 'add' } as const;
  // Bitnami's image ignores the variables if a file is mounted.
  const usesFile = origin ? !origin.variable : Object.values(program.origins).some(({ variable }) => !variable);
  if (usesFile) return { ...place, section: 'server.properties', name: setting, value };
  const prefix = family === 'bitnami' ? 'KAFKA_CFG_' : 'KAFKA_';
  const name = origin?.variable ?? prefix + setting.toUpperCase().replaceAll('.', '_');
  return { ...place, section: 'environment', name, value: name === 'HOSTNAME_COMMAND' ? `echo ${value}` : value };
}

/** The edits that give a container other published ports. */
export function portEdits(before: Container, after: Container): readonly FileEdit[] {
  const edits: FileEdit[] = [];
  for (const [index, port] of after.ports.entries()) {
    const [old, value] = [before.ports[index], portText(port)];
    if (old && portText(old) === value) continue;
    const action = old ? 'replace' : 'add';
    edits.push({ service: before.service, line: old?.line ?? before.line, action, section: 'ports', value });
  }
  return edits;
}

function portText({ hostIp, hostPort, containerPort }: PublishedPort): string {
  return `${hostIp ? `${hostIp}:` : ''}${hostPort}:${containerPort}`;
}

/** An edit as an instruction. The value comes last, so that it is easy to copy. */
export function editText({ service, line, action, section, name = '', value }: FileEdit): Phrase {
  if (section === 'server.properties')
    return ['in the server.properties that {0} mounts, set {1}', service, `${name}=${value}`];
  if (section === 'ports')
    return action === 'add'
      ? ['line {0}, service {1}: add to {2}: {3}', line, service, section, `"${value}"`]
      : ['line {0}: change the port to {1}', line, `"${value}"`];
  return action === 'add'
    ? ['line {0}, service {1}: add {2} with the value {3}', line, service, name, value]
    : ['line {0}: change {1} to {2}', line, name, value];
}
