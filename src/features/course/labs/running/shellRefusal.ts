import { type Message, PhraseError } from '../../../../base/text/phrase';
import { type Box, needPhrase } from '../../../../host/box/box';
import type { Need } from '../../../../host/interfaces/needs';
import { ShellEndedError } from '../../../../host/interfaces/shell';
import { nearestCommand } from '../attempt/nearestCommand';

/** A command of a lab without --shell has needed the computer. */
export class ShellRefusal extends PhraseError {
  constructor(
    readonly command: string,
    private readonly need: Need,
  ) {
    super(['This command {0}: {1}. {2}', needPhrase(need), command, adviceFor(need)]);
  }

  /** The message with the place of the command in a lab's file. */
  at(file: string, text: string): Message {
    const { command, need } = this;
    return [
      '{0}:{1}: this command {2}: {3}. {4}',
      file,
      lineOf(command, text),
      needPhrase(need),
      command,
      adviceFor(need),
    ];
  }
}

/** A command of a lab has ended its shell, or has reached the time limit. */
export class UnfinishedRun extends ShellEndedError {
  constructor(
    private readonly command: string,
    problem: Message,
  ) {
    super(problem);
  }

  /** The message with the place of the command in a lab's file. */
  at(file: string, text: string): Message {
    return ['{0}: {1}', `${file}:${lineOf(this.command, text)}`, this.phrase];
  }
}

/** Runs a lab's command in a box. @throws ShellRefusal instead of the command's own result or error */
export function withRefusal<T>(box: Box, command: string, run: () => Promise<T>): Promise<T> {
  return box.run(run).finally(() => {
    const need = box.takeRefusal();
    if (need) throw new ShellRefusal(command, need);
  });
}

/** If one of a lab's commands is refused or does not end, this throws a `Refusal` with its file and line. */
export function namingLine<T>(
  work: Promise<T>,
  file: { readonly path: string; readText(): string },
  Refusal: typeof PhraseError,
): Promise<T> {
  return work.catch((error: unknown) => {
    const hasCommand = error instanceof ShellRefusal || error instanceof UnfinishedRun;
    throw hasCommand ? new Refusal(error.at(file.path, file.readText())) : error;
  });
}

function adviceFor(need: Need): Message {
  const { kind } = need;
  const meant = kind === 'program' ? nearestCommand(need.name) : undefined;
  if (meant !== undefined) return ['Did you mean {0}?', meant];
  return kind === 'read' || kind === 'write'
    ? ["Keep the lab's files in its working directory. Or, if you trust the lab, add --shell"]
    : ['If you trust the lab, add --shell'];
}

/** The command's first line, from 1. YAML may escape a set-up's command, so its first word is the last resort. */
function lineOf(command: string, text: string): number {
  const lines = text.split('\n').map((line) => line.trim());
  const [first = '', ...rest] = command.split('\n').map((line) => line.trim());
  const beginsCommand = (line: string, at: number) =>
    [first, `$ ${first}`, `- ${first}`].includes(line) &&
    rest.every((each, index) => lines[at + index + 1]?.endsWith(each));
  const searches = [
    beginsCommand,
    (line: string) => line.includes(first),
    (line: string) => line.includes(first.split(' ')[0]!),
  ];
  const index = searches.map((search) => lines.findIndex(search)).find((found) => found >= 0);
  return (index ?? 0) + 1;
}
