import { type Remote, releaseProxy } from 'comlink';
import { translatorFor } from '../../base/text/language';
import { type ClusterAccess, PictureFeed, type PictureUpdate } from '../../features/views/picture/feed';
import { homePlace, packageFolder } from '../../host/browser/browserHost';
import { runProcess } from '../../host/browser/scheduler';
import { WakeUp } from '../../host/files/wakeUp';
import { currentCommand } from '../../host/process/commandState';
import { Output } from '../../host/terminal/output';
import { currentPaths } from '../../storage/locations/clusterPaths';
import { withSession } from '../../storage/sessions/openSessions';
import type { Place } from '../worker/serviceCommand';

export type UpdateListener = (update: PictureUpdate) => void;

/** Reading the log lines of more records would delay a typed command noticeably. */
const maxLogRecords = 1500;

const clusterAccess: ClusterAccess = {
  get path() {
    return currentPaths.path;
  },
  // The commands in the terminal print the same warnings as the picture's session would.
  withCluster: (path, action) =>
    withSession(path, { invocation: currentCommand(), output: new Output(() => undefined) }, action),
};

/** The worker's side of the picture. It shows the cluster that commands in the active terminal use. */
export class PictureService {
  private feed: PictureFeed | undefined;
  private place: NonNullable<Place> = homePlace;
  private isVisible = false;
  /** Lets a feed continue that waits while the picture is hidden. */
  private readonly wakeUp = new WakeUp();

  /** Sends the present and the whole past in this language, and then each change. It replaces an earlier listener. */
  follow(language: string, listener: UpdateListener): void {
    const isReplaced = (): boolean => this.feed !== feed;
    const feed = new PictureFeed({
      packageFolder,
      wallClock: Date.now,
      maxLogRecords,
      translate: translatorFor(language),
      pause: async (ms) => {
        await new Promise((resolve) => setTimeout(resolve, ms));
        return isReplaced() ? 'interrupted' : 'slept';
      },
      runSlice: async (work) => {
        while (!this.isVisible && !isReplaced()) await this.wakeUp.next();
        await runProcess(this.place, () => isReplaced() || work(clusterAccess));
      },
      send: (update) => listener(update),
    });
    this.feed = feed;
    this.wakeUp.trigger();
    void feed.run().finally(() => (listener as Remote<UpdateListener>)[releaseProxy]());
  }

  /** The picture's buttons type into the terminal at this place, so both must mean the same cluster. */
  setPlace(place: Place): void {
    this.place = place ?? this.place;
  }

  /** While the picture is hidden, nothing is read. */
  setVisible(isVisible: boolean): void {
    this.isVisible = isVisible;
    this.wakeUp.trigger();
  }

  /** The `commandSeenMs` of the picture once it shows the last command. */
  commandSeenMs(): Promise<number> {
    return runProcess(this.place, () => this.feed?.currentCommandSeenMs(clusterAccess) ?? 0);
  }
}
