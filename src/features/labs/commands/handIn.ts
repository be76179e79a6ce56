import { printEnvelope } from '../../../base/text/envelope';
import { currentHost } from '../../../host/host';
import type { CliContext } from '../../command/context';
import { localized } from '../../command/language';
import { writeOutput } from '../../command/outputFile';
import { handInQuestions } from '../classAnswers';
import { commandHistory, type HandIn, handInKind } from '../handIn';
import { requireAttempt } from './learnerActions';

export interface HandInOptions {
  readonly name?: string;
  readonly out?: string;
}

/**
 * `kafka-lab lab hand-in`: writes a file with the learner's progress, the results of the checks, and the learner's
 * commands.
 * @param id the lab's id; undefined for the active lab
 * @throws CliRefusal if no lab was started, or if the file cannot be written
 */
export function handIn(
  context: CliContext,
  id: string | undefined,
  { name = currentHost().user.name, out }: HandInOptions,
): void {
  const attempt = requireAttempt(context, id);
  const data: HandIn = {
    name,
    progress: attempt.progress,
    commands: attempt.read(commandHistory),
    questions: handInQuestions(attempt),
  };
  const file = writeHandIn(handInKind, data, attempt.progress.id, out);
  context.out(
    localized(context, [
      'Wrote {0}. It contains your progress, the results of the checks, and your commands. Give it to your trainer.',
      file,
    ]),
  );
}

/**
 * Writes a hand-in, by default into NAME-SUBJECT.json.
 * @returns the file's path
 * @throws CliRefusal if the file cannot be written
 */
export function writeHandIn(kind: string, data: { readonly name: string }, subject: string, out?: string): string {
  const file = out ?? `${data.name.replace(/[^\p{L}\p{N}]+/gu, '-')}-${subject}.json`;
  const lines: string[] = [];
  printEnvelope((line) => lines.push(line), kind, data);
  // An existing file is replaced only if it contains this marker.
  const marker = `"kind": "${kind}"`;
  writeOutput(file, `${lines.join('\n')}\n`, marker);
  return file;
}
