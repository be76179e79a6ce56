import { powerShellQuote } from '../../../base/text/powerShell';
import { shellQuote, shellText } from '../../../base/text/shell';
import type { Invocation } from '../../../host/interfaces/processes';
import { basename, dirname, join } from '../../../host/paths';
import { absolutePath } from '../../../host/process/commandState';
import { type CliContext, CliRefusal } from '../command/context';
import { requireInstalledTool } from '../command/installedTool';
import { localized } from '../command/language';
import { printCode } from '../command/printing/output';
import { writeBinScripts } from './binScripts';
import { fillFirstFolder, folderCandidates, launcherOf, linkFolder } from './links';
import { realToolInFront } from './realTools';
import { type EnvShell, type PathShell, probableEnvShell, probableShell, usesScripts } from './userShell';
import { writeScripts } from './windowsScripts';

export interface EnvOptions {
  readonly bin?: string;
  readonly shell?: EnvShell;
}

/** `kafka-lab env` */
export function printEnv(context: CliContext, { bin, shell = probableEnvShell(context.invocation) }: EnvOptions): void {
  requireInstalledTool('env');
  if (bin === undefined) printLines(context, shell);
  else if (usesScripts()) createWindowsBinFolder(bin, context);
  else createBinFolder(bin, context);
}

function printLines(context: CliContext, shell: EnvShell): void {
  if (shell === 'powershell') printForPowerShell(context);
  else if (shell === 'cmd') printForCmd(context);
  else printForUnixShell(context, shell === 'sh' ? 'bash' : shell);
}

/** The shell line that puts the commands on the PATH. It works in every folder, however kafka-lab was installed. */
export function pathCommand(context: CliContext, shell = probableShell(context.invocation)): string {
  const launcher = launcherOf(context);
  // The user copies this line from the console, so it may contain any letters.
  if (shell === 'powershell')
    return `node '${launcher.replaceAll("'", "''")}' env --shell powershell | Invoke-Expression`;
  if (shell === 'cmd') return `for /f "delims=" %i in ('node "${launcher}" env --shell cmd') do @call %i`;
  return `eval "$(${shellText(usesScripts() ? ['node', launcher, 'env', '--shell', 'sh'] : [launcher, 'env'])})"`;
}

/** A line for bash, zsh and fish. The assignment also makes the shell forget where it has found each command. */
export function putFirstInSh(quotedFolder: string): string {
  return `export PATH=${quotedFolder}:"$PATH"`;
}

function addOnceInSh(quotedFolder: string): string {
  return `case ":$PATH:" in *:${quotedFolder}:*) ;; *) PATH=${quotedFolder}:"$PATH"; export PATH ;; esac`;
}

/** fish has another `case`. This line also works in sh, because a user of fish may run it in a script. */
function addOnceInFish(quotedFolder: string): string {
  return `printf %s ":$PATH:" | grep -qF :${quotedFolder}: || ${putFirstInSh(quotedFolder)}`;
}

function printForUnixShell(context: CliContext, shell: 'bash' | 'zsh' | 'fish'): void {
  const addOnce = shell === 'fish' ? addOnceInFish : addOnceInSh;
  printCode(context, (usesScripts() ? lineForGitBash : lineForUnix)(context, addOnce));
  printUsage(context, 'sh', `eval "$(kafka-lab completion ${shell})"`);
}

function lineForUnix(context: CliContext, addOnce: typeof addOnceInSh): string {
  const folder = linkFolder(context);
  const isOnPath = context.invocation.environment.PATH?.split(':').includes(folder);
  return (isOnPath && realToolInFront(context.invocation) ? putFirstInSh : addOnce)(shellQuote(folder));
}

function lineForGitBash(context: CliContext, addOnce: typeof addOnceInSh): string {
  // cygpath writes the drive letter of a path without a colon.
  const folderOf = (shell: PathShell) => `"$(cygpath -u ${shellQuote(join(scriptFolder(context, [shell]), shell))})"`;
  // Git Bash also starts a real tool's batch file.
  return realToolInFront(context.invocation)
    ? putFirstInSh(`${folderOf('sh')}:${folderOf('cmd')}`)
    : addOnce(folderOf('sh'));
}

/** Each line is a whole statement, because Invoke-Expression runs the lines of a pipe one by one. */
function printForPowerShell(context: CliContext): void {
  const putFirst = (entry: string) =>
    `$env:PATH = ${powerShellQuote(entry)} | ForEach-Object { $_ + $env:PATH.Replace($_, '') }`;
  if (usesScripts()) {
    const folder = scriptFolder(context, ['cmd', 'powershell']);
    printCode(context, putFirst(`${join(folder, 'cmd')};`));
    const mayRunScripts = `"$(Get-ExecutionPolicy)" -in 'RemoteSigned', 'Unrestricted', 'Bypass'`;
    printCode(context, `if (${mayRunScripts}) { ${putFirst(`${join(folder, 'powershell')};`)} }`);
    // The commands read and write UTF-8. Setting the console's encoding fails in a window without a console.
    printCode(context, '$global:OutputEncoding = New-Object Text.UTF8Encoding $false');
    printCode(context, 'try { [Console]::OutputEncoding = $global:OutputEncoding } catch {}');
  } else printCode(context, putFirst(`${linkFolder(context)}:`));
  printUsage(context, 'powershell', 'kafka-lab completion powershell | Out-String | Invoke-Expression');
}

function printForCmd(context: CliContext): void {
  if (!usesScripts()) throw new CliRefusal(['cmd exists only on Windows. Use --shell sh or --shell powershell']);
  // cmd reads the line in the console's code page, so a folder that needs no other letters is preferred.
  const isPlain = (folder: string) => /^[ -~]*$/.test(withVariable(context.invocation, folder)) && !/[%^]/.test(folder);
  const candidates = folderCandidates(context).toSorted((a, b) => Number(isPlain(b)) - Number(isPlain(a)));
  const folder = scriptFolder(context, ['cmd'], candidates);
  printCode(context, `set "PATH=${withVariable(context.invocation, join(folder, 'cmd'))};%PATH%"`);
  // Inside the loop of `pathCommand`, cmd would interpret parts of a comment.
  if (context.isInteractive) context.out(localized(context, ['rem Run it with: {0}', pathCommand(context, 'cmd')]));
}

/** Writes the user's folder as a variable of cmd, because its name often has letters outside ASCII. */
function withVariable(invocation: Invocation, path: string): string {
  const { USERPROFILE: home } = invocation.environment;
  return home && path.startsWith(join(home, '/')) ? `%USERPROFILE%\\${path.slice(join(home, '/').length)}` : path;
}

function printUsage(context: CliContext, shell: PathShell, completionCommand: string): void {
  const commands = [pathCommand(context, shell), completionCommand];
  context.out(localized(context, ['# Run it with: {0}    Tab for all commands: {1}', ...commands]));
}

function scriptFolder(
  context: CliContext,
  shells: readonly PathShell[],
  candidates = folderCandidates(context),
): string {
  return fillFirstFolder(candidates, (folder) => {
    if (folder.includes(';')) throw new CliRefusal(['{0} contains a semicolon, so it cannot be on the PATH', folder]);
    for (const shell of shells) writeScripts(join(folder, shell), shell, launcherOf(context));
  });
}

/** `env --bin`. Other files in the folder are kept. */
function createBinFolder(folder: string, context: CliContext): void {
  writeBinScripts(absolutePath(folder), context);
  context.out(
    localized(context, [
      "{0} has all commands now, like Kafka's bin folder. Try: cd {1} && ./kafka-topics.sh",
      folder,
      shellQuote(folder),
    ]),
  );
}

/** `env --bin` on Windows. As in Kafka, the batch files are in the subfolder `windows`. */
function createWindowsBinFolder(given: string, context: CliContext): void {
  const folder = basename(given).toLowerCase() === 'windows' ? dirname(given) : given;
  writeScripts(absolutePath(join(folder, 'windows')), 'cmd', launcherOf(context), { keepsEdits: true });
  if (folder === given) writeScripts(absolutePath(folder), 'sh', launcherOf(context), { keepsEdits: true });
  const example = join(folder, 'windows', 'kafka-topics.bat');
  context.out(localized(context, ["{0} has all commands now, like Kafka's bin folder. Try: {1}", given, example]));
}
