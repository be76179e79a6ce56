import { proxy, type Remote } from 'comlink';
import { runCaptured } from '../../entry/commands';
import { browserAlgorithms } from '../../host/browser/browserAlgorithms';
import { browserHost, homeFolder } from '../../host/browser/browserHost';
import { addPackageFiles, loadPackedZstd } from '../../host/browser/packedFiles';
import { loadPart } from '../../host/browser/parts';
import type { KeeperLink } from '../../host/browser/saving/fileKeeper';
import { runProcess } from '../../host/browser/scheduler';
import { wasmDatabases } from '../../host/browser/sqlite/wasmDatabases';
import { useHost } from '../../host/host';
import type { Environment, ProgramResult } from '../../host/interfaces/processes';
import { MemoryFiles } from '../../host/memory/memoryFiles';
import { innerInvocation } from '../../host/process/commandState';
import { AccidentService } from '../accident/accidentService';
import { FileService } from '../files/fileService';
import { makeFirstCluster } from '../lesson/firstCluster';
import { LessonService } from '../lesson/lessonService';
import { LinkService } from '../link/linkService';
import { tryCopy } from '../paste/tryCopy';
import { PictureService } from '../picture/pictureService';
import { startSaving } from '../storage/startSaving';
import { terminals } from '../terminal/worker/terminals';

// A tab has the *page* (the main thread, with Preact and xterm.js) and one worker, the *engine*, which runs all
// commands. The page calls its services with comlink. The site needs no special HTTP header and no SharedArrayBuffer,
// so it also works from a file.
// A long calculation delays the other terminal, but never the page. Ctrl-C ends a wait (host/browser/scheduler). If a
// command does not react, the page starts a new worker from the saved files (host/browser/saving).

/** A command that runs without a terminal. */
export interface EngineCall {
  /** kafka-lab, or one of Kafka's tools. */
  readonly name: string;
  readonly argv: readonly string[];
  readonly input?: Uint8Array;
  /** Default: the user's folder. */
  readonly folder?: string;
  readonly environment?: Environment;
  /** The language of kafka-lab's own output. Default: English. */
  readonly language?: string;
}

/** Everything that the page can call. Each service is wrapped in comlink's `proxy`. */
export type Engine = Awaited<ReturnType<typeof startEngine>>;

/** Installs the browser's host, and creates the services. */
export async function startEngine(keeper: Remote<KeeperLink>) {
  const files = new MemoryFiles(homeFolder);
  addPackageFiles(files);
  const databases = await wasmDatabases(files, loadPart('sqlite'));
  await startSaving(files, databases.vfs, keeper);
  useHost(browserHost({ files, databases, algorithms: browserAlgorithms(loadPackedZstd) }));
  return {
    run,
    terminals: proxy(terminals),
    picture: proxy(new PictureService()),
    accidents: proxy(new AccidentService()),
    lessons: proxy(new LessonService()),
    files: proxy(new FileService()),
    links: proxy(new LinkService()),
    makeFirstCluster,
    tryCopy,
  };
}

/** Runs a command as a new process, and collects its output. If it would wait for others, it ends as after Ctrl-C. */
async function run(call: EngineCall): Promise<ProgramResult> {
  const { folder = homeFolder, environment = {}, input = new Uint8Array() } = call;
  const { texts, exitCode } = await runProcess({ folder, environment }, () =>
    runCaptured(innerInvocation({ folder, environment, ownsProcess: false }), { ...call, input }),
  );
  return { texts, exitCode };
}
