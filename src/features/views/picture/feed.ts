import { phraseOf, type Translator } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { fileFingerprint } from '../../../host/files/fileFingerprint';
import { WakeUp } from '../../../host/files/wakeUp';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import { LogTail } from '../../../sim/nodeLogs/logTail';
import { dueEvents } from '../../../sim/timers/dueEvents';
import { pathExists } from '../../../storage/store/clusterFile';
import { currentActivity } from '../../common/activity/current';
import { sleepUntilWoken, watchCluster } from '../../common/command/cluster/sleepUntilChange';
import type { CliContext } from '../../common/command/context';
import { lastReadOffsets } from '../../common/command/hints/lastRead';
import { Film, type FilmPart } from './film';
import { type Scene, sceneOf } from './scene';

// One picture (features/views/picture/page) serves `kafka-lab web`, a saved film and the site. The feed runs in
// `kafka-lab web` or in the site's worker. It sends the present as a `Scene`, and the past as a `Film`.

/** What the picture can show now. A drill or a round of practice hides its cluster. */
export type Present =
  | { readonly kind: 'cluster'; readonly scene: Scene }
  | { readonly kind: 'drill' | 'practice' | 'operator' }
  | { readonly kind: 'missing' | 'unreadable'; readonly reason: string };

/** A message to the picture. After a present without a cluster, the past begins again. */
export type PictureUpdate =
  | { readonly name: 'present'; readonly data: Present }
  | { readonly name: 'past'; readonly data: FilmPart };

/** The way to the cluster that commands use. */
export type ClusterAccess = Pick<CliContext, 'path' | 'withCluster'>;

/** The program in which a feed runs. */
export interface FeedOwner extends Pick<CliContext, 'packageFolder' | 'pause' | 'wallClock'> {
  readonly translate: Translator;
  /** Selects the topics that are shown; by default all except Kafka's internal topics. */
  readonly hasTopic?: ((name: string) => boolean) | undefined;
  /** The log lines of one command cannot be read in slices. If it has more records than this, no lines are shown. */
  readonly maxLogRecords?: number;
  /**
   * Runs a short piece of the feed's work while no command runs. It may skip the work: the feed asks again. Only this
   * work may use the host, because in the site a command in a box may run at any other time.
   */
  runSlice(work: (access: ClusterAccess) => void): Promise<void>;
  send(update: PictureUpdate): void;
}

/** Real time after which a slice begins no further work, ms. */
const sliceMs = 25;
/** After a slice, the feed rests this many times as long as the slice took. That leaves the processor to commands. */
const restFactor = 2;
const maxRestMs = 1000;
const noPast: FilmPart = { isFirst: true, partitions: [], frames: [], isLast: false };

/**
 * Sends the present of a cluster after each change, and its past in parts. The cluster's file is open only during a
 * slice, so that commands can replace it. If the user starts or leaves a lab, the feed changes to that cluster.
 */
export class PictureFeed {
  private present: Present | undefined;
  private path: string | undefined;
  private fingerprint = '';
  private replay: { readonly film: Film; readonly logs: LogTail } | undefined;
  private isPresentSent = true;
  private isPastSent = true;
  private isPastNext = false;
  /** A part has reached the last present that was sent. The picture waits for such a part, even for an empty one. */
  private isEndSent = false;
  /** Real time at which the cluster's next timer is due, such as the end of a session. */
  private dueMs = Number.POSITIVE_INFINITY;
  private restUntilMs = 0;
  private lastCommand = { key: '', seenMs: 0 };

  constructor(private readonly owner: FeedOwner) {}

  /** The `commandSeenMs` that a scene would have now. The scenes that were sent may be older. */
  currentCommandSeenMs({ path, withCluster }: ClusterAccess): number {
    // If the cluster cannot be read, the next slice says why.
    const read = () => withCluster(path, (session) => session.read((view) => this.noteLastCommand(path, view)));
    return unlessFailed(read) ?? this.lastCommand.seenMs;
  }

  /** Runs until a pause of the owner is interrupted. */
  async run(): Promise<void> {
    const wakeUp = new WakeUp();
    const slice = (access: ClusterAccess): void => {
      this.work(access);
      watchCluster(wakeUp, this.present?.kind === 'missing' ? undefined : this.path);
    };
    try {
      do await this.owner.runSlice(slice);
      while (await this.sleep(wakeUp));
    } finally {
      wakeUp.stop();
      this.dropReplay();
    }
  }

  private get isAllSent(): boolean {
    return this.isPresentSent && this.isPastSent;
  }

  private async sleep(wakeUp: WakeUp): Promise<boolean> {
    const { owner } = this;
    if (this.isAllSent && !(await sleepUntilWoken(owner, wakeUp, this.dueMs - owner.wallClock()))) return false;
    return (await owner.pause(Math.max(1, this.restUntilMs - owner.wallClock()))) === 'slept';
  }

  private work(access: ClusterAccess): void {
    const { wallClock, translate } = this.owner;
    const startMs = wallClock();
    let isMissing = false;
    try {
      // The path is fixed first, so that a drill that starts after the check cannot be read.
      const { path } = access;
      if (path !== this.path) this.dropReplay();
      this.path = path;
      const { closedViews } = currentActivity();
      if (closedViews) return this.showNoCluster({ kind: closedViews.picture });
      isMissing = !pathExists(path);
      const fingerprint = fileFingerprint(path);
      const hasChanged = fingerprint !== this.fingerprint || this.present?.kind !== 'cluster' || startMs >= this.dueMs;
      if (!hasChanged && this.isAllSent) return;
      access.withCluster(path, (session) => session.read((view) => this.read(view, hasChanged)));
      this.fingerprint = fingerprint;
    } catch (error) {
      this.showNoCluster({ kind: isMissing ? 'missing' : 'unreadable', reason: translate(phraseOf(error)) });
    }
    this.restUntilMs = wallClock() + Math.min(maxRestMs, restFactor * (wallClock() - startMs));
  }

  /**
   * Sends a changed present, and then as much of the past as the time allows. If the present took all the time, the
   * next slice is for the past alone. So the past also advances while the cluster changes all the time.
   */
  private read(view: StoredCluster, hasChanged: boolean): void {
    const { wallClock, packageFolder, hasTopic, translate, maxLogRecords } = this.owner;
    const endMs = wallClock() + sliceMs;
    const isLate = () => wallClock() > endMs;
    if (!this.replay) {
      // The new past may take several slices. Until then, the picture must not show the past of another cluster.
      if (this.present?.kind === 'cluster') this.owner.send({ name: 'past', data: noPast });
      const logs = new LogTail(packageFolder, maxLogRecords);
      this.replay = { logs, film: new Film(hasTopic, translate, logs) };
    }
    const { logs, film } = this.replay;
    this.isPresentSent &&= !hasChanged;
    if (!this.isPresentSent && !this.isPastNext) {
      this.sendPresent(view, logs);
      this.isPastSent = false;
      this.isPastNext = isLate();
      if (this.isPastNext) return;
    }
    this.isPastNext = false;
    const part = film.framesSinceLastCall(view, isLate);
    if (part.frames.length > 0 || part.isFirst || (part.isLast && !this.isEndSent)) {
      this.owner.send({ name: 'past', data: part });
      this.isEndSent = part.isLast;
    }
    this.isPastSent = part.isLast;
    // If the history was too long to read its log lines at once, the film has now read them in parts.
    const scene = this.present?.kind === 'cluster' ? this.present.scene : undefined;
    if (part.isLast && scene?.logLines?.length === 0 && logs.linesAt(view).length > 0) this.isPresentSent = false;
  }

  private sendPresent(view: StoredCluster, logs: LogTail): void {
    const { hasTopic, wallClock, translate } = this.owner;
    const scene = {
      ...sceneOf(view, { translate, ...(hasTopic && { hasTopic }) }),
      logLines: logs.linesAt(view),
      lastRead: lastReadOffsets(view),
      commandSeenMs: this.noteLastCommand(this.path!, view),
    };
    const next = scene.clockMode === 'live' ? dueEvents(view)[0] : undefined;
    this.dueMs = next ? wallClock() + Math.max(0, next.atMs - view.nowMs) : Number.POSITIVE_INFINITY;
    this.show({ kind: 'cluster', scene });
    this.isPresentSent = true;
    this.isEndSent = false;
  }

  /** An undo and a change to another cluster count as commands. */
  private noteLastCommand(path: string, view: StoredCluster): number {
    const key = `${path} ${view.past.lastCommandKey()}`;
    if (key !== this.lastCommand.key)
      this.lastCommand = { key, seenMs: Math.max(this.owner.wallClock(), this.lastCommand.seenMs + 1) };
    return this.lastCommand.seenMs;
  }

  private showNoCluster(present: Present): void {
    this.dropReplay();
    this.dueMs = Number.POSITIVE_INFINITY;
    if (JSON.stringify(present) !== JSON.stringify(this.present)) this.show(present);
  }

  private show(present: Present): void {
    this.present = present;
    this.owner.send({ name: 'present', data: present });
  }

  private dropReplay(): void {
    this.replay?.film.close();
    this.replay = undefined;
    this.isPresentSent = true;
    this.isPastSent = true;
    this.isPastNext = false;
  }
}
