import type { ProfileId } from '../../../base/profiles/profile';
import { fixedCommand } from '../../../base/text/phrase';
import { progressOfLab } from '../../../storage/files/labProgress';
import { activeLab } from '../../../storage/locations/clusterPaths';
import { drillLabId } from '../../../storage/locations/drillFolder';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { bundledLab, type LabFile } from '../labs/catalog/labCatalog';
import type { LabLink } from './link';

// A link names only labs of the package, because their set-up is trusted.

/**
 * @param name a lab's number or id; undefined for the active lab with its scenario and profile
 * @throws CliRefusal
 */
export function labLink(
  context: CliContext,
  name: string | undefined,
  options: { readonly seed?: number | undefined; readonly profile?: ProfileId | undefined },
): LabLink {
  const activeId = name === undefined ? activeLab(context.home) : undefined;
  const progress =
    activeId === undefined || activeId === drillLabId ? undefined : progressOfLab(context.home, activeId);
  const wanted = name ?? progress?.id;
  if (wanted === undefined)
    throw new CliRefusal(['No lab is active. Name one: {0}', fixedCommand`kafka-lab share --lab 1`]);
  const file = bundledLab(context.packageFolder, wanted);
  if (!file) throw new CliRefusal(['A link can name only a built-in lab, and {0} is none. Send its file', wanted]);
  const { id, variants } = file.lab.frontMatter;
  const activeSeed = progress && variants.length > 1 ? progress.variant + 1 : undefined;
  const link: LabLink = {
    kind: 'lab',
    id,
    profile: options.profile ?? progress?.profile,
    seed: options.seed ?? activeSeed,
  };
  labOfLink(context.packageFolder, link);
  return link;
}

/** @throws CliRefusal if this release cannot start the lab as the link says */
export function labOfLink(packageFolder: string, { id, profile, seed }: LabLink): LabFile {
  const file = bundledLab(packageFolder, id);
  if (!file) throw new CliRefusal(['This kafka-lab does not have the lab {0}. Update kafka-lab', id]);
  const { profiles, variants } = file.lab.frontMatter;
  if (profile !== undefined && !profiles.includes(profile))
    throw new CliRefusal(['This lab does not support {1}. Its profiles: {0}', profiles.join(', '), profile]);
  if (seed !== undefined && variants.length === 1)
    throw new CliRefusal(['This lab has only one scenario. Start it without --seed']);
  return file;
}
