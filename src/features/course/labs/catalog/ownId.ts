import { drillLabId } from '../../../../storage/locations/drillFolder';
import { practiceLabId } from '../../../../storage/locations/practiceFolder';
import type { Lab } from '../format/lab';
import { bundledLab } from './labCatalog';

/** Whether an id names the folder of drills and exams, or a built-in lab. Commands also accept such a lab's number. */
export function isReservedId(packageFolder: string, id: string): boolean {
  return [drillLabId, practiceLabId].includes(id) || bundledLab(packageFolder, id) !== undefined;
}

/** The id of a user's lab whose file has a reserved id. */
export function ownId(id: string): string {
  return `own-${id}`;
}

/** The file keeps its id. Only the parsed lab gets the other one. */
export function withId(lab: Lab, id: string): Lab {
  return { ...lab, frontMatter: { ...lab.frontMatter, id } };
}
