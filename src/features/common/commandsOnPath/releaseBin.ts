import type { Profile } from '../../../base/profiles/profile';
import { spellingsOf } from '../../../base/text/commandNames';
import { currentHost, isInBox } from '../../../host/host';
import { join } from '../../../host/paths';
import { scriptNames, toolNames } from '../../../kafka/tools/registry';
import { makeFolder } from '../../../storage/files/createCluster';
import type { CliContext } from '../command/context';
import { isForeignTool, writeBinScripts, writeUnlessEdited } from './binScripts';
import { launcherOf } from './links';
import { usesScripts } from './userShell';
import { scriptMark, writeScripts } from './windowsScripts';

/** Fills a folder like the `bin` of a release: each of its tools with this ending, and windows/NAME.bat. */
export function writeReleaseBin(bin: string, profile: Profile, context: CliContext, shellEnding: string): void {
  const names = scriptNames(profile);
  const windows = join(bin, 'windows');
  const withEnding = (ending: string) => names.map((name) => name + ending);
  if (!currentHost().isInstalled || isInBox()) {
    writeShellScripts(bin, names, shellEnding);
    writeShellScripts(windows, names, '.bat');
    return;
  }
  if (usesScripts())
    writeScripts(bin, 'sh', launcherOf(context), { fileNames: withEnding(shellEnding), keepsEdits: true });
  else writeBinScripts(bin, context, withEnding(shellEnding));
  writeScripts(windows, 'cmd', launcherOf(context), { fileNames: withEnding('.bat'), keepsEdits: true });
}

/** The page and a box have no launcher. Their shell finds a tool by its name. */
function writeShellScripts(folder: string, names: readonly string[], ending: string): void {
  makeFolder(folder);
  for (const name of names)
    writeUnlessEdited(join(folder, name + ending), `#!/bin/sh\n# ${scriptMark}\n${name} "$@"\n`);
}

/** A file in `bin` or `bin/windows` that has the name of one of Kafka's tools, and that kafka-lab did not make. */
export function foreignToolIn(bin: string): string | undefined {
  return [bin, join(bin, 'windows')]
    .flatMap((folder) => toolNames.flatMap(spellingsOf).map((name) => join(folder, name)))
    .find(isForeignTool);
}
