import { commandNameIn } from '../../../base/text/commandNames';
import { isPlainWord, splitShellWords } from '../../../base/text/typedWords';
import { currentHost, fileSystem } from '../../../host/host';
import type { Completer } from '../../../host/interfaces/terminal';
import { join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { shortWords } from '../../common/activity/activity';
import type { CliContext } from '../../common/command/context';
import { commandNames } from '../../common/commandsOnPath/links';
import type { Candidate } from '../completion/candidates';
import { completeLine, type OwnHelp } from '../completion/commandLine';

/**
 * Completes the last word at a prompt. If only one complete word fits, a space is added after it.
 * @param otherCommands the shell's own commands
 */
export function completer(ownHelp: OwnHelp, context: CliContext, otherCommands: readonly string[] = []): Completer {
  return async (line) => {
    const { words, isOpen: isTypingLastWord } = splitShellWords(line.split(/[|;]|&&/).at(-1)!);
    const windowsPath = windowsPathAtEnd(line);
    const current = windowsPath ?? (isTypingLastWord ? words.at(-1)! : '');
    const before = isTypingLastWord ? words.slice(0, -1) : words;
    const completions = expectsFile(before) ? 'files' : await completeLine(line, ownHelp, context);
    const others =
      before.length === 0 ? [...shortWords, 'help', ...otherCommands].filter((name) => name.startsWith(current)) : [];
    const files = () => (windowsPath ? windowsFileCandidates(windowsPath) : fileCandidates(current));
    const candidates = completions === 'files' ? files() : completions;
    const texts = [...new Set([...candidates.map(({ text }) => text), ...others])];
    return [texts.length === 1 && !candidates[0]?.isPartial ? [`${texts[0]} `] : texts, current];
  };
}

/** Whether the next word follows a redirection, or is an argument of a program that kafka-lab does not know. */
function expectsFile(before: readonly string[]): boolean {
  const name = before[0] && commandNameIn(before[0]);
  return name !== undefined && (!commandNames.includes(name) || /^(?:<|2?>>?)$/.test(before.at(-1)!));
}

/** The last word as typed, if it has a backslash and the prompt reads that as a part of a path. */
function windowsPathAtEnd(line: string): string | undefined {
  return currentHost().shell.fromTyped && /(?:^|\s)([^\s'"\\]*\\[^\s'"]*)$/.exec(line)?.[1];
}

/** A candidate must begin with the typed text, so it keeps the backslashes. */
function windowsFileCandidates(typed: string): readonly Candidate[] {
  return fileCandidates(typed.replaceAll('\\', '/')).map((candidate) => ({
    ...candidate,
    text: typed + candidate.text.slice(typed.length),
  }));
}

/** The files and folders whose path begins with `typed`. Hidden ones are offered only after a dot. */
function fileCandidates(typed: string): readonly Candidate[] {
  const typedFolder = typed.slice(0, typed.lastIndexOf('/') + 1);
  const start = typed.slice(typedFolder.length);
  try {
    const folder = absolutePath(typedFolder || '.');
    return fileSystem()
      .list(folder)
      .filter((name) => name.startsWith(start) && isPlainWord(name) && (start !== '' || !name.startsWith('.')))
      .toSorted()
      .map((name) =>
        fileSystem().exists(join(folder, name)) && fileSystem().status(join(folder, name)).isDirectory()
          ? { text: `${typedFolder}${name}/`, description: '', isPartial: true }
          : { text: typedFolder + name, description: '' },
      );
  } catch {
    // The folder does not exist, or cannot be read.
    return [];
  }
}
