import { utf8Length } from '../../../base/bytes';
import { thisRelease, unnamedReleases } from '../../../base/oldEffects';
import { isPayloadFile } from '../../../base/secrets/storedFiles';
import { isZooKeeperShell } from '../../../base/secrets/storedWords';
import { fixedCommand, type Message } from '../../../base/text/phrase';
import { knowledgeOf } from '../../../sim/model/knowledge';
import { parseStoredPlan } from '../../../storage/files/createCluster';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { bytesPerUnit } from '../../../storage/sessions/replayControl';
import {
  type StoredStretch,
  type Stretch,
  stretchesInOrder,
  stretchesLostInFreshStart,
  stretchesMetaName,
  stretchTotals,
  tooManyStretches,
} from '../../../storage/sessions/stretches';
import { type CliContext, CliRefusal } from '../../common/command/context';
import { parseProjectText } from '../../otherClusters/compose/plannedProject';
import { firstForbiddenCommand } from './allowedCommands';
import { type ClusterLink, type LinkPlan, type LinkStep, linkLimits } from './link';
import { linkToJson } from './linkJson';
import { fragmentOf, readLink } from './linkText';
import { type ClusterDigests, digestsOf, TooMuchWork, withRebuiltCluster } from './rebuild';

/** The cluster exists, but only an export can carry it. */
export class NoLinkPossible extends CliRefusal {
  constructor(readonly reason: Message) {
    super([
      'No link can hold this cluster: {0}. Send a file instead: {1}',
      reason,
      fixedCommand`kafka-lab export cluster.klab`,
    ]);
  }
}

/** A link's fragment, and what its sender should know. */
export interface MadeLink {
  readonly fragment: string;
  readonly notes: readonly Message[];
  /** The one of these notes that the user must read before copying the link. */
  readonly warning?: Message | undefined;
}

/**
 * Makes the link of the current cluster, and tests it on a temporary one.
 * @throws NoLinkPossible, ClusterFileError
 */
export async function makeClusterLink(context: CliContext): Promise<MadeLink> {
  const { link, history } = context.withCluster(context.path, readCluster);
  const tested = await namedLink(context, link);
  if (tested) {
    const warning = variablesWarning(link);
    const notes = [...notesOf(link, tested.history === history), ...(warning ? [warning] : [])];
    return { fragment: tested.fragment, notes, warning };
  }
  throw new NoLinkPossible([
    'its commands give another cluster when they run again, for example because they ran at the same time',
  ]);
}

/** A link that gives the sender's cluster. Its history and its clock may still differ. */
interface TestedLink extends ClusterDigests {
  readonly fragment: string;
}

/** The link with the release of each command. Undefined if it gives another cluster. */
async function namedLink(context: CliContext, link: ClusterLink): Promise<TestedLink | undefined> {
  // The oldest commands of a cluster may not name their release.
  for (const assumedRelease of link.steps.every(({ release }) => release) ? [thisRelease] : unnamedReleases) {
    const steps = link.steps.map(({ release = assumedRelease, ...step }) =>
      release === thisRelease ? step : { ...step, release },
    );
    const tested = await testedLink(context, { ...link, steps });
    if (tested) return tested;
  }
  return undefined;
}

/** Undefined if the link gives another cluster. */
async function testedLink(context: CliContext, link: ClusterLink): Promise<TestedLink | undefined> {
  // The states of the random generator make a link longer, so it gets them only if it needs them.
  for (const steps of [link.steps.map(({ random: _, ...step }) => step), link.steps]) {
    const fragment = fittingFragment({ ...link, steps });
    const digests = await digestsOfLink(context, fragment);
    if (digests.check === link.check) return { ...digests, fragment };
  }
  return undefined;
}

/** The commands that have made a cluster, as a link that is not tested yet. @throws NoLinkPossible */
export function readCluster(session: ClusterSession): { readonly link: ClusterLink; readonly history: string } {
  return session.read((view) => {
    const stretches = recordedStretches(session);
    // The test of the link would find this too, but only after the digests have read every record.
    if (view.audit.writtenBytes() / bytesPerUnit > linkLimits.work)
      throw new NoLinkPossible(['its commands need more than {0} units of work', linkLimits.work]);
    const { check, history } = digestsOf(view);
    const running = session.runningMembers.hasOtherProcess || undefined;
    return {
      link: {
        kind: 'cluster',
        plan: planOf(view.meta('made')!),
        steps: stretches,
        endMs: view.nowMs,
        running,
        check,
        release: thisRelease,
      },
      history,
    };
  });
}

function recordedStretches({ view, store }: ClusterSession): readonly LinkStep[] {
  if (knowledgeOf(view)) throw new NoLinkPossible(['it is an imported cluster, which no commands have made']);
  const meta = view.meta(stretchesMetaName);
  if (meta === tooManyStretches) throw tooLarge();
  if (meta === stretchesLostInFreshStart)
    throw new NoLinkPossible(['it has replaced another cluster at the start of a server']);
  const totals = stretchTotals(meta);
  if (!totals) throw new NoLinkPossible(['an older kafka-lab created it, and did not store what its commands read']);
  const stretches = stretchesInOrder(
    store.firstStretches(totals.count).map((json) => JSON.parse(json) as StoredStretch),
  );
  const forbidden = firstForbiddenCommand(stretches);
  if (forbidden?.startsWith('kafka-lab serve')) throw new NoLinkPossible(['real clients have changed it']);
  if (forbidden !== undefined) throw new NoLinkPossible(['a link may not run {0}', forbidden]);
  if (stretches.filter(({ words }) => words).length > linkLimits.commands)
    throw new NoLinkPossible(['it has more than {0} commands', linkLimits.commands]);
  return stretches;
}

/** @param json the row `made` of a cluster's `meta` */
export function planOf(json: string): LinkPlan {
  const { copiesAtOnce, ...plan } = parseStoredPlan(json);
  return { ...plan, ...(copiesAtOnce && { copiesAtOnce }), profile: plan.profile.id, seed: String(plan.seed) };
}

function tooLarge(): NoLinkPossible {
  return new NoLinkPossible(['its commands and their input have more than {0} bytes', linkLimits.unpackedBytes]);
}

/** If the link is too long, it keeps only one time of each stretch. @throws NoLinkPossible */
function fittingFragment(link: ClusterLink): string {
  if (utf8Length(linkToJson(link)) > linkLimits.unpackedBytes) throw tooLarge();
  const exact = fragmentOf(link);
  if (exact.length <= linkLimits.characters) return exact;
  const stretches = link.steps.map((stretch) =>
    stretch.times ? { ...stretch, times: stretch.times.slice(0, 1) } : stretch,
  );
  const shorter = fragmentOf({ ...link, steps: stretches });
  if (shorter.length <= linkLimits.characters) return shorter;
  throw new NoLinkPossible([
    'the link would have {0} characters, and the limit is {1}',
    shorter.length,
    linkLimits.characters,
  ]);
}

async function digestsOfLink(context: CliContext, fragment: string): Promise<ClusterDigests> {
  try {
    const link = readLink(fragment) as ClusterLink;
    return await withRebuiltCluster(context, link, (_, digests) => digests, [link.release ?? unnamedReleases[0]]);
  } catch (error) {
    if (error instanceof TooMuchWork) throw new NoLinkPossible(error.limit);
    throw error instanceof CliRefusal ? new NoLinkPossible(['{0}', error.phrase]) : error;
  }
}

/** Records and znodes are the user's data, so they stay in a link even if they look like this. */
const passwordInRecord = /(?:password|passphrase|secret)[\\"']*\s*[=:][\\"'\s]*(?![\\"'\s]|hidden)|PRIVATE KEY/i;

export function mayHavePassword(stretch: Stretch, _index: number, all: readonly Stretch[]): boolean {
  const words = stretch.words ?? all[stretch.of!]!.words!;
  const hasDataInWords = words[1] === 'produce' || isZooKeeperShell(words);
  // Other files are stored without their passwords.
  const payloads = Object.entries(stretch.files ?? {}).filter(([path]) => isPayloadFile(words, path));
  const data = [hasDataInWords && words, stretch.input, payloads.map(([, content]) => content)];
  return passwordInRecord.test(JSON.stringify(data));
}

/** The variables of the user's shell or `.env` whose values a compose file has brought into the link. */
function variablesWarning({ plan, steps }: ClusterLink): Message | undefined {
  const texts = [plan.compose, ...steps.flatMap(({ files = {} }) => Object.values(files))];
  const names = texts
    .filter((text) => typeof text === 'string')
    .flatMap((text) => parseProjectText(text)?.variables ?? []);
  if (names.length === 0) return undefined;
  return ['The link contains the values of these variables of your compose file: {0}', [...new Set(names)].join(', ')];
}

function notesOf(link: ClusterLink, hasSameHistory: boolean): readonly Message[] {
  const notes: Message[] = [['The link contains your commands, with their records and the files that they read.']];
  if (link.steps.some(mayHavePassword))
    notes.push(['It seems to contain a password. Everybody who gets the link can read it.']);
  if (!hasSameHistory)
    notes.push([
      'The link gives the same nodes, topics, records and groups. Some times, ids or events in the history differ.',
    ]);
  if (link.running) notes.push(["A consumer is still running. In the link's cluster it has stopped without notice."]);
  return notes;
}
