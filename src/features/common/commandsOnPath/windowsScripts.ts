import { spellingsOf } from '../../../base/text/commandNames';
import { replaceText } from '../../../host/files/wholeText';
import { fileSystem } from '../../../host/host';
import { basename, join } from '../../../host/paths';
import { toolNames } from '../../../kafka/tools/registry';
import { makeFolder, removeEmptyFolder } from '../../../storage/files/createCluster';
import { CliRefusal } from '../command/context';
import type { PathShell } from './userShell';

// Windows needs a privilege for symbolic links, so `kafka-lab env` writes small scripts there. Each shell gets its own
// folder, because a shell would also pick a file that it cannot run.

/** kafka-lab replaces and removes only files that contain this text. */
export const scriptMark = 'Written by kafka-lab env';
const starterName = 'kafka-lab-start.cjs';

/** The scripts start this file. Only it contains a path, because cmd reads a script in the console's code page. */
const starter = (launcher: string): string => `// ${scriptMark}
const { argv } = process;
const words = argv.splice(1).slice(1);
const decode = (text) => new TextDecoder().decode(Uint8Array.from(atob(text), (byte) => byte.charCodeAt(0)));
const command = words[0] === '--base64' ? decode(words[1]).split('\\0') : words;
argv.push(...command);
require(${JSON.stringify(launcher)});
`;

/** If the command's name was typed in quotes, %~dp0 is right only in a subroutine. */
const batchFile = (name: string): string =>
  `@echo off
rem ${scriptMark}
setlocal DisableDelayedExpansion
call :locate
node "%kafka_lab_folder%${starterName}" ${name} %*
exit /b %errorlevel%
:locate
set "kafka_lab_folder=%~dp0"
`.replaceAll('\n', '\r\n');

/** PowerShell turns `a,b` into an array. Before 7.3, it also drops the quotes inside the arguments of a program. */
const powerShellScript = (name: string): string => `# ${scriptMark}
$words = @('${name}') + @(foreach ($word in $args) { @($word) -join ',' })
$encoded = [Convert]::ToBase64String([Text.Encoding]::UTF8.GetBytes($words -join [char]0))
$starter = Join-Path $PSScriptRoot '${starterName}'
if ($MyInvocation.ExpectingInput) { $input | node $starter --base64 $encoded } else { node $starter --base64 $encoded }
exit $LASTEXITCODE
`;

const shellScript = (name: string): string => `#!/bin/sh
# ${scriptMark}
exec node "$(dirname "$0")/${starterName}" ${name} "$@"
`;

interface ScriptKind {
  readonly fileNames: (command: string) => readonly string[];
  readonly text: (command: string) => string;
}

const scriptKinds: Readonly<Record<PathShell, ScriptKind>> = {
  cmd: { fileNames: (name) => [`${name}.bat`, `${name}.sh.bat`], text: batchFile },
  powershell: { fileNames: (name) => spellingsOf(name).map((each) => `${each}.ps1`), text: powerShellScript },
  sh: { fileNames: (name) => [name, `${name}.sh`], text: shellScript },
};

function scriptFiles(
  folder: string,
  shell: PathShell,
  launcher: string,
  commands: readonly string[] = ['kafka-lab', ...toolNames],
): ReadonlyMap<string, string> {
  const { fileNames, text } = scriptKinds[shell];
  const files = new Map([[join(folder, starterName), starter(launcher)]]);
  for (const command of commands) {
    for (const name of fileNames(command)) files.set(join(folder, name), text(command));
  }
  return files;
}

interface ScriptOptions {
  /** Default: all commands in all spellings. */
  readonly fileNames?: readonly string[];
  /** The user may have edited the scripts, so only the starter is updated. */
  readonly keepsEdits?: boolean;
}

/** Creates or updates the scripts with which a shell starts the commands. Other files in the folder are kept. */
export function writeScripts(
  folder: string,
  shell: PathShell,
  launcher: string,
  { fileNames, keepsEdits }: ScriptOptions = {},
): void {
  makeFolder(folder);
  const outdated = [...scriptFiles(folder, shell, launcher)].filter(([path, text]) => {
    if (fileNames && ![starterName, ...fileNames].includes(basename(path))) return false;
    const oldText = textIfExists(path);
    if (oldText?.includes(scriptMark) === false)
      throw new CliRefusal(['{0} is not a script that kafka-lab wrote: move it away', path]);
    return keepsEdits && basename(path) !== starterName ? oldText === undefined : oldText !== text;
  });
  for (const [path, text] of outdated) {
    try {
      replaceText(path, text);
    } catch (error) {
      // Another process may write the same file at the same time.
      if (textIfExists(path) !== text) throw error;
    }
  }
}

/** Writes the scripts for some commands into a temporary folder, which has no files of the user. */
export function writeScriptsOf(commands: readonly string[], folder: string, shell: PathShell, launcher: string): void {
  makeFolder(folder);
  for (const [path, text] of scriptFiles(folder, shell, launcher, commands))
    if (!fileSystem().exists(path)) fileSystem().write(path, text);
}

/** Removes the scripts of this installation from a folder, and the folder if it is then empty. */
export function removeScripts(folder: string, shell: PathShell, launcher: string): void {
  if (textIfExists(join(folder, starterName)) !== starter(launcher)) return;
  for (const path of scriptFiles(folder, shell, launcher).keys()) {
    if (textIfExists(path)?.includes(scriptMark)) fileSystem().remove(path);
  }
  removeEmptyFolder(folder);
}

/** Whether kafka-lab has written the file. */
export function isOwnScript(path: string): boolean {
  return fileSystem().statusIfExists(path)?.isFile() === true && fileSystem().readText(path).includes(scriptMark);
}

function textIfExists(path: string): string | undefined {
  return fileSystem().exists(path) ? fileSystem().readText(path) : undefined;
}
