import { translatorFor } from '../../../base/text/language';
import type { Message, Translator } from '../../../base/text/phrase';
import { userText } from '../../../base/text/userText';
import { unlessFailed } from '../../../base/unlessFailed';
import type { HelpRow } from '../../../features/common/activity/activity';
import { commandNames } from '../../../features/common/commandsOnPath/links';
import { missingProgramHints } from '../../../features/waysIn/shell/missingPrograms';
import { helpLines } from '../../../features/waysIn/shell/promptHelp';
import { fileSystem } from '../../../host/host';
import { dirname } from '../../../host/paths';
import { currentCommand } from '../../../host/process/commandState';
import { isTerminal } from '../../../host/shell/channels';
import { type Command, type Context, printLines } from '../../../host/shell/context';
import { CommandError, onFile, usageExitCode } from '../../../host/shell/errors';
import { hostPath } from '../../../host/shell/shellPaths';
import { isEditable } from '../../files/editable';
import { fileKindOf } from '../../files/fileKinds';
import { CommandHistory } from './commandHistory';
import type { PageLink } from './pageLink';

const helpRows: readonly HelpRow[] = [
  ['man kafka-topics', ['show the options of a tool']],
  ['nano FILE', ["edit a file in the page's editor"]],
  ['history', ['list your earlier commands']],
];

/** The programs that users expect in a terminal, and that need the page. */
export function pagePrograms(link: PageLink): ReadonlyMap<string, Command> {
  const translate: Translator = (phrase) => translatorFor(link.settings.language)(phrase);

  const help: Command = (context) =>
    printLines(context, helpLines(link.settings.language, link.settings.columns, helpRows));

  const man: Command = (context, [word = '']) => {
    const name = word.replace(/\.sh$/, '');
    // These scripts have no --help. Some of them would ignore it, and stop the servers.
    if (!commandNames.includes(name) || /-server-|-run-class/.test(name))
      throw new CommandError(translate(["There is no such manual. Try one of Kafka's tools: man kafka-topics"]));
    return context.runner.runWords(context, [name, '--help']);
  };

  const clear: Command = (context, args) => {
    if (!isTerminal(context.channels.get(1))) return 0;
    flushOutput(context);
    link.send({ type: 'clear', keepsScrollback: args.includes('-x') });
    return 0;
  };

  const edit: Command = async (context, [name, ...others]) => {
    if (name === undefined || name.startsWith('-') || others.length > 0)
      throw new CommandError(translate(['Name one file, such as plan.json']), usageExitCode);
    const path = hostPath(context.state, name);
    const text = onFile(name, () => editableText(path));
    if (text === undefined) throw new CommandError(translate(['{0} is not a text file of at most 1 MB', name]));
    flushOutput(context);
    link.openEditor({ name, path, text });
    await context.task.waitUntil(() => !link.isEditorOpen);
    return 0;
  };

  return new Map(Object.entries({ help, man, history, clear, nano: edit, vi: edit, vim: edit }));
}

const history: Command = (context, [count]) => {
  if (count !== undefined && !/^\d+$/.test(count)) throw new CommandError('usage: history [n]', usageExitCode);
  const lines = new CommandHistory().lines.map((line, index) => `${String(index + 1).padStart(5)}  ${line}`);
  return printLines(context, lines.slice(Math.max(0, lines.length - Number(count ?? lines.length))));
};

function flushOutput({ session }: Context): void {
  session.own.streams.output.flush();
}

/** Returns '' for a new file, and undefined if the editor cannot show the file. */
function editableText(path: string): string | undefined {
  const files = fileSystem();
  if (!files.exists(path)) {
    // A missing folder must fail now, before the user has typed a text.
    files.list(dirname(path));
    return '';
  }
  const status = files.status(path);
  if (!status.isFile() || !isEditable({ kind: fileKindOf(path), size: status.size })) return undefined;
  return unlessFailed(() => userText(files.read(path), path));
}

/** What the user can do about a line that begins with an unknown command. Undefined for any other line. */
export async function unknownCommandAdvice(line: string, knownNames: readonly string[]): Promise<Message | undefined> {
  const name = /^([\p{L}\d-]+)(?:\.sh)?(?:\s|$)/u.exec(line)?.[1];
  if (name === undefined || knownNames.includes(name)) return undefined;
  const [instead] = missingProgramHints(currentCommand(), line);
  if (instead) return instead;
  const { similarNames } = await import('../../../base/text/similarNames');
  // Each short word is a part of some tool's name.
  const [similar] = name.length > 'kafka'.length ? similarNames(name, commandNames) : [];
  return similar ? ['Did you mean {0}?', similar] : ['To see what this terminal has, type: help'];
}
