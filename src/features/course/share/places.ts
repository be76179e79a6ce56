import { withFileErrors } from '../../../host/files/fileErrors';
import { requireTrusted } from '../../../host/files/ownership';
import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { removeEmptyFolder } from '../../../storage/files/createCluster';
import { removeEmptyHome } from '../../../storage/files/removeCluster';
import {
  activeLink,
  clusterFileIn,
  linkHome,
  linksFolderName,
  setActiveLink,
} from '../../../storage/locations/clusterPaths';
import { activityIn } from '../../common/activity/current';
import type { ClusterLink, Link } from './link';
import { linkToJson } from './linkJson';
import { shortHash } from './linkText';

// Each opened link has a folder below the user's own one (`base`). This folder is the link's *place*.

/** The same link always gets the same place, so opening it again continues the work there. */
export function placeNameOf(link: Link): string {
  return `link-${shortHash(linkToJson(link.kind === 'cluster' ? withoutReleases(link) : link), 8)}`;
}

/** The same commands keep their place, whichever release has written their link. */
function withoutReleases({ release: _, ...link }: ClusterLink): ClusterLink {
  return { ...link, steps: link.steps.map(({ release: _, ...step }) => step) };
}

/** Whether commands would find a cluster in this place. */
export function isOpened(base: string, name: string): boolean {
  const home = linkHome(base, name);
  return fileSystem().exists(clusterFileIn(home)) || activityIn(home).clusterId !== undefined;
}

/** Deletes a place with everything in it, and the folders that are empty then. @throws ClusterFileError */
export function removePlace(base: string, name: string): void {
  const home = linkHome(base, name);
  requireTrusted(clusterFileIn(home), base);
  if (activeLink(base) === name) setActiveLink(base, undefined);
  withFileErrors(home, 'written', () => fileSystem().removeTree(home));
  removeEmptyFolder(join(base, linksFolderName));
  removeEmptyHome(clusterFileIn(base));
}
