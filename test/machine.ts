import { existsSync } from 'node:fs';
import { spawnSync } from './childProcess.mjs';

// What Linux has and macOS lacks. A test that needs one of these skips itself if it is missing.

const versionOf = (program: string, option = '--version'): string =>
  spawnSync(program, [option], { encoding: 'utf8', needsBuild: false }).stdout ?? '';

/** Whether `script` of util-linux exists. It runs a command in a new terminal. */
export const hasScript = versionOf('script').includes('util-linux');

/** Our own shell follows this version where versions differ, as in the order of an associative array. */
export const hasBash52 = versionOf('bash').includes('version 5.2.');

/** Whether bash is version 4 or newer, and the text programs are GNU's. Others have different options and output. */
export const hasGnuShell =
  /version (?![0-3]\.)/.test(versionOf('bash').split('\n')[0]!) &&
  versionOf('sed').includes('(GNU sed)') &&
  ['wc', 'timeout'].every((program) => versionOf(program).includes('(GNU coreutils)'));

/** Whether `awk` is GNU's, and the other programs of programTable.tsv are installed. */
export const hasTablePrograms =
  versionOf('awk').includes('GNU Awk') && ['jq', 'bc', 'column'].every((program) => versionOf(program) !== '');

export const hasAccessLists = versionOf('setfacl') !== '';
export const hasZsh = versionOf('zsh') !== '';
export const hasBats = versionOf('bats') !== '';
export const hasShellcheck = versionOf('shellcheck') !== '';
export const hasFish = versionOf('fish') !== '';

/** Whether /dev/full exists. Every write to it fails as on a full disk. */
export const hasFullDevice = existsSync('/dev/full');

/** Whether `openssl` is OpenSSL 3 or newer. The LibreSSL of macOS cannot sign a certificate with `req -CA`. */
export const hasOpenSsl3 = /^OpenSSL (?![01]\.)/.test(versionOf('openssl', 'version'));

/** With these options of `unshare`, a program has no network and sees no other process. */
export const namespaceOptions: readonly string[] = ['-rnpf', '--kill-child', '--mount-proc'];

/** Whether a test can give a script such namespaces, in which it finds `ip` and `pgrep`. */
export const canHideProcesses = (): boolean =>
  spawnSync('unshare', [...namespaceOptions, 'sh', '-c', 'ip link set lo up && pgrep sh']).status === 0;

/** Whether strace is installed, and the system lets a user trace programs and create namespaces. */
export const canTrace = (): boolean => spawnSync('unshare', [...namespaceOptions, 'strace', 'true']).status === 0;

/** Whether a user can mount a small file system that only the test sees. */
export const canMount = (): boolean => spawnSync('unshare', ['-rm', 'true']).status === 0;
