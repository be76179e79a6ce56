import { realTimeNote } from '../../base/text/realTimeNote';
import { currentHost } from '../../host/host';
import type { Invocation, ScriptWaits } from '../../host/interfaces/processes';
import { localeLanguage } from '../../host/process/commandState';
import type { Output } from '../../host/terminal/output';
import type { ClusterSession } from './clusterSession';

/** The script of a command, in our own shell or in a real one. Undefined if its `sleep` takes real time. */
export function scriptOf(command: Invocation, session: ClusterSession, output: Output): ScriptWaits | undefined {
  const inOwnShell = command.script?.();
  if (inOwnShell || command.isInner || session.clock().mode === 'live') return inOwnShell;
  const { processes } = currentHost();
  // A command in a container has another PATH than its process.
  const [inBash] = [command, processes.ownCommand].flatMap(
    ({ environment }) => processes.scriptOnPath?.(environment.PATH ?? '') ?? [],
  );
  return inBash?.newSleeper(
    () => session.currentTimeMs,
    (cause) => {
      output.printMessage(realTimeNote(localeLanguage(), cause));
      inBash.leaveNote(cause);
    },
  );
}
