import type { Phrase } from '../../../base/text/phrase';
import type { Container } from '../../../sim/model/containers';
import type { ContainerChange } from './fileEdits';
import { type KafkaContainer, withSettings } from './trialNetwork';

const idSettings = ['node.id', 'broker.id'];
const votersSetting = 'controller.quorum.voters';

/** Set if a container has exited because the file gives it another id than its volume has. */
export function changedId({
  exit,
  nodeId,
  usedDirs,
  program,
}: Container): { readonly configured: string; readonly stored: string } | undefined {
  if (program.kind !== 'kafka' || nodeId === undefined || usedDirs.length === 0) return undefined;
  if (!exit?.setting || !idSettings.includes(exit.setting)) return undefined;
  const configured = program.properties[exit.setting];
  return configured && Number(configured) !== nodeId ? { configured, stored: String(nodeId) } : undefined;
}

/** @param error the node's own words, if they are known for its release */
export function earlierIdText(storedId: number | string, error: Phrase | undefined): Phrase {
  return error === undefined
    ? ['Its disk has the id {0}. To keep the records, use that id again.', storedId]
    : ['Its disk has the id {0}. To keep the records, use that id again. Kafka says: {1}', storedId, error];
}

/** Gives these containers the ids of their volumes again, also in the lists of voters. Empty if no id has changed. */
export function earlierIdChanges(containers: readonly KafkaContainer[]): readonly ContainerChange[] {
  if (!containers.some(changedId)) return [];
  const controllers = containers.filter(({ program }) => program.properties['process.roles']?.includes('controller'));
  const earlierVoterId = (id: string) =>
    controllers.map(changedId).find((each) => each?.configured === id)?.stored ?? id;
  return containers.map((container) => {
    const settings = { ...container.program.properties };
    const own = changedId(container);
    for (const name of idSettings) {
      if (own && settings[name] === own.configured) settings[name] = own.stored;
    }
    const voters = settings[votersSetting];
    if (voters) settings[votersSetting] = voters.replace(/\d+(?=@)/g, earlierVoterId);
    return [container, withSettings(container, settings)];
  });
}
