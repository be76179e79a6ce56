import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, constants, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { join } from 'node:path';
import type { Duplex, Writable } from 'node:stream';
import { spellingsOf } from '../../../base/text/commandNames';
import { shellQuote } from '../../../base/text/shell';
import { unlessFailed } from '../../../base/unlessFailed';
import type { ProgramResult } from '../../interfaces/processes';
import {
  type LabShell,
  type LabTool,
  ShellEndedError,
  type ShellResult,
  ShellTimeoutError,
  type ShellTools,
  type ToolCall,
} from '../../interfaces/shell';
import { clusterKindCommand, dockerNames } from '../../process/dockerNames';
import { mayChangeClockMode } from '../../process/scriptClock';
import { scriptInFolders, writeClockPrograms } from './clockPrograms';
import { DockerGuard } from './dockerGuard';

const defaultTimeoutMs = 60_000;

/**
 * A bash process with its own folder. In it, kafka-lab and Kafka's tools are shell functions that ask this process to
 * run the tool. Starting Node for each call would be much slower. Functions, variables and the working directory remain
 * from one command to the next, as in a terminal.
 */
export class LabBash implements LabShell {
  private readonly bash: ChildProcess;
  private readonly callsFolder: string;
  private partialLine = '';
  /** Called when the running command ends; undefined if no command runs. */
  private onEnd: ((exitCode: number | undefined) => void) | undefined;
  private hasExited = false;
  /** Calls in a pipeline run one after the other, so that their order is the same in every run. */
  private callQueue: Promise<void> = Promise.resolve();
  /** The pipe that this process is opening, to tell a shell function that its answer is ready. */
  private answerPipe: string | undefined;

  constructor(
    folder: string,
    tools: ReadonlyMap<string, LabTool>,
    private readonly answerCall: (call: ToolCall) => Promise<ProgramResult>,
    private readonly linksFolder: string,
    private readonly timeoutMs = defaultTimeoutMs,
    clock?: ShellTools['clock'],
  ) {
    this.callsFolder = join(folder, '.calls');
    const work = join(folder, 'work');
    for (const each of [this.callsFolder, work]) mkdirSync(each, { recursive: true, mode: 0o700 });
    // Programs such as `timeout` do not see the shell's functions.
    const guard = tools.get('docker')?.mayBeReal
      ? new DockerGuard(join(folder, '.docker'), linksFolder, join(linksFolder, 'kafka-lab'))
      : undefined;
    guard?.putOnPath();
    if (clock) writeClockPrograms(linksFolder, join(linksFolder, 'kafka-lab'), { runsTools: true });
    // The shell does not inherit these three environment variables. It inherits the others, unless `env` sets them.
    const { KAFKA_LAB_HOME: _home, KAFKA_LAB_FROM: _from, BASH_ENV: _bashEnv, ...inherited } = process.env;
    this.bash = spawn('bash', ['--norc', '--noprofile', '-c', script(tools, guard)], {
      cwd: work,
      env: {
        ...inherited,
        PATH: `${linksFolder}:${inherited.PATH}`,
        HOME: work,
        TZ: 'UTC',
        LC_ALL: 'C.UTF-8',
        KAFKA_LAB_CALLS: this.callsFolder,
      },
      // The script writes its messages to descriptor 3, and reads commands from descriptor 4.
      stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
      detached: true,
    });
    (this.bash.stdio[3] as Duplex).on('data', (bytes: Buffer) => this.onData(bytes.toString()));
    (this.bash.stdio[4] as Writable).on('error', () => undefined);
    this.bash.on('error', () => this.end(undefined));
    this.bash.on('close', () => this.end(undefined));
  }

  async run(command: string): Promise<ShellResult> {
    if (this.hasExited) throw new ShellEndedError(['The shell has already ended, so it cannot run: {0}', command]);
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      this.close();
    }, this.timeoutMs);
    const exitCode = await new Promise<number | undefined>((resolve) => {
      this.onEnd = resolve;
      (this.bash.stdio[4] as Writable).write(`${command}\0`);
    });
    clearTimeout(timer);
    if (isLate) throw new ShellTimeoutError(command, this.timeoutMs);
    if (exitCode === undefined) throw new ShellEndedError(['This command ended the shell: {0}', command]);
    return { output: readFileSync(join(this.callsFolder, 'output'), 'utf8'), exitCode };
  }

  /** Kills the shell with everything that it has started. The caller may delete the shell's folder at once. */
  close(): void {
    this.stopAnswering();
    // The shell may have exited already.
    if (this.bash.pid !== undefined) unlessFailed(() => process.kill(-this.bash.pid!, 'SIGKILL'));
  }

  /** Reports the end of the current command. An undefined `exitCode` means that the shell itself has ended. */
  private end(exitCode: number | undefined): void {
    if (exitCode === undefined) this.stopAnswering();
    const { onEnd } = this;
    this.onEnd = undefined;
    onEnd?.(exitCode);
  }

  /** Opening a pipe for writing blocks until it has a reader. If the shell is dead, this process becomes the reader. */
  private stopAnswering(): void {
    if (this.hasExited) return;
    this.hasExited = true;
    if (this.answerPipe === undefined) return;
    // If the caller has just read the answer, the pipe may already be deleted. Then there is nothing to unblock.
    unlessFailed(() => {
      const reader = openSync(this.answerPipe!, constants.O_RDONLY | constants.O_NONBLOCK);
      this.callQueue = this.callQueue.finally(() => closeSync(reader));
    });
  }

  /** Handles the script's messages: "call PIPE" asks to run a tool, and "end CODE" reports the end of a command. */
  private onData(text: string): void {
    const lines = (this.partialLine + text).split('\n');
    this.partialLine = lines.pop()!;
    for (const line of lines) {
      const [verb, argument = ''] = line.split(' ');
      if (verb === 'end') this.end(Number(argument));
      else this.enqueueCall(join(this.callsFolder, argument));
    }
  }

  private enqueueCall(pipePath: string): void {
    this.callQueue = this.callQueue
      .then(() => this.handleCall(pipePath))
      .catch((error: unknown) => {
        // A tool can outlive the shell and its folder, after a timeout or in a background job. Nobody awaits it then.
        if (!this.hasExited) throw error;
      });
  }

  private async handleCall(pipePath: string): Promise<void> {
    if (this.hasExited) return;
    const words = readFileSync(`${pipePath}.words`, 'utf8').split('\0').slice(0, -1);
    const [hasInput, folder, home, from, name, ...argv] = words;
    const input = hasInput === 'true' ? readFileSync(`${pipePath}.input`) : new Uint8Array();
    const { texts, exitCode } = await this.answerCall({
      folder: folder!,
      home: home!,
      from: from!,
      name: name!,
      argv,
      input,
    });
    if (this.hasExited) return;
    if (mayChangeClockMode.test(argv[0] ?? '')) scriptInFolders([this.linksFolder])?.forgetClockMode();
    const prints = texts.map(
      ({ stream, text }) => `printf %s ${shellQuote(text.replaceAll('\0', ''))}${stream === 2 ? ' >&2' : ''}\n`,
    );
    writeFileSync(`${pipePath}.answer`, `${prints.join('')}return ${exitCode}\n`);
    this.answerPipe = pipePath;
    const pipe = await open(pipePath, 'w');
    this.answerPipe = undefined;
    // The caller may have died meanwhile.
    await pipe.write('\n').catch(() => undefined);
    await pipe.close();
  }
}

/**
 * The bash script. A tool's shell function writes its call into the files PIPE.words and PIPE.input, waits for a line
 * from the named pipe PIPE, and runs the file PIPE.answer. Each shell process alternates between two pipes, because the
 * pipe of its previous call may still be open. The bash 3.2 of macOS has no BASHPID, so a child process reports the id.
 */
function script(tools: ReadonlyMap<string, LabTool>, guard: DockerGuard | undefined): string {
  const functions = [...tools].flatMap(([name, { readsInput, mayBeReal }]) => {
    const call = `kafka_lab_call ${readsInput} ${name} "$@"`;
    if (guard && mayBeReal) {
      const mark = shellQuote(guard.composeMark);
      const isSimulated = `[ -s ${mark} ] || kafka_lab_call false ${clusterKindCommand}`;
      return `${name}() { if ${isSimulated}; then echo >>${mark}; ${call}; else command ${name} "$@"; fi; }`;
    }
    return (dockerNames.includes(name) ? [name] : spellingsOf(name)).map((each) => `${each}() { ${call}; }`);
  });
  return `
kafka_lab_call() {
  local at word reads="$1" pid="\${BASHPID:-$(exec sh -c 'echo $PPID')}"
  shift
  at="$KAFKA_LAB_CALLS/$pid.$((KAFKA_LAB_PIPE = 1 - \${KAFKA_LAB_PIPE:-0}))"
  [ -p "$at" ] || mkfifo "$at" || return 1
  if [ "$1" = kafka-lab ]; then
    # Its bash inherits the folder, the variables and the streams of a process.
    if [ "\${2-}" = shell ]; then command "$@" 3>&- 4<&-; return; fi
    for word; do [ "$word" != - ] || reads=true; done
  fi
  printf '%s\\0' "$reads" "$PWD" "\${KAFKA_LAB_HOME-}" "\${KAFKA_LAB_FROM-}" "$@" >"$at.words"
  if [ "$reads" = true ]; then cat >"$at.input"; fi
  printf 'call %s\\n' "\${at##*/}" >&3
  read -r reads <"$at"
  . "$at.answer"
}
${functions.join('\n')}
while IFS= read -r -d '' KAFKA_LAB_COMMAND <&4; do
  eval "$KAFKA_LAB_COMMAND" </dev/null >"$KAFKA_LAB_CALLS/output" 2>&1
  printf 'end %s\\n' "$?" >&3
done
`;
}
