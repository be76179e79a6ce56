import { type Command, printError } from '../context';
import { hostPath } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';
import { runUtility } from './borrowedPrograms';
import { parseGnuOptions } from './options';

/** `rm`. A tool removes what is on simulated disks, so that `kafka-lab undo` can bring it back. */
export const rm: Command = async (context, args) => {
  const { state, session, runner } = context;
  const { options, operands } = parseGnuOptions(args, 'fRrv', { force: 'f', recursive: 'r', verbose: 'v' });
  const flags = [...options.keys()].map((letter) => `-${letter}`);
  const isRecursive = options.has('r') || options.has('R');
  const files = new VisibleFiles(context);
  const diskPaths: string[] = [];
  const realOperands: string[] = [];
  let exitCode = 0;
  for (const operand of operands) {
    const path = hostPath(state, operand);
    const simulated = operand === '' ? [] : files.diskPathsAt(path);
    const isReal = state.system.files.exists(path);
    if (isReal || simulated.length === 0) realOperands.push(operand);
    if (simulated.length === 0) continue;
    if (isRecursive || files.status(path).isFile()) diskPaths.push(...simulated);
    else if (!isReal) {
      printError(context, `rm: cannot remove '${operand}': Is a directory\n`);
      exitCode = 1;
    }
  }
  if (diskPaths.length === 0 && exitCode === 0) return runUtility(context, 'rm', args);
  // The simulated disks come first, because the real paths may include the cluster's file.
  const removal = session.tools.disks!({ invocation: context.process, output: session.own.streams.output }).removal(
    diskPaths,
  );
  if (diskPaths.length > 0 && (await runner.runWords(context, removal)) !== 0) exitCode = 1;
  if (realOperands.length === 0) return exitCode;
  return (await runUtility(context, 'rm', [...flags, '--', ...realOperands])) || exitCode;
};
