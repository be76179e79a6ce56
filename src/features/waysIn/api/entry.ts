import { join } from 'node:path';
import { runInThisContext } from 'node:vm';
import type { Api } from './testCluster';
import type { Cluster, ClusterOptions, CommandError as Failure } from './types';

// The file that `import 'kafka-lab'` loads. Jest runs it in a sandbox with its own `require`, `process` and classes
// such as Error. SQLite's addon needs Node's own, so the program is loaded outside the sandbox. Results and errors are
// created again in this file, so that `toStrictEqual` and `instanceof` accept them.

const nodeProcess = runInThisContext('process') as NodeJS.Process;

/** Before Node 24, a sandbox has no `Symbol.asyncDispose`. Compilers of `await using` then use the second symbol. */
const asyncDispose: typeof Symbol.asyncDispose = Symbol.asyncDispose ?? Symbol.for('Symbol.asyncDispose');

/** What `run` and `shell` throw after a failure. */
export class CommandError extends Error implements Failure {
  override readonly name = 'CommandError';
  readonly command: string;
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;

  constructor(message: string, fields: Pick<Failure, 'command' | 'stdout' | 'stderr' | 'exitCode'>) {
    super(message);
    this.command = fields.command;
    this.stdout = fields.stdout;
    this.stderr = fields.stderr;
    this.exitCode = fields.exitCode;
  }
}

/** Creates a simulated Kafka cluster in a temporary folder. `close` deletes it. */
export async function createCluster(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = await withOwnErrors(async () => {
    const create = await loadProgram();
    return create(options, (message) => nodeProcess.emitWarning(message, 'KafkaLabWarning'));
  });
  const { closeIdleFiles, removeOpenClusters } = cluster.upkeep;
  // Each of Jest's sandboxes has this file again, but all share the program.
  if (!nodeProcess.listeners('exit').includes(removeOpenClusters)) nodeProcess.on('exit', removeOpenClusters);
  runSoon(closeIdleFiles);
  const use = <T>(action: () => Promise<T>): Promise<T> => withOwnErrors(action).finally(() => runSoon(closeIdleFiles));
  const close = () => withOwnErrors(() => cluster.close());
  return {
    run: async (command, runOptions) => ({ ...(await use(() => cluster.run(command, runOptions))) }),
    shell: async (script, shellOptions) => ({ ...(await use(() => cluster.shell(script, shellOptions))) }),
    serve: async (serveOptions) => [...(await withOwnErrors(() => cluster.serve(serveOptions)))],
    get env() {
      try {
        return { ...cluster.variablesFor(process.env) };
      } catch (error) {
        throw ownError(error as Error);
      }
    },
    close,
    [asyncDispose]: close,
  };
}

const maxIdleMs = 1000;
let isCloseAwaited = false;

/** This signal's timer does not keep the process alive, and the fake timers of a test neither see nor delay it. */
function runSoon(closeIdleFiles: () => void): void {
  if (isCloseAwaited) return;
  isCloseAwaited = true;
  (runInThisContext('AbortSignal') as typeof AbortSignal).timeout(maxIdleMs).addEventListener('abort', () => {
    isCloseAwaited = false;
    closeIdleFiles();
  });
}

async function loadProgram(): Promise<Api['createTestCluster']> {
  const path = join(__dirname, 'libraryLoader.cjs');
  const nodeRequire = nodeProcess.getBuiltinModule('node:module').createRequire(path);
  const { mainModule } = nodeRequire(path) as typeof import('../../../host/loader/libraryLoader');
  const { loadApi } = mainModule as { loadApi(): Api };
  return loadApi().createTestCluster;
}

async function withOwnErrors<T>(action: () => Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw ownError(error as Error);
  }
}

/** The new error also has a better stack trace, which leads to the caller's line. */
function ownError(error: Error): Error {
  if (error.name === 'CommandError') return new CommandError(error.message, error as Failure);
  const { stdout, stderr } = error as Partial<Failure>;
  const { message, cause } = error;
  return Object.assign(new Error(message, cause ? { cause } : {}), stdout !== undefined && { stdout, stderr });
}
