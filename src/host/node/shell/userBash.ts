import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, fstatSync, mkdirSync, readdirSync, readlinkSync, statSync, writeFileSync } from 'node:fs';
import { constants } from 'node:os';
import { dirname, isAbsolute, join, relative } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { PhraseError } from '../../../base/text/phrase';
import { shellQuote } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import type { PromptShell, Script, ShellTools } from '../../interfaces/shell';
import { currentCommand } from '../../process/commandState';
import { signalExitCodes } from '../../process/exitCodes';
import { promptIdVariable } from '../caller';
import { removeTree } from '../removal';
import { announceBashLine } from './clockPrograms';
import { writeRefusingStandIns } from './refusingStandIns';
import { noticeCompose, replaceEnvironment, type ToolServer, withToolServer } from './toolServer';

// The bash code in this file must work in bash 3.2, which macOS has.

/** Runs a script in bash, and returns its exit code. If a signal kills bash, the same signal kills this process. */
export async function runBashScript(script: Script, tools: ShellTools): Promise<number> {
  const ending = await withToolServer(tools, (server) => {
    const { file, folder } = scriptFile(script, server);
    const text = Buffer.from(script.bytes).toString();
    const { BASH_ENV } = process.env;
    const usesCompose = server.docker.hasSeenCompose || /--compose\b/.test(text);
    const setUp = [
      // A background job may start a tool after the stubs are deleted.
      'shopt -s checkhash',
      announceBashLine(server.stubs),
      ...binFolderFunctions(tools).filter((line) => text.includes(line.slice(0, line.indexOf('(')))),
      ...(/^\s*quit\b/m.test(text) ? ['quit() { exit "$@"; }'] : []),
      BASH_ENV ? `BASH_ENV=${shellQuote(BASH_ENV)}; [ ! -r "$BASH_ENV" ] || . "$BASH_ENV"` : 'unset BASH_ENV',
      ...(usesCompose ? [dockerSetUp(server)] : []),
    ];
    const TZ =
      unlessFailed(() => tools.clock?.({ invocation: currentCommand(), output: tools.streams.output }))?.timeZone ??
      process.env.TZ;
    const standIns = join(server.folder, 'stand-ins');
    writeRefusingStandIns(standIns, tools.streams.language);
    const setUpFile = join(server.folder, 'set-up');
    writeFileSync(setUpFile, setUp.join('\n'));
    return waitAndForwardSignals(() =>
      spawn('bash', ['--', file, ...(script.file?.args ?? [])], {
        cwd: folder,
        env: { ...process.env, PATH: pathWith(server, standIns), BASH_ENV: setUpFile, TZ },
        stdio: [script.file ? 'inherit' : 'ignore', 'inherit', 'inherit'],
      }),
    );
  });
  if (typeof ending === 'number') return ending;
  // A calling shell stops its own script after Ctrl-C only if its child died of the signal.
  if (ending in signalExitCodes) process.kill(process.pid, ending);
  return exitCodeOf(ending);
}

const exitCodeOf = (signal: NodeJS.Signals): number => 128 + constants.signals[signal];

/** The file that bash runs, and the folder in which it starts. The file's name is in `$0` and in bash's messages. */
function scriptFile({ bytes, isConverted, file }: Script, server: ToolServer): { file: string; folder?: string } {
  const original = isConverted ? undefined : originalFile(bytes.length, file);
  if (original !== undefined) return { file: original };
  // bash starts in a folder from which the copy has the original's path, so that `$0` leads to the files beside it.
  const isFile = file !== undefined && statSync(file.path).isFile();
  let name = 'script';
  if (isFile) name = isAbsolute(file.path) ? relative('.', file.path) : file.path;
  const parents = name.split('/').filter((part) => part === '..');
  const folder = join(server.folder, 'copy', ...parents.map(() => 'below'));
  const copy = `${folder}/${name}`;
  mkdirSync(folder, { recursive: true });
  mkdirSync(dirname(copy), { recursive: true });
  // An absolute path must stay one, because the script may change its folder. This needs bash 5.
  const rename = isFile && name !== file.path ? `BASH_ARGV0=${shellQuote(file.path)}; ` : '';
  const goBack = `cd ${shellQuote(process.cwd())} || exit; unset OLDPWD; ${rename}`;
  writeFileSync(copy, Buffer.concat([Buffer.from(goBack), bytes]));
  return { file: name, folder };
}

function originalFile(size: number, file: Script['file']): string | undefined {
  if (!file) return inputFile(size);
  // A pipe, such as /dev/stdin, cannot be read again.
  return statSync(file.path).isFile() ? file.path : undefined;
}

/** The path of standard input, if it is a file of this size. Without /proc, it must be in the working directory. */
function inputFile(size: number): string | undefined {
  return unlessFailed(() => {
    const input = fstatSync(0);
    if (!input.isFile() || input.size !== size) return undefined;
    const link = '/proc/self/fd/0';
    const candidates = existsSync(link) ? [readlinkSync(link)] : readdirSync('.');
    const path = candidates.find((each) => {
      const file = statSync(each, { throwIfNoEntry: false });
      return file?.ino === input.ino && file.dev === input.dev;
    });
    if (path === undefined || !isAbsolute(path)) return path;
    return relative('.', path).startsWith('..') ? path : relative('.', path);
  });
}

/** With these functions, ./kafka-topics.sh works outside Kafka's bin folder too. An existing file wins. */
function binFolderFunctions({ names }: ShellTools): string[] {
  return names
    .flatMap((name) => [`${name}.sh`, name])
    .map((name) => `./${name}() { if [ -e ./${name} ]; then command ./${name} "$@"; else ${name} "$@"; fi; }`);
}

/** The lines that give bash the guard's aliases. The scripts that it starts get them through BASH_ENV. */
function dockerSetUp({ docker, folder }: ToolServer): string {
  const file = join(folder, 'docker-set-up');
  const own = process.env.BASH_ENV && shellQuote(process.env.BASH_ENV);
  docker.putOnPath();
  if (process.env.BASH_ENV !== file)
    writeFileSync(file, `${own ? `[ ! -r ${own} ] || . ${own}\n` : ''}${docker.aliases()}\n`);
  return `${docker.aliases()}\nexport BASH_ENV=${shellQuote(file)}`;
}

function pathWith({ path }: ToolServer, ...laterFolders: readonly string[]): string {
  const { PATH = '' } = process.env;
  return PATH.includes(path) ? PATH : [path, ...laterFolders, PATH].join(':');
}

/** Waits for the end of bash, and returns its exit code or the signal that killed it. */
async function endOf(bash: ChildProcess): Promise<number | NodeJS.Signals> {
  try {
    const [exitCode, signal] = await once(bash, 'exit');
    return exitCode ?? signal;
  } catch (error) {
    throw new PhraseError(['kafka-lab shell needs bash, which cannot be started: {0}', (error as Error).message]);
  }
}

/** Node can report the death of a child before the signal that has reached both. The signal comes within this time. */
const lateSignalMs = 5000;

/**
 * Starts bash and waits for its end. A signal for this process alone is passed on. A signal for the whole process
 * group, such as Ctrl-C, has reached bash already. A `cat` tells them apart: it answers only if it has survived.
 */
async function waitAndForwardSignals(start: () => ChildProcess): Promise<number | NodeJS.Signals> {
  const startWitness = () => {
    const cat = spawn('cat', { stdio: ['pipe', 'pipe', 'ignore'] }).on('error', () => undefined);
    cat.stdin.on('error', () => undefined);
    cat.stdout.setEncoding('utf8').on('data', (signal: NodeJS.Signals) => bash.kill(signal));
    // A script can also kill the witness alone, with `killall cat`.
    return cat.on('exit', () => setTimeout(() => witness === cat && replaceWitness(), lateSignalMs).unref());
  };
  const replaceWitness = () => {
    if (!hasEnded) witness = startWitness();
  };
  const forward = (signal: NodeJS.Signals) => {
    witness.stdin.end(signal);
    replaceWitness();
  };
  const signals = [...Object.keys(signalExitCodes), 'SIGQUIT', 'SIGUSR1', 'SIGUSR2'];
  let hasEnded = false;
  let witness = startWitness();
  for (const signal of signals) process.on(signal, forward);
  const bash = start();
  try {
    return await endOf(bash);
  } finally {
    hasEnded = true;
    witness.stdin.end();
    for (const signal of signals) process.removeListener(signal, forward);
  }
}

/**
 * The program of the bash behind the prompt. It reads each line with the last exit code from descriptor 201. After the
 * line, it writes the exit code, the folder and the exported variables to descriptor 200. After Ctrl-C, a DEBUG trap
 * leaves the running functions one by one, and then all loops of the line. Only with extdebug can that trap also skip
 * the command before which it runs. extdebug changes the options -E and -T, so they are restored. At the head of a
 * `for`, the trap only skips the round, because bash would miscount the loops and end this program.
 */
const promptProgram = `exec 200>&3 201<&4 3>&- 4<&-; shopt -s expand_aliases
_kl_return() { return "$1"; }
_kl_leave='if [ "$BASH_SUBSHELL" != 0 ]; then exit 130; elif [ "\${FUNCNAME-}" ]; then return 130
  elif [[ $BASH_COMMAND == "for "* ]]; then false; else trap - DEBUG; _kl_code=130; ! continue 9999; fi'
_kl_interrupt='_kl_flags=\${_kl_flags-\${-//[!ET]}}; shopt -s extdebug; trap "$_kl_leave" DEBUG; eval "$_kl_leave"'
_kl_report() {
  local _kl_name IFS=$'\\n'
  printf '%s\\0' "$_kl_code" "$PWD"
  for _kl_name in $(compgen -e); do printf '%s=%s\\0' "$_kl_name" "\${!_kl_name-}"; done
  printf '\\0'
}
while { trap '' INT; [ -z "\${_kl_code-}" ] || _kl_report >&200
  [ -z "\${_kl_flags+1}" ] || { shopt -u extdebug; set +ET \${_kl_flags:+-$_kl_flags}; unset _kl_flags; }
  IFS= read -r _kl_code <&201 && IFS= read -r -d '' _kl_line <&201 &&
  trap "$_kl_interrupt" INT; } 2>/dev/null; do
  { _kl_return "$_kl_code" && :; } 2>/dev/null; eval "$_kl_line"; { _kl_code=$?; } 2>/dev/null
done`;

/** The bash behind the prompt of `kafka-lab shell`. Variables, functions and jobs remain from one line to the next. */
export class PromptBash implements PromptShell {
  private running: { readonly bash: ChildProcess; readonly end: Promise<number | NodeJS.Signals> } | undefined;

  private hasDockerAliases = false;

  private constructor(
    private readonly tools: ShellTools,
    private readonly server: ToolServer,
  ) {}

  /** While `action` runs, Ctrl-C stops only the running command, not this process. */
  static use<T>(tools: ShellTools, action: (bash: PromptBash) => Promise<T>): Promise<T> {
    return withToolServer(tools, async (server) => {
      const bash = new PromptBash(tools, server);
      // Commands that run in this process must see the PATH of bash, to know which program a tool's name starts.
      process.env.PATH = pathWith(server);
      process.env[promptIdVariable] = `${process.pid}`;
      const ignore = () => undefined;
      const leave = (signal: NodeJS.Signals) => {
        removeTree(server.folder);
        process.kill(process.pid, signal);
      };
      process.on('SIGINT', ignore).once('SIGHUP', leave).once('SIGTERM', leave);
      try {
        return await action(bash);
      } finally {
        process.off('SIGINT', ignore).off('SIGHUP', leave).off('SIGTERM', leave);
        (bash.running?.bash.stdio[4] as Writable | undefined)?.end();
        await bash.running?.end;
      }
    });
  }

  /**
   * Runs a line on this terminal. This process then adopts bash's working directory and exported variables. If the line
   * ends bash, for example with `set -e`, the next line starts a new bash with them.
   * @param lastExitCode the value of `$?`
   */
  async run(line: string, lastExitCode: number): Promise<number> {
    if (!this.hasDockerAliases && noticeCompose(this.tools, this.server.docker)) {
      // A new bash reads them from BASH_ENV.
      this.hasDockerAliases = true;
      await this.run(dockerSetUp(this.server), 0);
    }
    this.running ??= this.start();
    const { bash, end } = this.running;
    const reports = bash.stdio[3] as Readable;
    const report = new Promise<string[]>((resolve) => {
      let text = '';
      reports.on('data', (more: string) => {
        text += more;
        if (text.endsWith('\0\0')) resolve(text.slice(0, -2).split('\0'));
      });
    });
    (bash.stdio[4] as Writable).write(`${lastExitCode}\n${line}\0`);
    const result = await Promise.race([report, end]);
    reports.removeAllListeners('data');
    if (!Array.isArray(result)) {
      this.running = undefined;
      return typeof result === 'number' ? result : exitCodeOf(result);
    }
    const [exitCode, folder, ...variables] = result;
    replaceEnvironment(Object.fromEntries(variables.map((each) => each.split(/=(.*)/s, 2))));
    if (existsSync(folder!)) process.chdir(folder!);
    return Number(exitCode);
  }

  private start(): NonNullable<PromptBash['running']> {
    const bash = spawn('bash', ['-c', `${binFolderFunctions(this.tools).join('; ')}; ${promptProgram}`], {
      stdio: ['inherit', 'inherit', 'inherit', 'pipe', 'pipe'],
      env: { ...process.env, PATH: pathWith(this.server) },
    });
    (bash.stdio[3] as Readable).setEncoding('utf8');
    bash.stdio[4]?.on('error', () => undefined);
    return { bash, end: endOf(bash) };
  }
}

/** Whether bash needs more input after a text, because a loop, a quote or a here-document is open. */
export function isOpenInBash(text: string): boolean {
  const { stderr } = spawnSync('bash', ['-nc', text], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  return /unexpected EOF|end[ -]of[ -]file/.test(stderr);
}
