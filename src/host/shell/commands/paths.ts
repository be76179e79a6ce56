import { type Command, printLines } from '../context';
import { CannotRun, CommandError, onFile } from '../errors';
import { randomOf } from '../random';
import { hostPath, shellPath, toolArgument } from '../shellPaths';
import { VisibleFiles } from '../visibleFiles';
import { parseOptions } from './options';

const cd: Command = (context, args) => {
  const { state, session } = context;
  const { system, variables } = state;
  const { options, operands } = parseOptions(args, 'LP');
  if (operands.length > 1) throw new CommandError('too many arguments');
  const goesBack = operands[0] === '-';
  const name = goesBack ? variables.get('OLDPWD') : (operands[0] ?? variables.get('HOME') ?? system.user.homeFolder);
  if (name === undefined) throw new CommandError('OLDPWD not set');
  const path = hostPath(state, name);
  const simulated = new VisibleFiles(context).simulatedStatus(path);
  if (
    simulated?.isDirectory() &&
    !session.tools.disks?.({ invocation: context.process, output: session.own.streams.output }).canBeEntered
  )
    throw new CannotRun(`${name}: this shell cannot enter a folder on a simulated disk. Use: ls ${name}`);
  if (!(simulated ?? onFile(name, () => system.files.status(path))).isDirectory())
    throw new CommandError(`${name}: Not a directory`);
  variables.export('OLDPWD', shellPath(system, state.folder));
  state.folder = options.has('P') && !simulated ? system.files.realPath(path) : path;
  variables.export('PWD', shellPath(system, state.folder));
  return printLines(context, goesBack ? [shellPath(system, state.folder)] : []);
};

const pwd: Command = (context, args) => {
  const { system, folder } = context.state;
  const isPhysical = parseOptions(args, 'LP').options.has('P');
  return printLines(context, [
    shellPath(system, isPhysical ? onFile(folder, () => system.files.realPath(folder)) : folder),
  ]);
};

const realpath: Command = (context, args) => {
  const { system } = context.state;
  const resolve = (name: string) => {
    const path = hostPath(context.state, name);
    return shellPath(system, system.files.exists(path) ? system.files.realPath(path) : path);
  };
  return printLines(context, parseOptions(args, '').operands.map(resolve));
};

const maxNameTries = 10_000;

const mktemp: Command = (context, args) => {
  const { system, variables } = context.state;
  const { options, operands } = parseOptions(args, 'dp:qtu', { directory: 'd', tmpdir: 'p' });
  const [template = 'tmp.XXXXXXXXXX'] = operands;
  if (!template.includes('XXX')) throw new CommandError(`too few X's in template '${template}'`);
  const random = randomOf(context.state);
  const randomLetters = (marks: string) => marks.replace(/X/g, () => random(36).toString(36));
  const isInTemp = operands.length === 0 || options.has('t') || options.has('p');
  const temp = options.get('p') || variables.get('TMPDIR') || system.user.tempFolder;
  const newPath = () => {
    const name = template.replace(/X{3,}(?=[^X]*$)/, randomLetters);
    return toolArgument(system, isInTemp ? `${shellPath(system, temp)}/${name}` : name);
  };
  let shown = newPath();
  // An earlier visit of the page may have used the same seed.
  for (let tries = 1; tries < maxNameTries && system.files.exists(hostPath(context.state, shown)); tries++)
    shown = newPath();
  onFile(shown, () => {
    if (options.has('u')) return;
    if (options.has('d')) system.files.makeFolder(hostPath(context.state, shown), { mode: 0o700 });
    else system.files.write(hostPath(context.state, shown), '', { mode: 0o600, ifExists: 'fail' });
  });
  return printLines(context, [shown]);
};

export const pathBuiltins: Readonly<Record<string, Command>> = { cd, pwd };

/** Programs that print absolute paths, which just-bash would print in the wrong form on Windows. */
export const pathPrograms: Readonly<Record<string, Command>> = { mktemp, realpath };
