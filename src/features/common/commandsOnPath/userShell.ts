import { currentHost } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';

/** The kinds of shells. 'sh' stands for all shells of Unix, and for Git Bash. */
export const pathShells = ['sh', 'powershell', 'cmd'] as const;
export type PathShell = (typeof pathShells)[number];

/** The shells for which `kafka-lab env` prints lines. */
export const envShells = ['sh', 'bash', 'zsh', 'fish', 'powershell', 'cmd'] as const;
export type EnvShell = (typeof envShells)[number];

/** Like `probableShell`, but it recognizes zsh and fish as the user's login shell. */
export function probableEnvShell(invocation: Invocation): EnvShell {
  const { SHELL = '' } = invocation.environment;
  return (['zsh', 'fish'] as const).find((name) => SHELL.endsWith(`/${name}`)) ?? probableShell(invocation);
}

/** Whether commands on the PATH are scripts of the shells of Windows. Otherwise they are symbolic links. */
export function usesScripts(): boolean {
  return currentHost().paths.sep === '\\';
}

/** The shell that has probably started this command. */
export function probableShell(invocation: Invocation): PathShell {
  const { MSYSTEM, SHELL, PROMPT } = invocation.environment;
  if (!usesScripts() || MSYSTEM || SHELL?.startsWith('/')) return 'sh';
  // cmd sets PROMPT, also if it only runs a batch file for PowerShell.
  return PROMPT && !isBelowPowerShell(invocation) ? 'cmd' : 'powershell';
}

/** Whether PowerShell has started this process or one of its parents. It adds the user's modules to PSModulePath. */
export function isBelowPowerShell(invocation: Invocation): boolean {
  const { PSModulePath = '' } = invocation.environment;
  return PSModulePath.split(';').some(
    (folder) => /PowerShell\\Modules$/i.test(folder) && !/\\Program Files/i.test(folder),
  );
}
