import type { Result } from '../../base/result';
import type { Message, Phrase } from '../../base/text/phrase';
import { currentActivity } from '../../features/common/activity/current';
import { requireOpenViews } from '../../features/common/command/arguments/clusterPath';
import { drillLinks } from '../../features/course/drillLinks';
import { NoLinkPossible } from '../../features/course/share/clusterLink';
import type { Link } from '../../features/course/share/link';
import { readLink } from '../../features/course/share/linkText';
import { isOpened, placeNameOf } from '../../features/course/share/places';
import { type Preview, previewOf } from '../../features/course/share/preview';
import { makeLink, pageFileName } from '../../features/course/share/share';
import { activeLink, baseHome, openedLinkNames } from '../../storage/locations/clusterPaths';
import { asCommand, type Place, runUnseen } from '../worker/serviceCommand';
import { siteVariables } from './siteVariables';

type Answer<T> = Promise<Result<T, Phrase>>;

/** A link to send, or the reason why only an export can hold the cluster. */
export type Shared =
  | { readonly link: string; readonly notes: readonly Message[]; readonly hasSite: boolean }
  | { readonly link?: undefined; readonly needsExport: Message };

/** A link that the user has received. */
export interface Received extends Preview {
  readonly kind: Link['kind'];
  readonly name: string;
  /** The user has opened it before, so opening it runs nothing. */
  readonly isOpened: boolean;
}

/** The names of the opened links, and the one that commands use. */
export interface OpenedLinks {
  readonly names: readonly string[];
  readonly active: string | undefined;
}

/** The engine's service `links`. */
export class LinkService {
  /** Sets the address of new links. Call it before a terminal opens. */
  useSite(address: string): void {
    siteVariables.KAFKA_LAB_SITE = address;
  }

  /** @param subject 'lab' names the active lab, instead of its present cluster */
  share(place: Place, subject: 'cluster' | 'lab'): Answer<Shared> {
    return asCommand(place, async (context): Promise<Shared> => {
      const site = place?.environment.KAFKA_LAB_SITE || siteVariables.KAFKA_LAB_SITE;
      try {
        if (currentActivity().isFromMemory) requireOpenViews();
        const { fragment, notes } = await makeLink(context, subject === 'lab' ? { lab: true } : {}, drillLinks);
        return { link: `${site ?? pageFileName}#${fragment}`, notes, hasSite: site !== undefined };
      } catch (error) {
        if (error instanceof NoLinkPossible) return { needsExport: error.reason };
        throw error;
      }
    });
  }

  read(place: Place, text: string, language: string): Answer<Received> {
    return asCommand(place, ({ packageFolder }) => {
      const link = readLink(text);
      const name = placeNameOf(link);
      return {
        ...previewOf(link, packageFolder, language, drillLinks),
        kind: link.kind,
        name,
        isOpened: isOpened(baseHome(), name),
      };
    });
  }

  /**
   * Opens a link to which the user has agreed. Returns the warnings.
   * @param text a link, or the name of an opened one
   */
  open(place: Place, text: string, language: string): Answer<string> {
    return asCommand(place, () => runUnseen(['kafka-lab', 'open', '--yes', '--', text], language));
  }

  /** Returns to the user's own work. */
  goBack(place: Place, language: string): Answer<string> {
    return asCommand(place, () => runUnseen(['kafka-lab', 'open', '--back'], language));
  }

  opened(place: Place): Answer<OpenedLinks> {
    return asCommand(place, () => ({ names: openedLinkNames(baseHome()), active: activeLink(baseHome()) }));
  }
}
