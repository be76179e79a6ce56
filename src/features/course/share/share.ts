import { thisRelease } from '../../../base/oldEffects';
import type { ProfileId } from '../../../base/profiles/profile';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import type { Invocation } from '../../../host/interfaces/processes';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../storage/locations/drillFolder';
import { type CliContext, CliUsageError } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { type MadeLink, makeClusterLink } from './clusterLink';
import { labLink } from './labLinks';
import type { DrillLink, DrillLinks, LabLink } from './link';
import { framed } from './linkText';

export interface ShareOptions {
  readonly site?: string;
  /** True if the option has no value. */
  readonly lab?: string | true;
  readonly drill?: string | true;
  readonly seed?: number;
  readonly level?: number;
  readonly profile?: ProfileId;
}

/** The address of a link if no site is set. */
export const pageFileName = 'kafka-lab.html';

/** `kafka-lab share`. Standard output gets only the link. */
export async function share(context: CliContext, options: ShareOptions, drills: DrillLinks): Promise<void> {
  const site = siteAddress(context.invocation, options.site);
  const { fragment, notes, warning } = await makeLink(context, options, drills);
  if (warning) context.err(localized(context, warning));
  context.out(`${site ?? pageFileName}#${fragment}`);
  const usage: Message = [
    'To open it, paste it into the page kafka-lab.html, or run: {0}',
    fixedCommand`kafka-lab open LINK`,
  ];
  const others = notes.filter((note) => note !== warning);
  for (const note of site === undefined ? [usage, ...others] : others) context.err(localized(context, note));
}

/** @throws NoLinkPossible, CliRefusal, CliUsageError */
export async function makeLink(context: CliContext, options: ShareOptions, drills: DrillLinks): Promise<MadeLink> {
  // A lab or a drill always starts with the receiver's release, so its link names the sender's only for information.
  const fragmentOfExercise = (link: LabLink | DrillLink) => framed(JSON.stringify({ ...link, release: thisRelease }));
  const { lab, drill, seed, level, profile } = options;
  if (seed !== undefined && lab === undefined && drill === undefined) throw needs('--seed', '--lab, --drill');
  if (level !== undefined && drill === undefined) throw needs('--level', '--drill');
  if (profile !== undefined && lab === undefined) throw needs('--profile', '--lab');
  if (lab !== undefined) {
    const link = labLink(context, lab === true ? undefined : lab, options);
    return {
      fragment: fragmentOfExercise(link),
      notes: [['The link starts the lab {0} from its beginning.', link.id]],
    };
  }
  const namesDrill = typeof drill === 'string' || seed !== undefined || level !== undefined;
  const usesDrillCluster = activeLab(context.home) === drillLabId;
  if (drill === undefined && !usesDrillCluster) return makeClusterLink(context);
  const link =
    usesDrillCluster && !namesDrill
      ? drills.activeDrillLink(context)
      : drills.newDrillLink(context.packageFolder, drill === true ? undefined : drill, options);
  return {
    fragment: fragmentOfExercise(link),
    notes: [
      [
        'The link starts the drill with seed {0}, level {1} from its beginning. It hides the cause.',
        link.seed,
        link.level,
      ],
    ],
  };
}

function needs(option: string, other: string): CliUsageError {
  return new CliUsageError(["option '{0}' needs '{1}'", option, other]);
}

function siteAddress(invocation: Invocation, option: string | undefined): string | undefined {
  const address = option ?? invocation.environment.KAFKA_LAB_SITE;
  if (!address) return undefined;
  if (/^(?:https?|file):\/\/[^\s#]+$/i.test(address)) return address;
  throw new CliUsageError([
    '{0} must be the address of the site. It begins with https://, http:// or file://, and has no # and no space',
    option === undefined ? 'KAFKA_LAB_SITE' : '--site',
  ]);
}
