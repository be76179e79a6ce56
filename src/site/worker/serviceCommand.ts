import { err, ok, type Result } from '../../base/result';
import { type Phrase, PhraseError, verbatim } from '../../base/text/phrase';
import { runCaptured, serviceContext } from '../../entry/commands';
import type { CliContext } from '../../features/common/command/context';
import { homePlace } from '../../host/browser/browserHost';
import { runProcess } from '../../host/browser/scheduler';
import type { Invocation } from '../../host/interfaces/processes';
import { currentCommand, innerInvocation } from '../../host/process/commandState';
import { capturingStreams } from '../../host/terminal/streams';
import { failureText } from '../../storage/sessions/failureText';
import { closeSessions } from '../../storage/sessions/openSessions';

/** The folder and the variables of a terminal. They select the cluster. Undefined is the user's folder. */
export type Place = Pick<Invocation, 'folder' | 'environment'> | undefined;

/** Runs an action like a command that was typed at this place. An error becomes the message of such a command. */
export function asCommand<T>(
  place: Place,
  action: (context: CliContext) => T | Promise<T>,
): Promise<Result<T, Phrase>> {
  return runProcess(place ?? homePlace, async () => {
    try {
      const streams = capturingStreams(new Uint8Array(), () => undefined);
      return ok(await action(await serviceContext(streams, ['kafka-lab'])));
    } catch (error) {
      return err(error instanceof PhraseError ? error.phrase : failureText(error, [], false)[0]!);
    } finally {
      closeSessions(currentCommand());
    }
  });
}

/** Runs a command inside the running process. Returns its standard error. @throws PhraseError if it fails */
export async function runUnseen(words: readonly string[], language = 'en', place?: Place): Promise<string> {
  const [name, ...argv] = words;
  const { folder, environment } = place ?? currentCommand();
  const state = innerInvocation({ folder, environment, ownsProcess: false });
  const { texts, exitCode } = await runCaptured(state, { name: name!, argv, input: new Uint8Array(), language });
  const messages = texts
    .filter(({ stream }) => stream === 2)
    .map(({ text }) => text)
    .join('')
    .trim();
  if (exitCode !== 0) throw new PhraseError(verbatim(messages));
  return messages;
}
