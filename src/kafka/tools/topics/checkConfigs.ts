import { configCatalog } from '../../../base/profiles/configs/configCatalog';
import type { ConfigTable } from '../../../base/profiles/configs/configDefinition';
import { parseSetting } from '../../../base/profiles/settingValues';
import { checkTopicConfigs } from '../../../sim/cluster/configs/checkTopicConfigs';
import { parseConfig } from '../../../sim/cluster/configs/configValue';
import { warnOfDuplicates } from '../../clients/duplicateValues';
import { Thrown } from '../thrown';
import type { ToolCall, ToolCluster } from '../tool';
import type { TopicsOptions } from './options';

/** Checks --config before anything is sent. The real tool runs LogConfig.validate itself. @throws Thrown */
export function checkConfigs(context: ToolCall & ToolCluster, options: TopicsOptions): void {
  if (options.configs.length === 0) return;
  const catalog = configCatalog(context.profile.id);
  const texts = new Map(options.configs);
  warnOfLists(context, catalog.topic, texts);
  const failure = checkTopicConfigs(catalog, texts);
  if (failure) throw new Thrown(failure);
}

/** Kafka warns while it parses the values. It does so after it has checked the names, and up to the first error. */
function warnOfLists({ environment }: ToolCluster, table: ConfigTable, texts: ReadonlyMap<string, string>): void {
  if ([...texts.keys()].some((name) => !table.has(name))) return;
  for (const [name, definition] of table) {
    const text = texts.get(name);
    if (text === undefined) continue;
    if (definition.validator?.kind === 'distinctList') warnOfDuplicates(environment, name, parseSetting.list(text));
    if (!parseConfig(definition, text).ok) return;
  }
}
