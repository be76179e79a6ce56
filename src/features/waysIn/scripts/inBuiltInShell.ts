import { cannotRun } from '../../../base/text/commandResult';
import type { Phrase } from '../../../base/text/phrase';
import { BorrowedFiles } from '../../../host/box/borrowedFiles';
import { BorrowedFolder } from '../../../host/box/borrowedFolder';
import { Box, needPhrase } from '../../../host/box/box';
import { relativePath } from '../../../host/files/relativePath';
import { currentHost, fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { withVariables } from '../../../host/process/commandState';
import { optionsInFirstLine, runSourced } from '../../../host/shell/commands/scripts';
import type { Context } from '../../../host/shell/context';
import { shellPath } from '../../../host/shell/shellPaths';
import { Output, shortErrorMessage } from '../../../host/terminal/output';
import { capturingStreams } from '../../../host/terminal/streams';
import { shellAdvice } from '../../common/command/scripts/setUpAdvice';
import { choiceVariables } from '../../common/command/scripts/testedScript';
import { mayReplaceFile } from '../api/arguments';
import { ScriptLimit } from '../api/scriptLimit';
import { rootFolderIn, testComputer } from '../api/testComputer';
import { inCluster, type RunCall, runInTestShell, testShell } from '../api/testScript';
import { currentClusterProblem } from './clusterProblem';
import { ScriptOutput } from './scriptOutput';
import { pathFromFolder, projectOf } from './scriptProject';
import { limitFailure, type ScriptShell, type SetUp } from './scriptRun';
import { ShellWatcher } from './shellWatcher';
import { Verdict } from './verdict';

/** The name of the folder below `/` in which a script finds the user's files. */
const borrowedTop = 'test';

/** Runs a script in a box. It reads its project, but changes none of it, and reaches no program or socket. */
export const inBuiltInShell: ScriptShell = async (context, script, { scratch, keptFile }) => {
  const host = currentHost();
  const top = join(rootFolderIn(scratch), borrowedTop);
  const project = script.folder === undefined ? undefined : projectOf(script.folder);
  const borrowed = project && new BorrowedFolder(host, project, scratch, top);
  const asNamed = (path: string) => pathFromFolder(project!, script.folder!, path);
  const box = new Box(scratch);
  const computer = box.run(() =>
    testComputer(scratch, keptFile, borrowed && new BorrowedFiles(fileSystem(), borrowed)),
  );
  const verdict = new Verdict(script.setUp !== undefined);
  const limit = new ScriptLimit(script.limitMs);
  const [printed, printedBySetUp] = [new ScriptOutput(), new ScriptOutput()];
  const output = new Output((_, bytes) => {
    if (!verdict.failure && !limit.isReached) watcher.write(bytes);
    // The same signal ends the script at both limits.
    limit.isReached ||= printed.isTooLong;
  });
  const watcher: ShellWatcher = new ShellWatcher(verdict, printed, {
    language: script.language,
    clusterProblem: () => inCluster((invocation) => currentClusterProblem({ invocation, output })),
    usersFileOf: (path) => {
      const source = borrowed?.sourceOf(computer.mounts.real(path));
      if (source === undefined) return undefined;
      const absolute = asNamed(source);
      const { paths } = host;
      return {
        absolute,
        shown: paths.join(paths.dirname(script.path ?? ''), relativePath(paths, script.folder!, absolute)),
      };
    },
  });
  watcher.shownFiles.set(script.name, script.path ?? script.name);
  const runCall: RunCall = async (call, streams) => {
    if (mayReplaceFile(call)) keptFile.release();
    box.takeRefusal();
    const result = await withVariables(choiceVariables(script), () =>
      context.runAsProgram(call.name, call.argv, streams),
    );
    // Our limit has interrupted the command, which is no error of the script.
    if (limit.isReached) return { ...result, problems: [], inner: [] };
    const need = box.takeRefusal();
    if (need) {
      const message = ['This command {0}, which is not possible here', needPhrase(need)] as const;
      verdict.noteUnhandled(
        { words: [call.name], problems: [cannotRun(message, shellAdvice)] },
        watcher.placeOf(watcher.site),
      );
    }
    return result;
  };
  const setUp = script.setUp && setUpIn(script.setUp, watcher, verdict, printedBySetUp, script.folder!);
  keptFile.keep();
  const exitCode = await computer.run((invocation) => {
    const folder = borrowed && `/${borrowedTop}/${borrowed.way}`;
    const streams = { ...capturingStreams(new Uint8Array(), () => undefined), output, language: 'en' };
    const session = testShell(runCall, { invocation, output }, { folder, watcher });
    return runInTestShell(invocation, session, { ...script, args: script.args ?? [], setUp }, streams, limit);
  });
  if (limit.isReached) verdict.fail({ ...limitFailure(script, printed), place: watcher.placeOf(watcher.site) });
  verdict.endScript(exitCode, watcher.ending);
  if (borrowed?.failure) {
    const { file, error } = borrowed.failure;
    const message = shortErrorMessage(error);
    verdict.failure = { reason: ['{0} cannot be copied into the temporary folder', file], message };
  }
  return {
    verdict,
    output: verdict.isInSetUp ? printedBySetUp : printed,
    notes: watcher.notes,
    notesForFailure: [...notesOnUnseen(borrowed), ...watcher.notesForFailure],
    usedFiles: [...(borrowed?.usedFiles ?? [])].map(asNamed),
    sourcedFiles: [...watcher.sourcedFiles],
  };
};

/** The user's computer has the file, so its absence needs a reason. */
function notesOnUnseen(borrowed: BorrowedFolder | undefined): readonly Phrase[] {
  if (borrowed?.unseenFile === undefined) return [];
  const { unseenFile, project } = borrowed;
  return [
    [
      'Note: the script cannot see {0}. It sees only its project {1}, without .git and the hidden files of home.',
      unseenFile,
      project.top,
    ],
  ];
}

/** The options of `set` that a set-up does not pass on, because they would change what the script does. */
const ownOptions = ['errexit', 'nounset', 'pipefail', 'xtrace'];

/** Runs the set-up as `.` would. The script then begins in its own folder, and with its own options. */
function setUpIn(setUp: SetUp, watcher: ShellWatcher, verdict: Verdict, printed: ScriptOutput, folder: string) {
  const { paths } = currentHost();
  const way = relativePath(paths, folder, setUp.absolutePath).replaceAll(paths.sep, '/');
  const name = way.startsWith('../') ? way : `./${way}`;
  watcher.shownFiles.set(name, setUp.path);
  return async (context: Context): Promise<number> => {
    const { state, runner } = context;
    const before = { folder: state.folder, options: ownOptions.filter((option) => state.options.has(option)) };
    const channels = new Map(context.channels).set(1, { sink: printed }).set(2, { sink: printed });
    const own = { ...context, channels };
    for (const option of ownOptions) state.options.delete(option);
    const options = optionsInFirstLine(setUp.text);
    const exitCode =
      (options.length > 0 && (await runner.runWords(own, ['set', ...options]))) ||
      (await runSourced(own, name, setUp.text));
    if (exitCode !== 0) return exitCode;
    verdict.endSetUp();
    for (const option of ownOptions) state.options.delete(option);
    for (const option of before.options) state.options.add(option);
    state.folder = before.folder;
    state.variables.export('PWD', shellPath(state.system, before.folder));
    return verdict.failure ? 1 : 0;
  };
}
