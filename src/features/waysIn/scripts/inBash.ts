import { toText } from '../../../base/bytes';
import { shellQuote } from '../../../base/text/shell';
import { currentHost, fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { currentCommand } from '../../../host/process/commandState';
import { homeFolderName } from '../../../storage/locations/clusterPaths';
import { choiceVariables } from '../../common/command/scripts/testedScript';
import { launcherOf } from '../../common/commandsOnPath/links';
import { rootFolderIn } from '../api/testComputer';
import { failureOf, type ScriptShell, timeoutFailure } from './scriptRun';

const maxOutputMegabytes = 50;

/** Runs a script with `kafka-lab shell FILE`, in a process that can be ended with all that it has started. */
export const inBash: ScriptShell = async (context, script, { scratch, borrowed }) => {
  const files = fileSystem();
  const support = currentHost().processes.programSupport!();
  const [setUp, failures, temporary] = [join(scratch, 'set-up'), join(scratch, 'failures'), join(scratch, 'tmp')];
  files.makeFolder(temporary);
  files.write(failures, '');
  files.write(setUp, assertWatch(failures, /\btrap\b.*\bERR\b/.test(script.text)));
  borrowed!.fetchForPrograms(script.text);
  const environment = {
    ...withoutUsersSettings(),
    ...choiceVariables(script),
    KAFKA_LAB_HOME: join(scratch, homeFolderName),
    KAFKA_LAB_TEST_LANGUAGE: 'en',
    XDG_DATA_HOME: scratch,
    TMPDIR: temporary,
    BASH_ENV: setUp,
    LC_ALL: 'C',
    TZ: 'UTC',
  };
  const { exitCode, exceededLimit, ...run } = await support.runToEnd(
    [support.nodePath, launcherOf(context), 'shell', '--', script.name],
    { folder: borrowed!.folder, environment },
    { ms: script.limitMs, outputBytes: maxOutputMegabytes * 1e6 },
  );
  // The temporary folder has another name in each run.
  const output = toText(run.output).replaceAll(rootFolderIn(scratch), '').replaceAll(scratch, '');
  if (exceededLimit === 'ms') return { output, failure: timeoutFailure(script) };
  if (exceededLimit) return { output, failure: ['prints more than {0} MB', maxOutputMegabytes] };
  return { output, failure: failureOf(exitCode, firstFailedAssert(files.readText(failures), script.text)) };
};

/** Only the permission to start real programs is meant for the script too. */
function withoutUsersSettings(): Record<string, string | undefined> {
  const isKept = (name: string) => name === 'KAFKA_LAB_ALLOW' || !/^(?:KAFKA_LAB_|COLUMNS$|LANGUAGE$)/.test(name);
  return Object.fromEntries(Object.entries(currentCommand().environment).filter(([name]) => isKept(name)));
}

/**
 * Lines for bash 3.2 that note each failed `kafka-lab assert`. The trap ERR runs where `set -e` would end the script.
 * @param hasOwnTrap the script's trap would replace ours, so it must call ours first
 */
function assertWatch(file: string, hasOwnTrap: boolean): string {
  const ownTrap = `trap() {
  case " \${*:2} " in
    *' ERR '*)
      [ "$1" != -- ] || shift
      builtin trap -- "$@"
      if [ "$1" = - ]; then builtin trap "$_kl_on_error" ERR; else builtin trap "$_kl_on_error; $1" ERR; fi ;;
    *) builtin trap "$@" ;;
  esac
}`;
  return `_kl_note_assert() {
  local call='(kafka-lab[^ ]*|\\$[^ ]+) +assert( |$)'
  [[ ! $2 =~ $call ]] || echo "\${BASH_LINENO[*]}|\${BASH_SOURCE[1]-}" >> ${shellQuote(file)}
  return "$1"
}
_kl_on_error='{ _kl_note_assert "$?" "$BASH_COMMAND" && :; } 2>/dev/null'
set -E
trap "$_kl_on_error" ERR
${hasOwnTrap ? ownTrap : ''}
`;
}

/** Without `set -e`, bash also runs the trap inside a function that is called as `! name`. That is no failure. */
function firstFailedAssert(notes: string, script: string): string | undefined {
  const scriptLines = script.split('\n');
  for (const [, numbers, file] of notes.matchAll(/^([\d ]+)\|(.*)$/gm)) {
    const [line, ...callers] = numbers!.split(' ').map(Number);
    if (!callers.some((caller) => /(?:^|[\s;&|(])!\s/.test(scriptLines[caller - 1] ?? '')))
      return `${file}: line ${line}`;
  }
  return undefined;
}
