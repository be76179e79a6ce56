import { dataView, toBytes, toText } from '../../../base/bytes';
import { readPackageFile } from '../../files/packageFile';
import type { SystemError } from '../../interfaces/files';
import { Collector } from '../channels';
import { CommandError, ShellLimit, usageExitCode } from '../errors';
import { withinTimeLimit } from '../timeLimit';

// The package jq-wasm has the real jq as WebAssembly. Its own way to call jq trims the output, and has no files and no
// environment. So this file replaces the system calls for those, and keeps the package's calls for memory and dates.

/** The letters of the imports and exports in this version of the package. A table in its JavaScript names them. */
const imported = {
  exit: 'b',
  close: 'c',
  write: 'd',
  control: 'e',
  open: 'f',
  now: 'g',
  read: 'h',
  terminalControl: 'i',
  environment: 'j',
  environmentSize: 'l',
  seek: 'x',
  fileKind: 'y',
  status: 'D',
  abort: 'E',
} as const;
interface Exports {
  readonly F: { readonly buffer: ArrayBuffer };
  /** `main` */
  readonly H: (argumentCount: number, addressOfArguments: number) => number;
  /** Reserves bytes on the stack, and returns their address. */
  readonly K: (size: number) => number;
}

/** Node's types do not include it. */
declare const WebAssembly: {
  Module: new (code: Uint8Array) => object;
  Instance: new (program: object, imports: object) => { readonly exports: Exports };
  RuntimeError: new () => Error;
};

const errorNumbers: Readonly<Record<string, number>> = { EACCES: 2, EIO: 29, EISDIR: 31, ENOENT: 44, ENOTDIR: 54 };
const notATerminal = 59;
const notSeekable = 70;
const fileKinds = { terminal: 2, file: 4 } as const;
const statusBytes = 96;
/** The arguments lie on jq's stack, which has twice this size. */
const maxArgumentBytes = 1 << 19;
/** The exit code of a program that has called `abort`. */
const crashExitCode = 134;

const outOfMemory = () => new ShellLimit('this filter needs more memory than jq has in this shell', crashExitCode);

/** What jq sees of its surroundings. */
export interface JqCall {
  readonly args: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  readonly nowMs: number;
  /** The part of standard input that has arrived. */
  readonly input: Uint8Array;
  readonly isInputComplete: boolean;
  /** For each standard stream. */
  readonly terminals: readonly boolean[];
  /** 'input' stands for standard input. @throws SystemError */
  readFile(name: string): Uint8Array | 'input';
}

export interface JqOutcome {
  readonly output: Uint8Array;
  readonly errors: Uint8Array;
  /** Undefined if jq has stopped because it needs more input. */
  readonly exitCode: number | undefined;
}

class Stop {
  constructor(readonly exitCode: number | undefined) {}
}

interface OpenFile {
  rest: Uint8Array;
  readonly isComplete: boolean;
}

class JqProcess {
  readonly sinks = [undefined, new Collector(), new Collector()] as const;
  private readonly files: (OpenFile | undefined)[];
  private readonly variables: readonly Uint8Array[];
  exports!: Exports;

  constructor(private readonly call: JqCall) {
    this.files = [{ rest: call.input, isComplete: call.isInputComplete }, undefined, undefined];
    this.variables = Object.entries(call.environment).map(([name, value]) => toBytes(`${name}=${value}\0`));
  }

  /** Returns undefined if jq needs more input. */
  main(): number | undefined {
    const words = ['jq', ...this.call.args].map((word) => toBytes(`${word}\0`));
    const listBytes = 4 * (words.length + 1);
    if (listBytes + sizeOf(words) > maxArgumentBytes) throw new CommandError('Argument list too long', usageExitCode);
    const list = this.exports.K(listBytes + sizeOf(words));
    this.storeTexts(words, list, list + listBytes);
    this.storeNumber(list + 4 * words.length, 0);
    try {
      return this.exports.H(words.length, list);
    } catch (error) {
      if (error instanceof Stop) return error.exitCode;
      throw error instanceof WebAssembly.RuntimeError || error instanceof RangeError ? outOfMemory() : error;
    }
  }

  systemCalls(): Record<string, (...args: number[]) => number> {
    const { call, variables } = this;
    return {
      [imported.exit]: (exitCode) => {
        throw new Stop(exitCode);
      },
      [imported.abort]: () => {
        throw outOfMemory();
      },
      [imported.open]: (_folder, name) => this.open(name),
      [imported.read]: (descriptor, list, count, result) =>
        this.transfer(list, count, result, (buffer, isFirst) => this.read(descriptor, buffer, isFirst)),
      [imported.write]: (descriptor, list, count, result) =>
        this.transfer(list, count, result, (buffer) => {
          this.sinks[descriptor]?.write(buffer.slice());
          return buffer.length;
        }),
      [imported.close]: () => 0,
      [imported.control]: () => 0,
      [imported.terminalControl]: (descriptor) => (call.terminals[descriptor] ? 0 : -notATerminal),
      [imported.seek]: () => notSeekable,
      [imported.fileKind]: (descriptor, result) => {
        this.memory[result] = call.terminals[descriptor] ? fileKinds.terminal : fileKinds.file;
        return 0;
      },
      [imported.status]: (_descriptor, result) => {
        this.memory.fill(0, result, result + statusBytes);
        return 0;
      },
      [imported.now]: () => call.nowMs,
      [imported.environmentSize]: (count, size) => {
        this.storeNumber(count, variables.length);
        return this.storeNumber(size, sizeOf(variables));
      },
      [imported.environment]: (list, texts) => this.storeTexts(variables, list, texts),
    };
  }

  private get memory(): Uint8Array {
    return new Uint8Array(this.exports.F.buffer);
  }

  private storeNumber(address: number, value: number): 0 {
    dataView(this.memory).setUint32(address, value, true);
    return 0;
  }

  /** Stores the texts one after the other from `start`, and their addresses in `list`. */
  private storeTexts(texts: readonly Uint8Array[], list: number, start: number): 0 {
    let address = start;
    for (const [index, text] of texts.entries()) {
      this.storeNumber(list + 4 * index, address);
      this.memory.set(text, address);
      address += text.length;
    }
    return 0;
  }

  private open(nameAddress: number): number {
    const { memory, files } = this;
    try {
      const content = this.call.readFile(toText(memory.subarray(nameAddress, memory.indexOf(0, nameAddress))));
      return files.push(content === 'input' ? files[0] : { rest: content, isComplete: true }) - 1;
    } catch (error) {
      const { code } = error as SystemError;
      if (code === undefined) throw error;
      return -(errorNumbers[code] ?? errorNumbers.EIO!);
    }
  }

  private read(descriptor: number, buffer: Uint8Array, mayStop: boolean): number {
    const file = this.files[descriptor]!;
    if (mayStop && file.rest.length === 0 && !file.isComplete) throw new Stop(undefined);
    const bytes = file.rest.subarray(0, buffer.length);
    buffer.set(bytes);
    file.rest = file.rest.subarray(bytes.length);
    return bytes.length;
  }

  /** Reads or writes each buffer of a list, and stores the number of bytes at `result`. */
  private transfer(
    list: number,
    count: number,
    result: number,
    move: (buffer: Uint8Array, isFirst: boolean) => number,
  ): 0 {
    const { memory } = this;
    const view = dataView(memory);
    let total = 0;
    for (let entry = list; entry < list + 8 * count; entry += 8) {
      const start = view.getUint32(entry, true);
      total += move(memory.subarray(start, start + view.getUint32(entry + 4, true)), total === 0);
    }
    return this.storeNumber(result, total);
  }
}

const sizeOf = (texts: readonly Uint8Array[]): number => texts.reduce((sum, { length }) => sum + length, 0);

let compiled: object | undefined;

/** Runs jq with fresh memory. The first call loads it. @throws CommandError */
export async function runJq(call: JqCall): Promise<JqOutcome> {
  const { loadJq } = await import('jq-wasm');
  compiled ??= new WebAssembly.Module(readPackageFile('dist/jq.wasm'));
  const program = compiled;
  const running = new JqProcess(call);
  await loadJq({
    instantiateWasm: ({ a: packageCalls }, use) => {
      const instance = new WebAssembly.Instance(program, { a: { ...packageCalls, ...running.systemCalls() } });
      running.exports = instance.exports;
      use(instance as never, program);
    },
  });
  const exitCode = withinTimeLimit(() => running.main());
  return { output: running.sinks[1].bytes(), errors: running.sinks[2].bytes(), exitCode };
}
