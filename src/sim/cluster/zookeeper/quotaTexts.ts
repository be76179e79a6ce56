import { javaDoubleText } from '../../../base/jvm/numbers';
import { userAndClientQuotaRows } from '../../../base/profiles/configs/quotaConfigs';
import type { ClusterView } from '../../model/turn';
import { quotaEntityPath } from './configPaths';

/**
 * The quotas in an entity's znode. A tool writes them as the user typed them, and a broker in the form of their type
 * (ZkAdminManager.alterClientQuotas).
 * @param path the entity's path below /config
 */
export function quotaTexts(view: ClusterView, path: string | undefined): ReadonlyMap<string, string> {
  const quota = view.clientQuotas().find(({ entity }) => quotaEntityPath(entity) === path);
  if (!quota) return new Map();
  const typedTexts = new Map<string, string | undefined>();
  for (const { record } of view.history(['ClientQuotaRecord'])) {
    if (record.type === 'ClientQuotaRecord' && quotaEntityPath(record.entity) === path)
      typedTexts.set(record.key, record.typedText);
  }
  return new Map(
    Object.entries(quota.values).map(([key, value]) => [key, typedTexts.get(key) ?? brokerText(key, value)]),
  );
}

function brokerText(key: string, value: number): string {
  const isDouble = userAndClientQuotaRows.some(([name, type]) => name === key && type === 'DOUBLE');
  return isDouble ? javaDoubleText(value) : String(Math.trunc(value));
}
