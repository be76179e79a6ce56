import type { StartExit } from '../../../sim/model/composeFile';
import { controllerListenerNames, parseListeners } from '../../../sim/model/listeners';
import type { ScriptResult } from './imageScripts';
import { type Family, isBefore, type KafkaImage, type Release } from './images';
import type { Service } from './services';

/** A container whose script has written its settings. */
interface Start extends ScriptResult {
  readonly service: Service;
  readonly image: KafkaImage;
  /** That of the image, or else that of the user's profile. */
  readonly release: Release | undefined;
}

type Exit = Partial<StartExit>;

interface StartCheck {
  readonly families: readonly Family[];
  readonly exit: (start: Start) => Exit | false | undefined;
}

/** Why a start ends before Kafka runs. The first row that applies names the cause. */
const startChecks: readonly StartCheck[] = [
  {
    families: ['confluent', 'confluent-local', 'apache', 'wurstmeister'],
    exit: ({ failure, service }) => {
      const variable = [...service.environment].find(([name]) => name.startsWith('KAFKA_CFG_'))?.[1];
      return failure && variable && { cause: 'cfg-prefix', line: variable.line ?? service.line };
    },
  },
  {
    families: ['confluent', 'bitnami'],
    exit: ({ failure, settings, release, image }) => {
      const wantsZooKeeper = settings.has('zookeeper.connect') && !settings.has('process.roles');
      const cause = image.release ? 'kafka-4' : 'latest-is-kafka-4';
      return failure && wantsZooKeeper && !isBefore(release, 4, 0) && { cause };
    },
  },
  {
    families: ['confluent', 'confluent-local', 'apache', 'bitnami', 'wurstmeister'],
    exit: ({ failure }) => failure && {},
  },
  {
    families: ['bitnami'],
    exit: ({ settings, release, service }) => {
      const hasId = ['KAFKA_CFG_NODE_ID', 'KAFKA_NODE_ID'].some((name) => service.environment.get(name)?.value);
      const needsId = settings.get('process.roles')?.variable && !isBefore(release, 3, 6) && service.command === '';
      return Boolean(needsId && !hasId) && { output: 'KAFKA_CFG_NODE_ID is required.' };
    },
  },
  {
    families: ['confluent', 'confluent-local', 'bitnami'],
    exit: ({ settings, clusterId, release, service }) => {
      if (!clusterId || !settings.has('process.roles') || !isBefore(release, 3, 7) || service.command) return false;
      const line = [...service.environment].find(([name]) => name.endsWith('CLUSTER_ID'))?.[1].line ?? service.line;
      const output = `Cluster ID string ${clusterId} does not appear to be a valid UUID`;
      return !/^[\w-]{22}(?:==)?$/.test(clusterId) && { output, line };
    },
  },
  {
    families: ['confluent', 'confluent-local', 'apache', 'bitnami'],
    exit: ({ settings, service }) => {
      if (!/:[37]\.9\.0(?!\d)/.test(service.image!)) return false;
      const properties = Object.fromEntries([...settings].map(([name, { value }]) => [name, value]));
      const advertised = parseListeners(properties['advertised.listeners'] ?? '').map(({ name }) => name);
      const names = controllerListenerNames(properties).filter((name) => !advertised.includes(name));
      const bound = parseListeners(properties.listeners ?? '');
      const output = 'advertised.listeners cannot use the nonroutable meta-address 0.0.0.0. Use a routable IP address.';
      const line = settings.get('listeners')?.line ?? service.line;
      const isRefused = bound.some(({ name, host }) => names.includes(name) && host === '0.0.0.0');
      return isRefused && { cause: 'controller-on-any', output, line };
    },
  },
  {
    families: ['confluent', 'bitnami', 'wurstmeister'],
    exit: ({ settings, release, service }) => {
      const setting = 'advertised.listeners';
      const { value = '', line = service.line } = settings.get(setting) ?? {};
      const output = `Each listener must have a different port, listeners: ${value}`;
      return repeatsPortTooEarly(release, value) && { output, setting, line };
    },
  },
];

/** Whether advertised listeners share a port, in a release that does not allow it yet (KAFKA-10478). */
export function repeatsPortTooEarly(release: Release | undefined, advertised = ''): boolean {
  const ports = parseListeners(advertised).map(({ port }) => port);
  return isBefore(release, 2, 7) && new Set(ports).size < ports.length;
}

/** Why each start of a container ends before Kafka runs. Undefined if no known check fails. */
export function startExitOf(start: Start): StartExit | undefined {
  const { failure, image, service } = start;
  const common = { code: 1, output: failure?.value, setting: failure?.setting, line: failure?.line ?? service.line };
  for (const check of startChecks) {
    const exit = check.families.includes(image.family) && check.exit(start);
    if (exit) return { ...common, ...exit, ...(exit.cause && { setting: undefined }) };
  }
  return undefined;
}
