import { shellText } from '../../../base/text/shell';
import type { Cause } from '../../../sim/model/causes';
import type { HistoryEntry } from '../../../sim/model/history';
import { PastConfigs } from '../../../sim/model/pastConfigs';
import type { ConfigRecord } from '../../../sim/model/records';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { suggestedServer } from '../command/hints/suggestedServer';
import type { Harm } from './harm';
import { protectionOn, weakerSettingPhrase } from './protections';
import { protectsRecords, type RiskySettingName, riskySettingNames, weakens } from './settingRisks';

/** Follows the history, and knows which protections are weaker than at its start, on any broker of a topic. */
export class WeakerSettings {
  private readonly atStart: PastConfigs;
  private readonly present: PastConfigs;
  private readonly weaker = new Map<string, Harm>();

  constructor(private readonly view: StoredCluster) {
    this.atStart = new PastConfigs(view.profile);
    this.present = new PastConfigs(view.profile);
  }

  applyBeforeStart({ record }: HistoryEntry): void {
    this.atStart.apply(record);
    this.present.apply(record);
  }

  /** @param topics the brokers of each topic to follow */
  apply({ record, cause }: HistoryEntry, topics: ReadonlyMap<string, ReadonlySet<number>>): void {
    if (!PastConfigs.recordTypes.includes(record.type)) return;
    this.present.apply(record);
    const repair = record.type === 'ConfigRecord' ? () => this.commandToRestore(record) : () => undefined;
    for (const [topic, brokers] of topics)
      for (const name of riskySettingNames.filter(protectsRecords)) this.compare(topic, name, brokers, cause, repair);
  }

  get all(): readonly Harm[] {
    return [...this.weaker.values()];
  }

  find(topic: string, name: string): Harm | undefined {
    return this.weaker.get(`${topic} ${name}`);
  }

  private compare(
    topic: string,
    name: RiskySettingName,
    brokers: ReadonlySet<number>,
    cause: Cause,
    repair: () => string | undefined,
  ): void {
    const values = Array.from(brokers, (id) => ({
      old: protectionOn(this.atStart, topic, id, name),
      value: protectionOn(this.present, topic, id, name),
    }));
    const weak = values.find(({ old, value }) => weakens(name, old, value));
    const key = `${topic} ${name}`;
    if (!weak) this.weaker.delete(key);
    else if (this.weaker.get(key)?.setting?.value !== weak.value)
      this.weaker.set(key, {
        kind: 'weaker-setting',
        topic,
        what: weakerSettingPhrase(topic, name, weak.old, weak.value),
        cause,
        setting: { name, value: weak.value },
        repair: repair(),
      });
  }

  private commandToRestore({ resourceType, resourceName, name }: ConfigRecord): string {
    const old = this.atStart.configs(resourceType, resourceName).get(name);
    const entity = resourceName === '' ? ['--entity-default'] : ['--entity-name', resourceName];
    // kafka-configs needs brackets around a list.
    const value = old?.includes(',') ? `[${old}]` : old;
    return shellText([
      ...['kafka-configs', '--bootstrap-server', suggestedServer(this.view), '--alter'],
      ...['--entity-type', `${resourceType}s`, ...entity],
      ...(value === undefined ? ['--delete-config', name] : ['--add-config', `${name}=${value}`]),
    ]);
  }
}
