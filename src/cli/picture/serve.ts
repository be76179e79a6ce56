import { dueEvents } from '../../due/dueEvents';
import { LogTail } from '../../nodeLogs/logTail';
import { fileMark } from '../../runtime/fileMark';
import { WakeUp } from '../../runtime/wakeUp';
import { tellIn } from '../../text/language';
import { type PageEvent, PageServer } from '../../web/server';
import { type CliContext, CliRefusal } from '../context';
import { languageHere } from '../language';
import { sleepUntilChange } from '../sleepUntilChange';
import { act } from './actions';
import { Film, type FilmPart } from './film';
import { pageCode, pageText } from './pageText';
import { type Scene, sceneOf } from './scene';

/** Options of the page's server. */
export interface PageOptions {
  /** 0 for any free port. */
  readonly port: number;
  readonly readOnly?: boolean;
  readonly hasTopic?: (name: string) => boolean;
}

/** Pause between two reads while the page still gets the past, ms. */
const pauseMs = 100;
/** Longest real time that one read may spend on the past, ms. */
const tellingMs = 40;

/**
 * Serves the page until the user ends the command. The cluster's file is open only while it is read, so that other
 * commands can replace it. If the user starts or leaves a lab, the page changes to that cluster.
 * @throws CliRefusal if the port can't be opened
 */
export async function servePage(context: CliContext, options: PageOptions): Promise<void> {
  const code = pageCode(context.installedAt);
  const language = languageHere(context);
  const logs = new LogTail(context.installedAt);
  const film = new Film(options.hasTopic, tellIn(language), logs);
  /** The past that was sent so far, for pages that open later. */
  let told: FilmPart[] = [];
  let scene: Scene | undefined;
  /** Real time of the next event that happens by itself, ms. */
  let dueMs = Number.POSITIVE_INFINITY;
  let isActing = false;
  const wakeUp = new WakeUp();
  const present = (): PageEvent => ({ name: 'present', data: scene ?? null });
  const look = (): boolean => {
    try {
      return context.at(context.path, (session) =>
        session.read((view) => {
          scene = { ...sceneOf(view, options.hasTopic ? { hasTopic: options.hasTopic } : {}), logLines: logs.at(view) };
          const next = scene.clockMode === 'live' ? dueEvents(view)[0] : undefined;
          dueMs = next ? context.wallClock() + Math.max(0, next.atMs - view.nowMs) : Number.POSITIVE_INFINITY;
          server.send(present());
          const untilMs = context.wallClock() + tellingMs;
          const part = film.next(view, () => context.wallClock() > untilMs);
          if (part.isFirst) told = [];
          if (part.frames.length > 0 || part.isFirst) {
            told.push(part);
            server.send({ name: 'past', data: part });
          }
          return part.isLast;
        }),
      );
    } catch (error) {
      // The file is being replaced, or was removed. The page stays empty until there is a cluster again.
      if (scene) context.err(error instanceof Error ? error.message : String(error));
      scene = undefined;
      dueMs = Number.POSITIVE_INFINITY;
      server.send(present());
      return true;
    }
  };
  const server = new PageServer({
    page: (nonce) => pageText(code, '', nonce, { kind: 'live', canAct: !options.readOnly, language }),
    greeting: () => [present(), ...told.map((data) => ({ name: 'past', data }))],
    act: options.readOnly
      ? undefined
      : async (action) => {
          if (isActing) return undefined;
          isActing = true;
          try {
            const living = scene?.brokers.find(({ state }) => state === 'alive') ?? scene?.brokers[0];
            return await act(context, action, living?.address ?? 'localhost:9092');
          } finally {
            isActing = false;
          }
        },
  });
  const address = await server.start(options.port).catch((error: NodeJS.ErrnoException) => {
    throw new CliRefusal(`Port ${options.port} can't be opened: ${error.code ?? error.message}`);
  });
  look();
  context.out(`The cluster as a page: ${address}`);
  context.out('Ctrl-C ends it.');
  try {
    let seen = '';
    let isTold = false;
    const sleeps = async (): Promise<boolean> => {
      if (!isTold) return (await context.pause(pauseMs)) === 'slept';
      return sleepUntilChange(context, wakeUp, scene && context.path, dueMs - context.wallClock());
    };
    while (await sleeps()) {
      if (isActing) continue;
      const mark = fileMark(context.path);
      if (mark === seen && isTold && context.wallClock() < dueMs) continue;
      isTold = look();
      seen = mark;
    }
  } finally {
    wakeUp.stop();
    server.stop();
    film.close();
  }
}
