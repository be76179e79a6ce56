import { translatorFor } from '../../../base/text/language';
import type { SystemError } from '../../../host/interfaces/files';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { localized, userLanguage } from '../../common/command/language';
import { runAction } from './actions';
import { PictureFeed, type PictureUpdate, type Present } from './feed';
import { pageCode, pageText } from './pageText';
import { PageServer, type PageSource } from './server';

/** Options of `kafka-lab web`. */
export interface PageOptions {
  /** 0 for any free port. */
  readonly port: number;
  readonly readOnly?: boolean;
  /** Selects the topics that are shown; by default all except Kafka's internal topics. */
  readonly hasTopic?: (name: string) => boolean;
}

/**
 * Serves the page until the user ends the command.
 * @throws CliRefusal if the port can't be opened
 */
export async function servePage(context: CliContext, options: PageOptions): Promise<void> {
  const code = pageCode(context.packageFolder);
  const language = userLanguage(context);
  const translate = translatorFor(language);
  const sent = new SentUpdates();
  let isActionRunning = false;

  const feed = new PictureFeed({
    packageFolder: context.packageFolder,
    pause: context.pause,
    wallClock: context.wallClock,
    translate,
    hasTopic: options.hasTopic,
    runSlice: async (work) => {
      if (!isActionRunning) work(context);
    },
    send: (update) => {
      if (update.name === 'present' && update.data.kind !== 'cluster' && sent.present?.kind === 'cluster') {
        const { data } = update;
        context.err('reason' in data ? data.reason : translate([closedNotices[data.kind]]));
      }
      sent.add(update);
      server.send(update);
    },
  });

  /** A click on a button is ignored while the command of another one runs. */
  const act = async (action: unknown) => {
    if (isActionRunning) return undefined;
    isActionRunning = true;
    try {
      return await runAction(action, {
        present: sent.present,
        run: (name, argv) => {
          const { home } = context;
          const input = new Uint8Array();
          return context.runCall({ folder: home, home, name, argv, input, language: userLanguage(context) });
        },
        commandSeenMs: () => feed.currentCommandSeenMs(context),
      });
    } finally {
      isActionRunning = false;
    }
  };
  const source: PageSource = {
    page: (nonce) =>
      pageText(code, /* extra <head> lines */ '', nonce, { kind: 'live', canAct: !options.readOnly, language }),
    initialEvents: () => sent.all(),
    act: options.readOnly ? undefined : act,
  };
  const server = new PageServer(source, translate);
  const address = await server.start(options.port).catch((error: SystemError) => {
    throw new CliRefusal(["Port {0} can't be opened: {1}", options.port, error.code ?? error.message]);
  });
  context.out(localized(context, ['The cluster as a page: {0}', address]));
  context.out(localized(context, ['Ctrl-C ends it.']));
  try {
    await feed.run();
  } finally {
    server.stop();
  }
}

const closedNotices = {
  drill: 'A drill is running. This view is closed until its end.',
  practice: 'The picture is closed during practice, because it would show the answers.',
  operator: 'The picture is closed in this lab, because a real cluster has none.',
} as const;

/** The updates that a page needs if it opens later. */
class SentUpdates {
  present: Present | undefined;
  private past: PictureUpdate[] = [];

  add(update: PictureUpdate): void {
    if (update.name === 'past') {
      if (update.data.isFirst) this.past = [];
      this.past.push(update);
      return;
    }
    this.present = update.data;
    if (update.data.kind !== 'cluster') this.past = [];
  }

  all(): readonly PictureUpdate[] {
    return this.present ? [{ name: 'present', data: this.present }, ...this.past] : [];
  }
}
