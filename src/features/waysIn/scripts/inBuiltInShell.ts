import type { Message } from '../../../base/text/phrase';
import { BorrowedFolder } from '../../../host/box/borrowedFolder';
import { currentHost } from '../../../host/host';
import { currentCommand, runWithState } from '../../../host/process/commandState';
import type { ScriptWatcher } from '../../../host/shell/context';
import type { Streams } from '../../../host/terminal/streams';
import { choiceVariables } from '../../common/command/scripts/testedScript';
import { type Call, mayReplaceFile } from '../api/arguments';
import { ScriptTimeout } from '../api/scriptLimit';
import { testComputer } from '../api/testComputer';
import { runTestScript } from '../api/testScript';
import { borrowedTop, failureOf, type ScriptShell, timeoutFailure } from './scriptRun';

/** Runs a script as `cluster.shell` does. */
export const inBuiltInShell: ScriptShell = async (context, script, { scratch, keptFile, borrowed }) => {
  let failedAssert: string | undefined;
  let endless: Message | undefined;
  let missing: string | undefined;
  const watcher: ScriptWatcher = {
    noteFailure: ({ name, argv, place }) => {
      if (name === 'kafka-lab' && argv[0] === 'assert') failedAssert ??= place;
    },
    noteEndlessWait: (place) => {
      endless ??= ['a tool would wait for ever ({0})', place];
    },
    noteMissing: (what) => {
      missing ??= what;
    },
  };
  const runCall = (call: Call, streams: Streams): Promise<number> => {
    if (mayReplaceFile(call)) keptFile.release();
    const command = currentCommand();
    const environment = { ...command.environment, ...choiceVariables(script) };
    return runWithState({ ...command, environment }, () => context.runAsProgram(call.name, call.argv, streams));
  };
  keptFile.keep();
  try {
    const { stdout, exitCode } = await testComputer(scratch, keptFile, borrowed).run(() => {
      const folder = borrowed ? `/${borrowedTop}/${BorrowedFolder.way}` : currentHost().user.homeFolder;
      return runTestScript(runCall, script.text, { timeoutMs: script.limitMs }, { name: script.name, folder, watcher });
    });
    return { output: stdout, failure: endless ?? failureOf(exitCode, failedAssert), missing };
  } catch (error) {
    if (!(error instanceof ScriptTimeout)) throw error;
    return { output: error.stdout, failure: timeoutFailure(script), missing };
  }
};
