import { basename, dirname } from '../../../../host/paths';
import { originalsIn } from '../../labs/catalog/labCatalog';
import { ownId } from '../../labs/catalog/ownId';
import type { DrillFile } from '../format/catalog';
import { bundledDrillsFolder } from '../format/drillPath';

/** The id under which a drill's results are stored. A user's drill never counts as a built-in one. */
export function resultIdOf(packageFolder: string, { path, drill: { id } }: DrillFile): string {
  const folder = bundledDrillsFolder(packageFolder);
  if (dirname(path) === folder) return id;
  return originalsIn(folder).some((each) => basename(each, '.md').replace(/^\d+-/, '') === id) ? ownId(id) : id;
}
