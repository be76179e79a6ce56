import { existsSync, mkdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellQuote } from '../../../base/text/shell';
import { clusterKindCodes, clusterKindCommand, containerFilesVariable, dockerNames } from '../../process/dockerNames';
import { notFoundExitCode } from '../../process/exitCodes';

// `init --compose` may run in the middle of a script, so the guard asks until the first "yes". Only a clear "no" starts
// the computer's program. Aliases keep the guard first if a script changes the PATH.

/**
 * A folder with this file has no real Docker. One shell may run inside another, so there can be several. The file has
 * content once its shell has simulated `docker`. Then neither that shell nor one inside it starts the real one.
 */
export const dockerFolderMark = '.kafka-lab-docker';

/**
 * The *guard* is a small sh program that bash finds under the names `docker`, `docker-compose` and `sudo`. It
 * becomes the simulated command or the computer's program.
 */
export class DockerGuard {
  /** It has the guard under each name. */
  readonly programs: string;
  readonly containerFiles: string;
  readonly composeMark: string;

  /**
   * @param folder a new folder for the guard's files
   * @param pathFolder the folder on bash's PATH that gets the names
   * @param launcher starts kafka-lab
   * @param target what the names on the PATH start. Default: the guard itself
   */
  constructor(
    folder: string,
    private readonly pathFolder: string,
    launcher: string,
    private readonly target = join(folder, 'guard'),
  ) {
    const simulated = join(folder, 'simulated');
    this.programs = join(folder, 'programs');
    this.containerFiles = join(folder, 'files');
    this.composeMark = join(pathFolder, dockerFolderMark);
    for (const each of [folder, simulated, this.programs]) mkdirSync(each);
    for (const name of [...dockerNames, clusterKindCommand]) symlinkSync(launcher, join(simulated, name));
    for (const name of dockerNames) symlinkSync('../guard', join(this.programs, name));
    writeFileSync(join(folder, 'guard'), this.script(simulated), { mode: 0o700 });
    writeFileSync(this.composeMark, '');
    // `command -v sudo` must still fail on a computer without sudo.
    const searched = (process.env.PATH ?? '').split(':');
    this.putOnPath(dockerNames.filter((name) => searched.some((each) => existsSync(join(each, name)))));
  }

  get hasSeenCompose(): boolean {
    return statSync(this.composeMark).size > 0;
  }

  /** From now on, no call reaches the real Docker, whatever its cluster is. */
  noteCompose(): void {
    if (!this.hasSeenCompose) writeFileSync(this.composeMark, '\n');
    this.putOnPath();
  }

  putOnPath(names = dockerNames): void {
    for (const path of names.map((name) => join(this.pathFolder, name)))
      if (!existsSync(path)) symlinkSync(this.target, path);
  }

  /**
   * Lines for bash that keep the names if a script puts other folders first on the PATH. Unlike a function, an alias
   * starts no further process, so `kill $!` reaches the command.
   */
  aliases(): string {
    const alias = (name: string) => `alias ${name}=${shellQuote(shellQuote(join(this.pathFolder, name)))}`;
    return ['shopt -s expand_aliases', ...dockerNames.map(alias)].join('\n');
  }

  private script(simulated: string): string {
    return `#!/bin/sh
{ set +aeux; } 2>/dev/null
_kl_name=\${0##*/} _kl_simulated=${shellQuote(simulated)} _kl_mark=${shellQuote(this.composeMark)}
_kl_simulate() {
  export ${containerFilesVariable}=${shellQuote(this.containerFiles)}
  exec "$_kl_simulated/$_kl_name" "$@"
}
[ ! -s "$_kl_mark" ] || _kl_simulate "$@"
"$_kl_simulated/${clusterKindCommand}" </dev/null >/dev/null
case $? in
  ${clusterKindCodes.other}) ;;
  ${clusterKindCodes.compose}) echo >>"$_kl_mark"; _kl_simulate "$@" ;;
  *) _kl_simulate "$@" ;;
esac
_kl_rest=$PATH:
while [ "$_kl_rest" ]; do
  _kl_in=\${_kl_rest%%:*}; _kl_in=\${_kl_in:-.} _kl_rest=\${_kl_rest#*:}
  [ ! -s "$_kl_in/${dockerFolderMark}" ] || _kl_simulate "$@"
  [ -e "$_kl_in/${dockerFolderMark}" ] || [ ! -f "$_kl_in/$_kl_name" ] || [ ! -x "$_kl_in/$_kl_name" ] ||
    exec "$_kl_in/$_kl_name" "$@"
done
echo "bash: $_kl_name: command not found" >&2
exit ${notFoundExitCode}
`;
  }
}
