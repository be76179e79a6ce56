import type { ProfileId } from '../../../base/profiles/profile';
import type { ClockMode } from '../../../storage/sessions/clock';
import { maxStretchesSize, type Stretch } from '../../../storage/sessions/stretches';
import type { CliContext } from '../../common/command/context';

// docs/contributing/CODE_INDEX.md has the format. Later releases must open every link that an earlier one has made.

export const linkFormat = 1;

/** What a link may contain, and what it may cause. */
export const linkLimits = {
  /** The fragment. Windows allows 32,767 characters in a command line. */
  characters: 30_000,
  unpackedBytes: maxStretchesSize,
  commands: 1000,
  drillLevel: 3,
  /** See `ReplayControl.spend`. Each transaction and each wait counts too. `replayLimits` also applies. */
  work: 500_000,
} as const;

/** The choices of `kafka-lab init`. */
export interface LinkPlan {
  readonly profile: ProfileId;
  /** A decimal number. */
  readonly seed: string;
  readonly brokers: number;
  readonly firstId?: number | undefined;
  readonly controllers: number;
  readonly combined: boolean;
  readonly dynamicQuorum?: boolean | undefined;
  readonly copiesAtOnce?: boolean | undefined;
  readonly clock: ClockMode;
  readonly timeZone?: string | undefined;
  readonly hostNames?: readonly string[] | undefined;
  readonly startMs: number;
  readonly brokerConfigs: Readonly<Record<string, string>>;
  /** The stored form of a compose file. */
  readonly compose?: string | undefined;
  /** The history names this command as the cause of the new cluster. It never runs. */
  readonly words: readonly string[];
}

export interface LinkStep extends Stretch {
  /** The release that ran the stretch, if it is not the link's. A cluster can be older than its link. */
  readonly release?: string | undefined;
}

export interface ClusterLink {
  readonly kind: 'cluster';
  /** The release that made the link. Without it, the link opens with the effects of one of `unnamedReleases`. */
  readonly release?: string | undefined;
  readonly plan: LinkPlan;
  readonly steps: readonly LinkStep[];
  /** The cluster's time when it was shared. */
  readonly endMs: number;
  /** Consumers were still running then. Otherwise a command that does not end is killed after its last stretch. */
  readonly running?: true | undefined;
  /** See `ClusterDigests`. */
  readonly check: string;
}

export interface LabLink {
  readonly kind: 'lab';
  readonly id: string;
  readonly profile?: ProfileId | undefined;
  /** The scenario, as in `lab start --seed`. */
  readonly seed?: number | undefined;
}

export interface DrillLink {
  readonly kind: 'drill';
  readonly seed: number;
  readonly level: number;
  /** See `drillKey`. */
  readonly key: string;
}

/** What links need from drills. Each function throws a CliRefusal if the package lacks the drill. */
export interface DrillLinks {
  /** The link of a drill that has not begun. Without a name, the seed chooses the drill. */
  newDrillLink(packageFolder: string, name: string | undefined, options: { seed?: number; level?: number }): DrillLink;
  /** The link of the drill whose cluster the commands use, also after its end. It refuses the drill of an exam. */
  activeDrillLink(context: CliContext): DrillLink;
  numberOfDrill(packageFolder: string, link: DrillLink): string;
}

export type Link = ClusterLink | LabLink | DrillLink;
