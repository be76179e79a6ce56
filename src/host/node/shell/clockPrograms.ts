import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import { shellQuote } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import type { BashScript } from '../../interfaces/processes';
import { notFoundExitCode } from '../../process/exitCodes';
import { realProgramCodes, scriptClockCommand } from '../../process/scriptClock';
import { removeIfExists } from '../removal';
import { isCallOfBats } from './batsCalls';
import type { ScriptOwner } from './scriptProcesses';
import { Sleeper } from './sleeper';

/** It is beside our `sleep` and `date`, and has their files. */
const folderName = '.kafka-lab-clock';
/** This file names a working directory and a KAFKA_LAB_HOME without a script clock. It saves the start of Node. */
const otherClockName = 'other-clock';

/**
 * Puts a `sleep` and a `date` into a folder of a bash's PATH. Without a script clock, they become the computer's.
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
  for (const name of ['sleep', 'date']) {
    writeFileSync(join(pathFolder, name), programText(name, folder, launcher), { mode: 0o700 });
  }
}

/** See `Processes`. */
export function scriptOnPath(path: string): BashScript | undefined {
  // The programs are always in one of our temporary folders.
  const folders = path
    .split(delimiter)
    .filter((each) => /kafka-lab-(?:shell|test|run|env)-/.test(each))
    .map((each) => join(each, folderName));
  const folder = folders.find((each) => isAbsolute(each) && existsSync(each));
  if (folder === undefined) return undefined;
  return {
    forgetClockMode: () => unlessFailed(() => removeIfExists(join(folder, otherClockName))),
    newSleeper: (nowMs) =>
      new Sleeper(join(folder, 'sleepers'), JSON.parse(readFileSync(join(folder, 'owner'), 'utf8')), nowMs),
  };
}

/** The computer's program starts by its plain name, because its messages begin with that. */
function programText(name: string, folder: string, launcher: string): string {
  return `#!/bin/sh
{ set +aeux; } 2>/dev/null
_kl_file=${shellQuote(join(folder, otherClockName))} _kl_place="$PWD:$KAFKA_LAB_HOME" _kl_known=
{ IFS= read -r _kl_known <"$_kl_file"; } 2>/dev/null
if [ "$_kl_known" != "$_kl_place" ] && ! { ${isCallOfBats(name)}; }; then
  ${shellQuote(launcher)} ${scriptClockCommand} ${name} $$ "$@"
  _kl_code=$?
  case $_kl_code in
    ${realProgramCodes.otherClock}) { printf '%s\\n' "$_kl_place" >|"$_kl_file"; } 2>/dev/null ;;
    ${realProgramCodes.onlyThisCall}) ;;
    *) exit $_kl_code ;;
  esac
fi
_kl_rest=$PATH:/usr/bin:/bin:
while [ "$_kl_rest" ]; do
  _kl_in=\${_kl_rest%%:*}; _kl_in=\${_kl_in:-.} _kl_rest=\${_kl_rest#*:}
  [ -e "$_kl_in/${folderName}" ] || [ ! -f "$_kl_in/${name}" ] || [ ! -x "$_kl_in/${name}" ] ||
    { PATH=$_kl_in:$PATH; exec ${name} "$@"; }
done
echo "bash: ${name}: command not found" >&2
exit ${notFoundExitCode}
`;
}
