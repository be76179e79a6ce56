import type { Finding } from '../../../sim/model/composeFile';
import { kafkaImageOf, zooKeeperImageOf } from './images';
import { entriesOf, itemsOf } from './mergeValues';
import type { Service } from './services';
import type { YamlValue } from './yamlValues';

// Each key of the Compose specification is in one of these lists.

const words = (text: string) => text.split(/\s+/);
const topLevelKeys = words('version name services networks volumes configs secrets models include');
const usedKeys = words(`build command container_name depends_on deploy entrypoint env_file environment extends hostname
  image links network_mode networks ports profiles scale volumes`);
/** These cannot change what Kafka's tools print. */
const harmlessKeys = words(`annotations attach blkio_config cap_add cap_drop cgroup cgroup_parent cpu_count cpu_percent
  cpu_period cpu_quota cpu_rt_period cpu_rt_runtime cpu_shares cpus cpuset credential_spec develop device_cgroup_rules
  devices expose gpus group_add init ipc isolation label_file labels logging mac_address mem_reservation mem_swappiness
  memswap_limit models oom_kill_disable oom_score_adj pid pids_limit platform privileged pull_policy pull_refresh_after
  runtime security_opt shm_size stdin_open storage_opt sysctls tty ulimits use_api_socket userns_mode uts`);
const unsimulatedKeys =
  words(`configs dns dns_opt dns_search domainname external_links extra_hosts healthcheck mem_limit
  post_start pre_start pre_stop provider read_only restart secrets stop_grace_period stop_signal tmpfs user volumes_from
  working_dir`);
const serviceKeys: ReadonlySet<string> = new Set([...usedKeys, ...harmlessKeys, ...unsimulatedKeys]);
const unsimulatedOptions = { networks: ['external', 'internal'], volumes: ['external', 'driver_opts'] };

const maxFindings = 50;

/**
 * What Docker Compose refuses in a file, and what kafka-lab does not simulate.
 * @param services those that start
 * @param hasFile whether a file exists beside the compose file
 */
export function findingsIn(
  root: YamlValue,
  services: readonly Service[],
  hasFile: (path: string) => boolean,
): Finding[] {
  const findings = new Map<string, Finding>();
  const add = (kind: Finding['kind'], service: string, name: string, { line }: { readonly line: number }) => {
    // A line with a typing error may have a password after its key.
    const shown = kind === 'unknown-key' ? /^[\w.-]*/.exec(name)![0] : name;
    if (!findings.has(`${kind} ${shown}`)) findings.set(`${kind} ${shown}`, { kind, service, name: shown, line });
  };
  const section = (name: string) => root.map?.get(name)?.map;
  // The first format of compose files has other keys, and no sections.
  const hasSections = section('services') !== undefined;
  for (const [key, value] of (hasSections && root.map) || [])
    if (!topLevelKeys.includes(key) && !key.startsWith('x-')) add('unknown-key', '', key, value);
  for (const [name, options] of Object.entries(unsimulatedOptions))
    for (const [entry, { map }] of section(name) ?? [])
      for (const [key, value] of map ?? [])
        if (options.includes(key) && value.text !== 'false') add('not-simulated', '', `${name}.${entry}.${key}`, value);

  for (const service of services) {
    const { name, fields, image = '', environment } = service;
    const kafka = kafkaImageOf(image);
    if (kafka || zooKeeperImageOf(image))
      for (const [key, value] of unsimulatedIn(service)) add('not-simulated', name, key, value);
    const [variable, origin] = [...environment].find(([each]) => each.startsWith('KAFKA_CFG_')) ?? [];
    if (kafka && kafka.family !== 'bitnami' && variable)
      add('unread-variable', name, variable, { line: origin?.line ?? service.line });
    if (!hasSections) continue;
    for (const [key, value] of fields)
      if (!serviceKeys.has(key) && !key.startsWith('x-')) add('unknown-key', name, key, value);
    for (const [kind, target, place] of referencesOf(service))
      if (!section(kind)?.has(target)) add('undefined', name, `${kind}.${target}`, place);
    // A service of another file finds its env_file beside that file.
    for (const entry of fields.get('extends')?.map?.has('file') ? [] : itemsOf(fields.get('env_file'))) {
      const path = entry.text ?? entry.map?.get('path')?.text ?? '';
      if (!isOptional(entry) && !path.startsWith('~') && !hasFile(path)) add('missing-file', name, path, entry);
    }
  }
  return [...findings.values()].sort((one, other) => one.line - other.line).slice(0, maxFindings);
}

const isOptional = ({ map }: YamlValue): boolean => map?.get('required')?.text === 'false';

function* unsimulatedIn({ fields }: Service): Generator<readonly [key: string, value: YamlValue]> {
  for (const [key, value] of fields) {
    // An image that is built from a Dockerfile may differ from the one with its name.
    if (unsimulatedKeys.includes(key) || key === 'build') yield [key, value];
    if (key === 'network_mode' && !/^(?:host|service:.*)$/.test(value.text ?? ''))
      yield [`${key}: ${value.text}`, value];
  }
  for (const [key, value] of fields.get('deploy')?.map ?? []) if (key !== 'replicas') yield [`deploy.${key}`, value];
}

/** The names that the file must define, each with its section. */
function* referencesOf(service: Service): Generator<readonly [section: string, name: string, place: { line: number }]> {
  const { fields, mounts, networkOwner } = service;
  for (const [name, value] of entriesOf(fields.get('depends_on'), 'depends_on'))
    if (!isOptional(value)) yield ['services', name, value];
  for (const name of Object.values(service.links)) yield ['services', name, fields.get('links')!];
  if (networkOwner) yield ['services', networkOwner, fields.get('network_mode')!];
  for (const [name, value] of entriesOf(fields.get('networks'), 'networks'))
    if (name !== 'default') yield ['networks', name, value];
  for (const mount of mounts) if (mount.source && !mount.isPath) yield ['volumes', mount.source, mount];
  for (const kind of ['secrets', 'configs'])
    for (const item of itemsOf(fields.get(kind))) yield [kind, item.text ?? item.map?.get('source')?.text ?? '', item];
}
