import { toText } from '../base/bytes';
import { shellText } from '../base/text/shell';
import { currentHost } from './host';
import type { Invocation } from './interfaces/processes';
import type { Shell, ShellTools } from './interfaces/shell';
import { changedInvocation, currentCommand, runWithInvocation } from './process/commandState';
import type { ComputerPrograms, StartProcess } from './shell/context';
import { PortableLabShell } from './shell/labShell';
import { needsMoreInput } from './shell/needsMoreInput';
import { type SessionOptions, ShellSession } from './shell/shellSession';
import type { Sleep } from './shell/tasks';
import { withoutInput } from './terminal/streams';

/** What the prompt of `kafka-lab shell` needs beyond the `Host`. */
export interface PromptSupport {
  /** Runs one line with a `sleep` that reports only a Ctrl-C during this line. Default: the command's own sleep. */
  readonly withOwnInterrupt?: (runLine: (sleep: Sleep) => Promise<number>) => Promise<number>;
  readonly startProcess?: StartProcess;
  /** Scripts get them too. Labs do not. */
  readonly programs?: ComputerPrograms;
}

/** A `Shell` that needs no bash, only the `Host`. */
export function portableShell({ withOwnInterrupt, startProcess, programs }: PromptSupport = {}): Shell {
  return {
    userShell: 'bash',
    startsPrograms: false,
    needsMoreInput,
    startForLab: (folder, tools, answerCall, _linksFolder, timeoutMs, clock, servers) =>
      new PortableLabShell(currentHost(), folder, tools, answerCall, timeoutMs, clock, servers),
    runScript: ({ bytes, file }, tools) => {
      const session = sessionOf(tools, { isInteractive: false, programs });
      return file
        ? session.runScript('script', shellText(['bash', '--', file.path, ...file.args]), tools.streams)
        : session.runScript('script', toText(bytes), withoutInput(tools.streams));
    },
    withPromptShell: async (tools, action) => {
      const session = sessionOf(tools, { startProcess, programs });
      const run = (line: string, lastExitCode: number) => {
        session.exitCode = lastExitCode;
        if (!withOwnInterrupt) return session.run(line, tools.streams);
        return withOwnInterrupt((sleep) => session.run(line, tools.streams, sleep));
      };
      try {
        return await runWithInvocation(invocationIn(session), () => action({ run, runsEveryTool: true }));
      } finally {
        session.close();
      }
    },
  };
}

function sessionOf(
  tools: ShellTools,
  options: Pick<SessionOptions, 'isInteractive' | 'startProcess' | 'programs'>,
): ShellSession {
  const { folder, environment } = currentCommand();
  return new ShellSession({ system: currentHost(), folder, environment, tools, ...options });
}

/** The state of a prompt, whose folder and environment follow its session. */
function invocationIn(session: ShellSession): Invocation {
  return changedInvocation(currentCommand(), {
    get folder() {
      return session.folder;
    },
    get environment() {
      return session.environment;
    },
  });
}
