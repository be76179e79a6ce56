import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { shellQuote } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import { useAndClose } from '../../../base/useAndClose';
import type { BashScript } from '../../interfaces/processes';
import { interruptedExitCode, notFoundExitCode, timeoutFailedExitCode } from '../../process/exitCodes';
import { realProgramCodes, scriptClockCommand, timeoutsVariable } from '../../process/scriptClock';
import { removeIfExists } from '../removal';
import { isCallOfBats } from './batsCalls';
import { leaveNote, takeNote } from './leftNote';
import { bashIdName, type ScriptOwner } from './scriptProcesses';
import { Sleeper } from './sleeper';
import { letJobsWork } from './startingJobs';
import { childFileOf, timeoutAround } from './timeoutFiles';
import { passedSignals, TimeoutWatcher } from './timeoutWatcher';
import { TurnQueue } from './turnQueue';

/** It is beside our `sleep` and `date`, and has their files. */
const folderName = '.kafka-lab-clock';
/** This file names a working directory and a KAFKA_LAB_HOME without a simulated clock. It saves the start of Node. */
const otherClockName = 'other-clock';

/**
 * Puts `sleep`, `date` and `timeout` into a folder of the PATH. Without a simulated clock, they become the computer's.
 * @param launcher starts kafka-lab
 * @param id the process of the script's owner
 * @param runsTools the owner runs the script's tools, so it is a part of the script
 */
export function writeClockPrograms(
  pathFolder: string,
  launcher: string,
  { runsTools, id = process.pid }: { runsTools: boolean; id?: number },
): void {
  const folder = join(pathFolder, folderName);
  mkdirSync(join(folder, 'sleepers'), { recursive: true });
  writeFileSync(join(folder, 'owner'), JSON.stringify({ id, runsTools } satisfies ScriptOwner));
  // The user's own shell asks at each call, because another terminal may change its cluster.
  const otherClockFile = id === process.pid ? join(folder, otherClockName) : '/dev/null';
  for (const name of ['sleep', 'date']) {
    writeFileSync(join(pathFolder, name), programText(name, otherClockFile, launcher), { mode: 0o700 });
  }
  // Git Bash has process ids of its own, which Node cannot signal.
  const folders = process.platform === 'win32' ? [] : ['/bin', ...(process.env.PATH ?? '').split(delimiter)];
  const find = (name: string) =>
    folders.map((each) => join(each, name)).find((path) => isAbsolute(path) && existsSync(path));
  const bash = find('bash');
  // macOS has no `timeout`, and portable scripts test for that.
  if (bash && find('timeout'))
    writeFileSync(join(pathFolder, 'timeout'), timeoutText(bash, folder, otherClockFile, launcher), { mode: 0o700 });
}

/** The line with which a script's bash tells its id to the programs in `pathFolder`. */
export function announceBashLine(pathFolder: string): string {
  return `echo $$ >|${shellQuote(join(pathFolder, folderName, bashIdName))}`;
}

/** The script whose clock programs are in the first of these folders of the PATH that has any. */
export function scriptInFolders(pathFolders: readonly string[]): BashScript | undefined {
  const folder = pathFolders.map((each) => join(each, folderName)).find((each) => isAbsolute(each) && existsSync(each));
  if (folder === undefined) return undefined;
  // The script may have ended meanwhile.
  const owner = unlessFailed((): ScriptOwner => JSON.parse(readFileSync(join(folder, 'owner'), 'utf8')));
  if (!owner) return undefined;
  const newQueue = () => new TurnQueue(folder, owner);
  const hold = () => {
    const { files } = newQueue();
    files.announce({ state: 'working' });
    return { close: () => files.withdraw() };
  };
  return {
    ownerId: owner.id,
    forgetClockMode: () => unlessFailed(() => removeIfExists(join(folder, otherClockName))),
    newSleeper: (nowMs, noteRealTime) => new Sleeper(newQueue(), nowMs, noteRealTime),
    letJobsWork: (state) => letJobsWork(newQueue(), state),
    leaveNote: (cause) => leaveNote(folder, newQueue, cause),
    takeNote: () => takeNote(folder, newQueue),
    holdClock: (action) => useAndClose(hold(), action),
    timeoutAround: (environment, clusterPath) => {
      const timeout = timeoutAround(environment, clusterPath);
      const expire = () => {
        const { close } = hold();
        return timeout!.expire().finally(close);
      };
      return timeout && { ...timeout, expire };
    },
    watchTimeout: (watch) => new TimeoutWatcher(timeoutFile(folder, `${watch.parentId}`), newQueue(), watch).run(),
  };
}

/** The computer's program starts by its plain name, because its messages begin with that. */
function programText(name: string, otherClockFile: string, launcher: string): string {
  return `#!/bin/sh
{ set +aeux; } 2>/dev/null
_kl_file=${shellQuote(otherClockFile)} _kl_place="$PWD:$KAFKA_LAB_HOME" _kl_known=
{ IFS= read -r _kl_known <"$_kl_file"; } 2>/dev/null
if [ "$_kl_known" != "$_kl_place" ] && ! { ${isCallOfBats(name)}; }; then
  ${shellQuote(launcher)} ${scriptClockCommand} ${name} $$ "$@"
  _kl_code=$?
  case $_kl_code in
    ${realProgramCodes.otherClock}) { printf '%s\\n' "$_kl_place" >|"$_kl_file"; } 2>/dev/null ;;
    ${realProgramCodes.onlyThisCall}) ;;
    ${interruptedExitCode}) kill -INT $$; exit $_kl_code ;;
    *) exit $_kl_code ;;
  esac
fi
${realProgramText(name)}`;
}

/**
 * The program starts the command itself, because Node would close its descriptors, and dash would drop its exported
 * functions. A `TimeoutWatcher` runs beside it, and prints two lines: see `runTimeout`. The program waits with `read`,
 * because `wait` can lose a child that ends together with a trapped signal.
 */
function timeoutText(bash: string, folder: string, otherClockFile: string, launcher: string): string {
  return `#!${bash}
{ _kl_options=\${-//[!aeux]}; set +aeux; } 2>/dev/null
_kl_file=${shellQuote(otherClockFile)} _kl_place="$PWD:$KAFKA_LAB_HOME" _kl_known=
{ IFS= read -r _kl_known <"$_kl_file"; } 2>/dev/null
if [ "$_kl_known" != "$_kl_place" ]; then
  exec 37< <(exec ${shellQuote(launcher)} ${scriptClockCommand} timeout $$ "$@" </dev/null)
  read -r _kl_watcher _kl_count <&37
  if [ "$_kl_count" ]; then
    shift "$_kl_count"
    _kl_file=${shellQuote(timeoutFile(folder, ''))}$$
    export ${timeoutsVariable}="$${timeoutsVariable}:$_kl_file"
    type -P -- "$1" >/dev/null || [ -e "$1" ] ||
      { echo "timeout: failed to run command '$1': No such file or directory" >&2; exit ${notFoundExitCode}; }
    exec 38>&2 2>/dev/null
    (trap - INT QUIT; \${_kl_options:+set -$_kl_options}; exec -- "$@" 2>&38 37<&- 38>&-) <&0 &
    echo $! >|"${childFileOf('$_kl_file')}" || kill -KILL $_kl_watcher
    exec <&- >&-
    for _kl_name in ${passedSignals.join(' ')}; do trap "kill -$_kl_name $_kl_watcher" $_kl_name; done
    until read -r _kl_late <&37 || [ $? -lt 128 ]; do :; done
    trap '' ${passedSignals.join(' ')}
    wait $!
    exit \${_kl_late:-$?}
  fi
  exec 37<&-
  [ "$_kl_watcher" ] || exit ${timeoutFailedExitCode}
  [ "$_kl_watcher" != ${realProgramCodes.otherClock} ] || { printf '%s\\n' "$_kl_place" >|"$_kl_file"; } 2>/dev/null
fi
${realProgramText('timeout', `\${_kl_options:+set -$_kl_options}; exec -a timeout "$_kl_in/timeout" "$@"`)}`;
}

const timeoutFile = (folder: string, id: string): string => join(folder, `timeout-${id}`);

function realProgramText(name: string, start = `PATH=$_kl_in:$PATH; exec ${name} "$@"`): string {
  return `_kl_rest=$PATH:/usr/bin:/bin:
while [ "$_kl_rest" ]; do
  _kl_in=\${_kl_rest%%:*}; _kl_in=\${_kl_in:-.} _kl_rest=\${_kl_rest#*:}
  [ -e "$_kl_in/${folderName}" ] || [ ! -f "$_kl_in/${name}" ] || [ ! -x "$_kl_in/${name}" ] ||
    { ${start}; }
done
echo "bash: ${name}: command not found" >&2
exit ${notFoundExitCode}
`;
}
