import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type CommandResult, cannotRun, resultFileVariable } from '../../../base/text/commandResult';
import { translatorFor } from '../../../base/text/language';
import { english, type Message } from '../../../base/text/phrase';
import { shellQuote } from '../../../base/text/shell';
import { notFoundExitCode } from '../../process/exitCodes';
import { dockerFolderMark } from './dockerGuard';

// A script under test passes its checks on the simulation, and skips its waits. So it must not reach real servers
// or containers. A simulated `docker` comes earlier on the PATH.

const refusedNames = ['ssh', 'sudo', 'systemctl', 'kubectl', 'docker', 'docker-compose'];

/** It lists the real programs that a script may start, with commas or spaces between them. */
const allowVariable = 'KAFKA_LAB_ALLOW';

/** A folder with this file has no real program. One script may run inside another, so there can be several. */
const folderMark = '.kafka-lab-stand-ins';

export function writeRefusingStandIns(folder: string, language: string | undefined): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, folderMark), '');
  for (const name of refusedNames) {
    const message = translatorFor(language)(refusal(name, `export ${allowVariable}=${name}`));
    writeFileSync(join(folder, name), shScript(name, message), { mode: 0o700 });
    // cmd reads a batch file in the console's code page, so its text is English.
    if (process.platform === 'win32')
      writeFileSync(
        join(folder, `${name}.cmd`),
        `@echo ${english(refusal(name, `${name}.exe`))} 1>&2\r\n@exit /b 1\r\n`,
      );
  }
}

function refusal(name: string, wayToAllow: string): Message {
  return [
    'kafka-lab: {0} is refused, because this script runs against a simulated cluster. {1}',
    name,
    [
      'Put your own script named {0} first on the PATH, and let it call kafka-lab. For the real one: {1}',
      name,
      wayToAllow,
    ],
  ];
}

function shScript(name: string, message: string): string {
  const result: CommandResult = { words: [name], problems: [cannotRun(message)], exitCode: 1 };
  return `#!/bin/sh
{ set +aeux; } 2>/dev/null
case " $${allowVariable} " in
  *[,\\ ]${name}[,\\ ]*) ;;
  *) printf '%s\\n' ${shellQuote(message)} >&2
    printf '%s\\n' ${shellQuote(JSON.stringify(result))} >>"\${${resultFileVariable}:-/dev/null}"
    exit 1 ;;
esac
_kl_rest=$PATH:
while [ "$_kl_rest" ]; do
  _kl_in=\${_kl_rest%%:*}; _kl_in=\${_kl_in:-.} _kl_rest=\${_kl_rest#*:}
  # An outer shell that has simulated this program keeps it simulated.
  [ ! -s "$_kl_in/${dockerFolderMark}" ] || [ ! -e "$_kl_in/${name}" ] || exec "$_kl_in/${name}" "$@"
  [ -e "$_kl_in/${folderMark}" ] || [ -e "$_kl_in/${dockerFolderMark}" ] || [ ! -f "$_kl_in/${name}" ] ||
    [ ! -x "$_kl_in/${name}" ] || exec "$_kl_in/${name}" "$@"
done
echo "bash: ${name}: command not found" >&2
exit ${notFoundExitCode}
`;
}
