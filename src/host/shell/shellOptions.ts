import { CommandError, Unsupported, usageExitCode } from './errors';

/** The letters of `set`, in the order of `$-`. */
export const optionsByLetter: Readonly<Record<string, string>> = {
  a: 'allexport',
  b: 'notify',
  e: 'errexit',
  f: 'noglob',
  h: 'hashall',
  k: 'keyword',
  m: 'monitor',
  n: 'noexec',
  p: 'privileged',
  t: 'onecmd',
  u: 'nounset',
  v: 'verbose',
  x: 'xtrace',
  B: 'braceexpand',
  C: 'noclobber',
  E: 'errtrace',
  H: 'histexpand',
  P: 'physical',
  T: 'functrace',
};

const namesIn = (text: string): string[] => text.split(/\s+/);

/** The options of bash. Those that the shell neither reads nor has in `fixedOptions` matter only at a prompt. */
export const optionNames = {
  set: [
    ...Object.values(optionsByLetter),
    ...namesIn('emacs history ignoreeof interactive-comments nolog pipefail posix vi'),
  ].sort(),
  shopt:
    namesIn(`assoc_expand_once autocd cdable_vars cdspell checkhash checkjobs checkwinsize cmdhist compat31 compat32
    compat40 compat41 compat42 compat43 compat44 direxpand dirspell dotglob execfail expand_aliases extdebug extglob
    extquote failglob globasciiranges globskipdots globstar gnu_errfmt histappend histreedit histverify hostcomplete
    huponexit inherit_errexit interactive_comments lastpipe lithist localvar_inherit localvar_unset login_shell
    nocaseglob nocasematch nullglob patsub_replacement progcomp promptvars shift_verbose sourcepath
    varredir_close xpg_echo`),
} as const;

export const defaultOptions: readonly string[] = namesIn(`braceexpand hashall interactive-comments checkwinsize cmdhist
  extquote globasciiranges globskipdots hostcomplete interactive_comments patsub_replacement progcomp promptvars
  sourcepath`);

/** These would change what a script does, and the shell has only their default. */
const fixedOptions = namesIn(`keyword onecmd physical cdable_vars execfail extdebug extquote globskipdots
  localvar_inherit localvar_unset varredir_close compat31 compat32 compat40 compat41 compat42 compat43 compat44`);

/** @throws CommandError if bash has no such option, Unsupported */
export function switchOption(options: Set<string>, command: 'set' | 'shopt', name: string, isOn: boolean): void {
  requireOption(command, name);
  if (fixedOptions.includes(name) && isOn !== options.has(name)) throw new Unsupported(`the option ${name}`);
  if (isOn) options.add(name);
  else options.delete(name);
  if (name === 'posix' && isOn) options.add('inherit_errexit').add('expand_aliases');
}

export function requireOption(command: 'set' | 'shopt', name: string): void {
  if (optionNames[command].includes(name)) return;
  if (command === 'shopt') throw new CommandError(`${name}: invalid shell option name`);
  throw new CommandError(`${name}: invalid option${/^[-+]/.test(name) ? '' : ' name'}`, usageExitCode);
}
