import { toBytes, toText } from '../../../base/bytes';
import { kindOfSetting } from '../../../base/secrets/knownSettings';
import { storedFile } from '../../../base/secrets/storedFiles';
import { argumentsOf } from '../../../base/secrets/storedWords';
import { userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost, fileSystem } from '../../../host/host';
import { basename } from '../../../host/paths';
import type { NamedFiles } from '../../../storage/files/preparedFiles';
import { namesFile, nodesIn, type ScriptLine, statementsOf, wordsOfCommand, writtenFiles } from './scriptLines';
import type { OutlineStep } from './scriptOutline';
import { writingCommands } from './shellLines';

export const isInFolder = (file: string, folder: string): boolean => file.startsWith(folder + currentHost().paths.sep);

/** The files of a script's folder that it has used, by their relative paths. */
export function filesBeside(folder: string, usedFiles: readonly string[]): NamedFiles {
  const { sep } = currentHost().paths;
  const files = new Map<string, Uint8Array>();
  for (const file of usedFiles.filter((each) => isInFolder(each, folder))) {
    const bytes = fileSystem().read(file);
    const text = unlessFailed(() => toBytes(userText(bytes, file)));
    files.set(file.slice(folder.length + 1).replaceAll(sep, '/'), text ?? bytes);
  }
  return files;
}

/** Each properties file as an export has it. Other files are the user's data, and stay. */
export function withoutPasswordsIn(files: NamedFiles, lines: readonly ScriptLine[]): NamedFiles {
  const commands = nodesIn(lines.filter((line) => line.kind === 'command').map(({ statements }) => statements));
  const configFiles = commands
    .flatMap((command) => argumentsOf(wordsOfCommand(command).map((word) => word ?? '')))
    .filter(({ option }) => /config(?:-file)?$/.test(option ?? ''))
    .map(({ value }) => basename(value));
  const stored = (name: string, bytes: Uint8Array) => {
    const asProperties = storedFile(['kafka-lab'], name, bytes);
    const keys = toText(asProperties).match(/^[^=\n]+/gm) ?? [];
    const isOfKafka = keys.some((key) => key.includes('.') && kindOfSetting(key) !== 'unknown');
    const isProperties = configFiles.includes(basename(name)) || (isOfKafka && !name.endsWith('.sh'));
    return isProperties ? asProperties : bytes;
  };
  return new Map([...files].map(([name, bytes]) => [name, stored(name, bytes)]));
}

/** A lab begins in an empty folder. So a command writes each file of the script's folder before its first use. */
export function addFiles(steps: readonly OutlineStep[], files: NamedFiles): void {
  for (const [name, bytes] of files) {
    const namesIt = (command: string) => namesFile(statementsOf(command), name);
    const commands = steps.find((step) => step.commands.some(namesIt))?.commands;
    if (!commands) continue;
    const at = commands.findIndex(namesIt);
    // The lab writes this file already. An earlier run of the script may have left it.
    const isWritten = writtenFiles(statementsOf(commands[at]!)).some((each) => basename(each) === basename(name));
    if (!isWritten) commands.splice(at, 0, ...writingCommands(name, bytes));
  }
}
