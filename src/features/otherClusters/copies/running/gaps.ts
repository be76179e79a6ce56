import type { ErrorCode } from '../../../../base/protocol/errors';
import { type ClusterPart, recordGap, type SavedCluster } from '../savedCluster';

/** The permission that a user needs to read each part of a cluster, as options of kafka-acls. */
const permissions: Readonly<Partial<Record<ClusterPart, string>>> = {
  'settings of topics': 'DescribeConfigs --topic',
  'settings of brokers': 'DescribeConfigs --cluster',
  'offsets of groups': 'Describe --group',
  'offsets of topics': 'Describe --topic',
  'whole topics': 'Describe --topic',
};

/**
 * Whether a real broker has answered without an error. After an error, this function records a gap in `cluster`. A gap
 * says which data is missing, and why.
 * @param cluster the copy of a real cluster that `kafka-lab init --like` is reading
 * @param errorCode undefined counts as no error
 * @param part what the copy lacks after an error. 'whole topics' means that the topic itself is missing
 * @param name the topic, broker or group that the answer is about
 */
export function isOkElseRecordGap(
  cluster: SavedCluster,
  errorCode: ErrorCode | undefined,
  part: ClusterPart,
  name?: string,
): boolean {
  if (errorCode === undefined || errorCode === 'NONE') return true;
  // An error code that no simulated release knows is a number, not a name.
  const code = String(errorCode);
  const permission = `--operation ${permissions[part] ?? 'Describe --cluster'}`;
  const isDenied = code.endsWith('AUTHORIZATION_FAILED');
  recordGap(cluster, part, isDenied ? ['the user lacks the permission {0}', permission] : code, name);
  return false;
}
