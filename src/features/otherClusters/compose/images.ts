import type { ImageTools } from '../../../sim/model/containers';

/** The scripts with which an image turns variables into Kafka's settings. */
export type Family = 'confluent' | 'confluent-local' | 'apache' | 'bitnami' | 'wurstmeister';

/** The first two numbers of a release of Kafka. */
export type Release = readonly [major: number, minor: number];

export interface KafkaImage {
  readonly family: Family;
  readonly tools: ImageTools | undefined;
  /** Undefined if the image has the newest release, or if its tag does not tell. */
  readonly release: Release | undefined;
  /** The image's own VOLUME. */
  readonly volume?: string;
}

export interface ZooKeeperImage {
  readonly tools?: ImageTools;
  readonly dataDir: string;
  /** False if `dataDir` is not a VOLUME of the image. A volume around it then keeps its data. */
  readonly hasVolume?: boolean;
  readonly portVariable: string;
  /** Its script exits unless one of these variables is set. */
  readonly required?: readonly string[];
}

const confluentTools: ImageTools = { folder: '/usr/bin', suffix: '', isOnPath: true };
const apacheTools: ImageTools = { folder: '/opt/kafka/bin', suffix: '.sh', isOnPath: false };
const bitnamiTools: ImageTools = { folder: '/opt/bitnami/kafka/bin', suffix: '.sh', isOnPath: true };

/** Splits a reference such as docker.io/bitnami/kafka:3.7@sha256:0a1b. */
function nameAndTag(reference: string): readonly [name: string, tag: string] {
  const [, path = '', tag = ''] = /^(.*?)(?::([^:/]*))?$/s.exec(reference.split('@')[0]!)!;
  // A registry or a mirror puts its own names before the last two.
  const name = path.split('/').slice(-2).join('/');
  return [name.replace(/^bitnami(?:legacy|secure)\//, 'bitnami/'), tag];
}

/** Undefined if the reference names no image of Kafka that is simulated. */
export function kafkaImageOf(reference: string): KafkaImage | undefined {
  const [name, tag] = nameAndTag(reference);
  const volume = '/var/lib/kafka/data';
  switch (name) {
    case 'confluentinc/cp-kafka':
    case 'confluentinc/cp-server':
    case 'confluentinc/cp-enterprise-kafka':
      return { family: 'confluent', tools: confluentTools, release: confluentRelease(tag), volume };
    case 'confluentinc/confluent-local':
      return { family: 'confluent-local', tools: confluentTools, release: confluentRelease(tag), volume };
    case 'apache/kafka':
      return { family: 'apache', tools: apacheTools, release: releaseOf(tag), volume };
    case 'apache/kafka-native':
      return { family: 'apache', tools: undefined, release: releaseOf(tag) };
    case 'bitnami/kafka':
      return { family: 'bitnami', tools: bitnamiTools, release: releaseOf(tag) };
    case 'wurstmeister/kafka': {
      const release = releaseOf(tag.replace(/^2\.1[1-3]-/, '')) ?? [2, 8];
      return { family: 'wurstmeister', tools: { ...apacheTools, isOnPath: true }, release, volume: '/kafka' };
    }
    default:
      return undefined;
  }
}

/** Undefined if the reference names no image of ZooKeeper. */
export function zooKeeperImageOf(reference: string): ZooKeeperImage | undefined {
  const [name] = nameAndTag(reference);
  if (name === 'confluentinc/cp-zookeeper') {
    const required = ['ZOOKEEPER_CLIENT_PORT', 'ZOOKEEPER_SECURE_CLIENT_PORT'];
    return { tools: confluentTools, dataDir: '/var/lib/zookeeper/data', portVariable: required[0]!, required };
  }
  if (name === 'bitnami/zookeeper') {
    const required = ['ALLOW_ANONYMOUS_LOGIN', 'ZOO_ENABLE_AUTH'];
    return { dataDir: '/bitnami/zookeeper/data', hasVolume: false, portVariable: 'ZOO_PORT_NUMBER', required };
  }
  if (name === 'wurstmeister/zookeeper') return { dataDir: '/opt/zookeeper-3.4.13/data', portVariable: '' };
  return /(?:^|\/)zookeeper$/.test(name) ? { dataDir: '/data', portVariable: 'ZOO_PORT' } : undefined;
}

function numbersIn(tag: string): readonly number[] {
  return /^\d{1,2}(?:\.\d{1,2})?(?![\da-z])/.exec(tag)?.[0].split('.').map(Number) ?? [];
}

/** The release in a tag. A tag with only the first number has the last release that begins with it. */
export function releaseOf(tag: string): Release | undefined {
  const [major, minor] = numbersIn(tag);
  return major === undefined ? undefined : [major, minor ?? { 1: 1, 2: 8, 3: 9 }[major] ?? 0];
}

function confluentRelease(tag: string): Release | undefined {
  const [major, minor = 0] = numbersIn(tag);
  if (major === undefined) return undefined;
  if (major >= 7) return [major - 4, minor];
  return major === 6 ? [2, 6 + minor] : [Math.max(0, major - 3), major === 3 ? 10 : minor];
}

/** Whether a release is older than another. The newest one, which is undefined, never is. */
export function isBefore(release: Release | undefined, major: number, minor: number): boolean {
  return release !== undefined && (release[0] - major || release[1] - minor) < 0;
}
