import { basename, dirname } from '../../host/paths';
import { originalsIn } from '../labs/labCatalog';
import { ownId } from '../labs/ownId';
import type { DrillFile } from './catalog';
import { bundledDrillsFolder } from './drillPath';

/** The id under which a drill's results are stored. A user's drill never counts as a built-in one. */
export function resultIdOf(packageFolder: string, { path, drill: { id } }: DrillFile): string {
  const folder = bundledDrillsFolder(packageFolder);
  if (dirname(path) === folder) return id;
  return originalsIn(folder).some((each) => basename(each, '.md').replace(/^\d+-/, '') === id) ? ownId(id) : id;
}
