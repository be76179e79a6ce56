import { PhraseError } from '../../../base/text/phrase';
import { shellQuote } from '../../../base/text/shell';
import { currentHost, fileSystem } from '../../../host/host';
import type { DockerOnPath, Environment, ProgramSupport } from '../../../host/interfaces/processes';
import { dirname, join } from '../../../host/paths';
import { localeLanguage } from '../../../host/process/commandState';
import { dockerNames } from '../../../host/process/dockerNames';
import { toolNames } from '../../../kafka/tools/registry';
import { usesScripts } from './userShell';
import { writeScriptsOf } from './windowsScripts';

/** The commands and variables behind `cluster.env` and `kafka-lab env --clock`. */
export class ProgramEnvironment {
  readonly folderForSh: string;
  /** It follows the other folders on the PATH, so that the simulated `sudo` of a compose cluster comes first. */
  readonly standInFolder: string;
  private readonly launcher: string;
  private readonly guard: DockerOnPath | undefined;

  /**
   * Writes the commands.
   * @param folder a folder for them in a temporary folder
   * @param variables select the cluster. Each program gets them
   * @param ownVariables only kafka-lab gets them, because other programs read them too
   * @param shellId the process of the shell that gets the commands. Default: the programs that this process starts
   */
  constructor(
    private readonly folder: string,
    private readonly support: ProgramSupport,
    private readonly variables: Readonly<Record<string, string>>,
    ownVariables: Readonly<Record<string, string>>,
    shellId?: number,
  ) {
    this.folderForSh = join(folder, 'sh');
    this.standInFolder = join(folder, 'stand-ins');
    const { delimiter } = support;
    const files = fileSystem();
    files.removeTree(folder);
    files.makeFolder(this.folderForSh, { recursive: true });
    this.launcher = join(folder, 'start.cjs');
    files.write(this.launcher, launcherText(variables, ownVariables));
    const script = join(folder, 'start.sh');
    files.write(script, scriptText(support.nodePath, this.launcher), { mode: 0o700 });
    // A shell would skip commands that it cannot run, and find the real Kafka or Docker.
    if (folder.includes(delimiter) || !support.isExecutable(script)) {
      const { tempFolder, tempVariable = 'TMPDIR' } = currentHost().user;
      throw new PhraseError([
        'Commands in {0} cannot be on the PATH. Set {1} to a folder that allows programs, with no {2} in its path',
        tempFolder,
        tempVariable,
        `'${delimiter}'`,
      ]);
    }
    support.writeClockPrograms(this.folderForSh, join(this.folderForSh, 'kafka-lab'), shellId);
    support.writeRefusingStandIns(this.standInFolder, variables.KAFKA_LAB_TEST_LANGUAGE ?? localeLanguage());
    const commands = ['kafka-lab', ...toolNames];
    if (usesScripts()) {
      this.writeForWindows(commands);
      return;
    }
    for (const name of commands.flatMap((each) => [each, `${each}.sh`]))
      files.makeLink(script, join(this.folderForSh, name));
    this.guard = support.guardDocker(join(folder, 'docker'), this.folderForSh, script);
    // A script may run `kafka-lab init --compose` on a computer without Docker.
    this.guard.putOnPath(dockerNames);
  }

  /** From now on, the programs reach only the simulated `docker`. */
  simulateDocker(): void {
    if (this.guard) this.guard.noteCompose();
    else this.writeForWindows(dockerNames);
  }

  /** The test may have given the cluster another clock. */
  forgetClockMode(): void {
    currentHost().processes.scriptOnPath?.(this.folderForSh)?.forgetClockMode();
  }

  /** The variables that a program needs in addition to the caller's. */
  addedTo(callers: Environment): Record<string, string> {
    // Windows usually spells it Path. With two spellings, a program would get only one of them.
    const names = usesScripts() ? Object.keys(callers).filter((name) => name.toUpperCase() === 'PATH') : [];
    if (names.length === 0) names.push('PATH');
    const inherited = callers[names[0]!];
    // cmd would pick a script for sh if it came first. The scripts of Windows search for Node on the PATH.
    const folders = usesScripts()
      ? [join(this.folder, 'cmd'), this.folderForSh, this.standInFolder, inherited, dirname(this.support.nodePath)]
      : [this.folderForSh, this.standInFolder, inherited ?? '/usr/bin:/bin'];
    const path = folders.filter(Boolean).join(this.support.delimiter);
    return { ...this.variables, ...Object.fromEntries(names.map((name) => [name, path])) };
  }

  private writeForWindows(commands: readonly string[]): void {
    for (const shell of ['cmd', 'sh'] as const)
      writeScriptsOf(commands, join(this.folder, shell), shell, this.launcher);
  }
}

/** It starts the command that its first argument names. The cluster stays selected if a program drops variables. */
function launcherText(variables: Environment, ownVariables: Environment): string {
  return `const { argv, env } = process;
Object.assign(env, { ...${JSON.stringify(variables)}, ...env }, ${JSON.stringify(ownVariables)});
if (require.main === module) argv.splice(1, 1);
require(${JSON.stringify(join(currentHost().packageFolder, 'bin', 'kafka-lab.cjs'))});
`;
}

/** The name of a link to it selects the command. bin/kafka-lab.cjs explains the first two commands. */
function scriptText(nodePath: string, launcher: string): string {
  return `#!/bin/sh
true 2>/dev/null 3>&1 || exec 1</dev/null
[ -z "$NODE_EXTRA_CA_CERTS" ] || export KAFKA_LAB_CA_CERTS="$NODE_EXTRA_CA_CERTS" NODE_EXTRA_CA_CERTS=
exec ${shellQuote(nodePath)} ${shellQuote(launcher)} "$0" "$@"
`;
}
