import { type Command, type Context, printLines } from '../context';
import { CommandError, ShellLimit, Unsupported, usageExitCode } from '../errors';
import { shellPath } from '../shellPaths';
import { parseOptions } from './options';

const dirs: Command = (context, args) => {
  const { state } = context;
  const { options, operands } = parseOptions(args, 'clpv');
  if (operands[0]?.startsWith('+')) throw new Unsupported(`dirs ${operands[0]}`);
  if (operands.length > 0) throw new ShellLimit(`${operands[0]}: invalid option`, usageExitCode);
  if (options.has('c')) {
    state.pushedFolders = [];
    return 0;
  }
  const home = options.has('l') ? '' : shellPath(state.system, state.variables.get('HOME') ?? '');
  const shorten = (path: string) => (home && `${path}/`.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path);
  const paths = [state.folder, ...state.pushedFolders].map((path) => shorten(shellPath(state.system, path)));
  if (options.has('v'))
    return printLines(
      context,
      paths.map((path, index) => `${String(index).padStart(2)}  ${path}`),
    );
  return printLines(context, options.has('p') ? paths : [paths.join(' ')]);
};

async function enter(context: Context, operands: readonly string[], pushedFolders: readonly string[]): Promise<number> {
  const exitCode = await context.runner.runWords(context, ['cd', ...operands]);
  if (exitCode !== 0) return exitCode;
  context.state.pushedFolders = pushedFolders;
  return dirs(context, []);
}

/** `pushd FOLDER`, `popd` and `dirs`. */
export const folderStackBuiltins: Readonly<Record<string, Command>> = {
  dirs,
  pushd: (context, args) => {
    if (args.length === 0 || /^[-+][\dn]/.test(args[0]!)) throw new Unsupported('pushd with anything but a folder');
    return enter(context, args, [context.state.folder, ...context.state.pushedFolders]);
  },
  popd: (context, args) => {
    if (args.some((word) => word !== '--')) throw new Unsupported('popd with an argument');
    const [folder, ...others] = context.state.pushedFolders;
    if (folder === undefined) throw new CommandError('directory stack empty');
    return enter(context, [folder], others);
  },
};
