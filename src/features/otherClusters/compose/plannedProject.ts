import { storedProjectStart } from '../../../base/secrets/storedFiles';
import { damagedProjectMessage } from '../../../sim/model/containers';
import { CliRefusal } from '../../common/command/context';
import { checkProject, type PlannedContainer, type PlannedProject } from './projectSchema';

export type { PlannedContainer, PlannedProject } from './projectSchema';

/** The text that a cluster's plan and a link have in place of the compose file. */
export function projectText(project: PlannedProject): string {
  return `${storedProjectStart}${JSON.stringify(project)}}`;
}

/** Parses the result of `projectText`. Undefined for any other text. @throws CliRefusal if the project is damaged */
export function storedProjectIn(text: string): PlannedProject | undefined {
  if (!text.startsWith(storedProjectStart)) return undefined;
  const project = checkProjectText(text);
  if (!project.ok) throw new CliRefusal(damagedProjectMessage(project.error));
  return project.value;
}

/** Like `storedProjectIn`, but a damaged project also gives undefined. */
export function parseProjectText(text: string): PlannedProject | undefined {
  const project = text.startsWith(storedProjectStart) ? checkProjectText(text) : undefined;
  return project?.ok ? project.value : undefined;
}

const checkProjectText = (text: string) => checkProject(text.slice(storedProjectStart.length, -1));

/** Whether the container's node takes part in a migration from ZooKeeper to KRaft. */
export function isMigrating({ program }: PlannedContainer): boolean {
  return program.kind === 'kafka' && /^true$/i.test(program.properties['zookeeper.metadata.migration.enable'] ?? '');
}
