import {
  closeSync,
  constants,
  existsSync,
  openSync,
  readFileSync,
  readSync,
  realpathSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { basename } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { shellQuote } from '../../../base/text/shell';
import { splitShellWords } from '../../../base/text/typedWords';
import { ChunkCollector } from '../../files/wholeText';
import type { Invocation } from '../../interfaces/processes';
import type { StubCall } from '../../interfaces/shell';
import { localeLanguage } from '../../process/commandState';
import { dockerNames } from '../../process/dockerNames';
import { killedExitCode, signalExitCodes } from '../../process/exitCodes';
import { Output } from '../../terminal/output';
import type { InputChunk, Streams } from '../../terminal/streams';
import { callerOf, jobIdVariable } from '../caller';
import { processIdentity, sleepSync } from '../runningProcess';
import { pollEvents } from '../signals';
import { mayHaveReader } from '../terminal/processStreams';

// A shell function would be faster than a stub, but `set -x`, traps, `kill` and `xargs` would not treat it as a
// program.

/**
 * The text of the *stub*: a small sh program that is on the PATH under the name of each tool. For the script, it is a
 * process with the streams, signals and exit code of the tool. It sends its call to this process, and then runs the
 * orders that it gets back. Where that could change the result, it starts the real tool instead.
 *
 * Its variables have a prefix, because a user's variable with the same name would change for the real tool.
 * @param folder has the named pipe `calls`, the file `busy` while a call runs, and the files of that call
 * @param toolsFolder has the real tools
 * @param guardFolder has the guard for the `dockerNames`, which takes the place of a real tool
 */
export function stubScript(folder: string, toolsFolder: string, guardFolder: string): string {
  return `#!/bin/sh
{ set +aeux; } 2>/dev/null
_kl_folder=${shellQuote(folder)} _kl_tool=${shellQuote(toolsFolder)}/\${0##*/}
case \${0##*/} in ${dockerNames.join('|')}) _kl_tool=${shellQuote(guardFolder)}/\${0##*/} ;; esac
_kl_at=$_kl_folder/call/$$ _kl_foreground= _kl_output= _kl_input=pipe _kl_order=true _kl_signalled= _kl_cat=

# A background job must be a process that others can stop or kill. Only such a job cannot trap SIGINT.
trap '_kl_foreground=1' INT; kill -INT $$; trap - INT
[ "$_kl_foreground" ] || export ${jobIdVariable}=$$
if [ -t 1 ]; then [ -t 0 ] || _kl_output=terminal
elif [ -p /dev/stdout ] || [ -S /dev/stdout ]; then _kl_output=pipe
elif [ -f /dev/stdout ] || [ /dev/stdout -ef /dev/null ]; then _kl_output=file
fi
if [ -t 2 ]; then _kl_errors=terminal; else _kl_errors=; fi
if [ -f /dev/stdin ]; then _kl_input=file
elif [ -t 0 ] || [ -d /dev/stdin ] || [ ! -e /dev/stdin ]; then _kl_input=
fi
# These paths, such as the /dev/fd/63 of <(...), may mean something else in another process.
case "$*" in */dev/*|*/proc/*) _kl_input= ;; esac
# With -C, only one stub can create the file "busy".
set -C
[ "$_kl_foreground" ] && [ "$_kl_output" ] && [ "$_kl_input" ] && [ . -ef "$PWD" ] && {
  kill -0 ${process.pid} && true >"$_kl_folder/busy" &&
    command -p mkfifo -m 600 "$_kl_at.orders" "$_kl_at.replies" "$_kl_at.input"
} 2>/dev/null || exec "$_kl_tool" "$@"
set +C

{
  umask; printf '\\0'; export -p; printf '\\0%s' "$_kl_input" "$_kl_output" "$_kl_errors" "$PWD" "\${0##*/}" "$@"
} >"$_kl_at.call"
exec 7<&0 9<>"$_kl_at.replies"
echo $$ 1<>"$_kl_folder/calls"
exec 8<"$_kl_at.orders"
trap : PIPE
while :; do
  eval "$_kl_order"
  echo $? >&9
  until read -r _kl_order <&8; do
    [ "$_kl_signalled" ] || exit 1
    _kl_signalled=
  done
done
`;
}

/** Input that ends within this time is complete at the first read, as it is after the start-up of a real tool, ms. */
const startUpMs = 100;
/** How often a sleeping command checks whether it should wake up, ms. */
const pollMs = 10;
const chunkBytes = 1 << 16;

/** The connection to a running stub. Each order waits for its reply, so a slow reader slows the command down. */
export class ToolStub {
  readonly call: StubCall;
  private readonly isInputFile: boolean;
  private readonly isErrorTerminal: boolean;
  private readonly orders: number;
  private readonly replies: number;
  private readonly chunk = Buffer.allocUnsafe(chunkBytes);
  private input: number | undefined;
  private hasEnded = false;
  private trapsSignals = false;

  /** @param at the path of the stub's files, without their endings */
  constructor(private readonly at: string) {
    const [umask, exports, input, output, errors, folder, name, ...argv] = readFileSync(`${at}.call`, 'utf8').split(
      '\0',
    );
    this.call = {
      name: name!.replace(/\.sh$/, ''),
      argv,
      folder: realpathSync(folder!),
      environment: parseExports(exports!),
      umask: Number.parseInt(umask!, 8),
      output: output as StubCall['output'],
    };
    this.isInputFile = input === 'file';
    this.isErrorTerminal = errors === 'terminal';
    this.orders = openSync(`${at}.orders`, 'r+');
    this.replies = openForReading(`${at}.replies`);
    this.readReply();
  }

  get isRunning(): boolean {
    return !this.hasEnded;
  }

  /** The stub's streams, for the command that runs in this process. */
  streams(): Streams {
    return {
      output: new Output((stream, bytes) => this.print(stream, bytes), mayHaveReader),
      readInput: () => {
        const chunks = new ChunkCollector(['Standard input']);
        for (let chunk = this.takeInput(); chunk !== 'end'; chunk = this.takeInput()) {
          if (chunk === 'nothing') this.blockForInput();
          else chunks.add(chunk);
        }
        return chunks.bytes();
      },
      takeInput: () => this.takeInput(),
      isTerminal: (stream) => (stream === 2 ? this.isErrorTerminal : stream === 1 && this.call.output === 'terminal'),
      belongsToUser: true,
      get language() {
        return localeLanguage();
      },
    };
  }

  /** The state of the stub's process, for the command that runs in this process. */
  state(): Invocation {
    const { folder, environment } = this.call;
    const processId = Number(basename(this.at));
    return {
      folder,
      environment,
      identity: processIdentity(processId),
      caller: () => callerOf(processId, environment),
      ownsProcess: true,
      sleep: (ms, shouldWake) => this.sleep(ms, shouldWake),
    };
  }

  exit(exitCode: number): void {
    this.leave(`[ -z "$_kl_cat" ] || kill $_kl_cat 2>/dev/null; exit ${exitCode}`);
  }

  /** Lets the stub replace itself by the real tool. */
  startRealTool(): void {
    this.leave('exec "$_kl_tool" "$@" 7<&- 8<&- 9>&-');
  }

  private leave(order: string): void {
    writeSync(this.orders, `${order}\n`);
    for (const descriptor of [this.orders, this.replies, this.input])
      if (descriptor !== undefined) closeSync(descriptor);
  }

  /** Runs a line in the stub, and returns whether it succeeded. */
  private order(line: string): boolean {
    if (this.hasEnded) return false;
    writeSync(this.orders, `${line}\n`);
    return this.readReply();
  }

  private readReply(): boolean {
    const length = readSync(this.replies, this.chunk);
    this.hasEnded = length === 0;
    return this.chunk.toString('latin1', 0, length) === '0\n';
  }

  private print(stream: 1 | 2, bytes: Uint8Array): void {
    // The order is in a file, because sh reads a pipe byte by byte.
    const format = Buffer.from(bytes)
      .toString('latin1')
      .replace(/^-|[^\n -~]|[%\\']/g, (byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, '0')}`);
    writeFileSync(`${this.at}.print`, `printf '${format}' >&${stream} 2>/dev/null\n`);
    if (this.order('. "$_kl_at.print"')) return;
    const isPipe = this.hasEnded || this.call.output === 'pipe';
    throw Object.assign(new Error('write error'), { code: isPipe ? 'EPIPE' : 'EIO' });
  }

  /** The stub reads its input only after the first call, so that other tools leave the input of a loop alone. */
  private takeInput(): InputChunk {
    if (this.input === undefined) {
      this.input = openSync(`${this.at}.input`, constants.O_RDONLY | constants.O_NONBLOCK);
      this.order('{ (PATH=/usr/bin:/bin:$PATH; exec cat) <&7 2>/dev/null 8<&- 9>&- & } >"$_kl_at.input"; _kl_cat=$!');
      const chunks = new ChunkCollector(['Standard input']);
      const untilMs = this.isInputFile ? Number.POSITIVE_INFINITY : performance.now() + startUpMs;
      for (let chunk = this.readChunk(); chunk !== 'end'; ) {
        if (chunk === 'nothing') sleepSync(0.2);
        else chunks.add(chunk);
        if (performance.now() > untilMs) break;
        chunk = this.readChunk();
      }
      const bytes = chunks.bytes();
      if (bytes.length > 0) return bytes;
    }
    return this.readChunk();
  }

  /** Later reads wait for input. A process that polls would look busy to its script. */
  private blockForInput(): void {
    const polled = this.input!;
    this.input = openForReading(`${this.at}.input`);
    closeSync(polled);
  }

  private readChunk(): InputChunk {
    try {
      const length = readSync(this.input!, this.chunk);
      return length === 0 ? 'end' : Buffer.from(this.chunk.subarray(0, length));
    } catch (error) {
      return (error as NodeJS.ErrnoException).code === 'EAGAIN' ? 'nothing' : 'end';
    }
  }

  /** As in a real tool, signals no longer kill the stub after the first sleep. They end the sleep instead. */
  private async sleep(ms: number, shouldWake?: () => boolean): Promise<number | undefined> {
    if (!this.trapsSignals) {
      this.trapsSignals = true;
      const traps = Object.entries(signalExitCodes).map(
        ([signal, code]) => `trap '_kl_signalled=1; echo ${code} >>"$_kl_at.signal"' ${signal.replace('SIG', '')}`,
      );
      this.order(traps.join('; '));
    }
    const untilMs = performance.now() + ms;
    for (;;) {
      await (ms > 0 ? delay(Math.min(Math.max(0, untilMs - performance.now()), pollMs)) : pollEvents());
      if (!this.order('true')) return killedExitCode;
      if (existsSync(`${this.at}.signal`)) return Number.parseInt(readFileSync(`${this.at}.signal`, 'utf8'), 10);
      if (shouldWake?.() || performance.now() >= untilMs) return undefined;
    }
  }
}

/** Opening a pipe for reading waits for a writer, and that may be dead. So this process is a writer meanwhile. */
function openForReading(pipe: string): number {
  const writer = openSync(pipe, 'r+');
  const reader = openSync(pipe, 'r');
  closeSync(writer);
  return reader;
}

/** Most calls of a script have the same variables. */
let lastExports = { text: '', variables: {} };

/** The variables in the output of `export -p`. */
function parseExports(text: string): Record<string, string> {
  if (text === lastExports.text) return lastExports.variables;
  const assignments = splitShellWords(text).words.filter((word) => word.includes('='));
  lastExports = { text, variables: Object.fromEntries(assignments.map((word) => word.split(/=(.*)/s, 2))) };
  return lastExports.variables;
}
