import { wrapCommand } from '../../../../base/text/columns';
import { fixedCommand, type Message } from '../../../../base/text/phrase';
import { portableCommand } from '../../../../base/text/portableCommand';
import { currentHost } from '../../../../host/host';
import { isInnerCommand } from '../../../../host/process/commandState';

/** Whether the user types into cmd or PowerShell. A command that a lab's file runs prints the same on every system. */
export function usesWindowsShell(): boolean {
  return !isInnerCommand() && currentHost().shell.userShell === 'windows';
}

/** The note for commands that only bash understands. */
export const needsShellNote: Message = [
  'Some of these commands do not work in cmd or PowerShell. Type them in: {0}',
  fixedCommand`kafka-lab shell`,
];

/** A fenced block with its opening line, or inline code. */
const markdownCode = /^( *```(\w*).*\n)([\s\S]*?)(?=^ *```)( *```)|`([^`]+)`/gm;
/** Inline code that begins like this is a command, and no name or value. */
const commandStart =
  /^(?:[A-Z_]+=\S* +)*(?:(?:kafka|zookeeper|connect)-[\w.-]+|echo|printf|cat|grep|sed|awk|head|tail|sort|wc|export) /;

/**
 * Gives the commands that kafka-lab shows a form for the user's shell. The texts are written for bash. For cmd and
 * PowerShell, a command becomes one line with double quotes. If that is impossible, it stays, and a note is due.
 */
export class ShownCommands {
  private readonly isForWindows = usesWindowsShell();
  private note: 'none' | 'due' | 'given' = 'none';

  /** The command as one line for cmd and PowerShell. Undefined if the caller must show the form for bash. */
  forWindows(command: string): string | undefined {
    if (!this.isForWindows) return undefined;
    const line = portableCommand(command);
    if (line === undefined && this.note === 'none') this.note = 'due';
    return line;
  }

  /** The command as the user can type it. */
  text(command: string): string {
    return this.forWindows(command) ?? command;
  }

  /** Like `text`, but a command for bash is wrapped. */
  lines(command: string, columns: number): readonly string[] {
    const line = this.forWindows(command);
    return line === undefined ? wrapCommand(command, columns) : [line];
  }

  /** Changes the commands in inline code, and in blocks of the language sh or bash. */
  inMarkdown(markdown: string): string {
    if (!this.isForWindows) return markdown;
    return markdown.replace(markdownCode, (source, opening, language, lines: string, closing, inline?: string) => {
      if (inline !== undefined) return `\`${this.inlineCode(inline)}\``;
      return language === 'sh' || language === 'bash' ? opening + this.script(lines) + closing : source;
    });
  }

  /** The note, if a command has made it due. It is returned only once until `allowNoteAgain`. */
  takeNote(): readonly Message[] {
    if (this.note !== 'due') return [];
    this.note = 'given';
    return [needsShellNote];
  }

  allowNoteAgain(): void {
    this.note = 'none';
  }

  private inlineCode(code: string): string {
    const line = code.replace(/\s*\n\s*/g, ' ');
    if (commandStart.test(line)) return this.forWindows(line) ?? code;
    if (!/^--[a-z][\w.-]* /.test(line)) return code;
    // The learner adds such options to a command.
    return portableCommand(`kafka-lab ${line}`)?.slice('kafka-lab '.length) ?? code;
  }

  private script(text: string): string {
    const commands = text.split(/(?<!\\)\n/);
    const lines = commands.map((command) => (command.trim() === '' ? command : this.forWindows(command)));
    if (lines.includes(undefined)) return text;
    return lines.map((line, index) => /^ */.exec(commands[index]!)![0] + line!.trimStart()).join('\n');
  }
}
