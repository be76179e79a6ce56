import { replaceText } from '../../../host/files/wholeText';
import { join } from '../../../host/paths';
import { binLinksName } from '../../../storage/locations/kafkaHome';
import { pathExists } from '../../../storage/store/clusterFile';
import { type CliContext, CliRefusal } from '../command/context';
import { isOwnLink, linkNames, writeLinks } from './links';
import { isOwnScript, scriptMark } from './windowsScripts';

// Courses tell learners to edit the scripts in `bin`, so these are files of the folder's own. They name no path of the
// installation, and start a link in a hidden folder instead. So an edited script still works after an upgrade.

const script = (name: string): string => `#!/bin/sh
# ${scriptMark}. Add your own lines below this one.

self=$0
[ ! -L "$self" ] || self=$(readlink -f "$self")
case $self in */*) ;; *) self=./$self ;; esac
exec "\${self%/*}/${binLinksName}/${name}" "$@"
`;

/** Fills a `bin` folder on Linux or macOS. A script that the user has edited stays, and so do other files. */
export function writeBinScripts(bin: string, context: CliContext, wanted: readonly string[] = linkNames): void {
  const foreignFile = wanted.map((name) => join(bin, name)).find(isForeignTool);
  if (foreignFile !== undefined)
    throw new CliRefusal(['{0} is not a link that kafka-lab made: move it away', foreignFile]);
  const isOurs = (path: string) => isOwnLink(path) || isOwnScript(path);
  const names = linkNames.filter((name) => wanted.includes(name) || isOurs(join(bin, name)));
  writeLinks(join(bin, binLinksName), context, names);
  for (const name of names) writeUnlessEdited(join(bin, name), script(name));
}

export function writeUnlessEdited(path: string, text: string): void {
  if (isOwnLink(path) || !pathExists(path)) replaceText(path, text, 0o755);
}

export const isForeignTool = (path: string): boolean => pathExists(path) && !isOwnLink(path) && !isOwnScript(path);
