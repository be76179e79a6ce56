import { wrapWords } from '../../../base/text/columns';
import { printEnvelope } from '../../../base/text/envelope';
import type { Phrase } from '../../../base/text/phrase';
import type { ClusterView } from '../../../sim/model/turn';
import { startedLabIds } from '../../../storage/locations/clusterPaths';
import { activityIn } from '../../common/activity/current';
import { requireTopic, type TopicPattern } from '../../common/command/arguments/topicPattern';
import type { CliContext } from '../../common/command/context';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { keepsOldText } from '../../common/command/oldReleases/oldText';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import { inEnglish } from '../../common/command/printing/claimData';
import type { FormatOption } from '../../common/command/printing/output';
import { scrollsAway } from '../../common/command/printing/scrolling';
import { detailLines, summaryLines } from './draw';
import { clusterEffects } from './effects';
import { notableRisks } from './layoutRisks';
import { offsetProblems } from './offsetProblems';
import { clusterOverview } from './overview';
import { withTimerPlan } from './scheduled';

/** The maximum number of listed partitions, except with --all, --topic or --format json. */
const maxListed = 60;

const recentEventCount = 5;
const maxLabels = 10;

export interface StatusOptions extends FormatOption {
  readonly all?: boolean;
  readonly problems?: boolean;
  readonly topic?: TopicPattern;
}

/** Something that the cluster stores but does not enforce. `status --format json` prints these fields. */
export interface NotEnforced {
  readonly kind: 'listener' | 'acl' | 'user' | 'quota' | 'setting';
  /** The listener's protocol, the ACL's principal, or the name of the user, the quota or the setting. */
  readonly name: string;
  /** The key of its entry in noEffect.yaml. */
  readonly subject: string;
  /** The owner of a setting or listener, such as "topic orders" or "node 1". */
  readonly of?: string;
}

/** `kafka-lab status` */
export async function printStatus(
  context: CliContext,
  { all, problems, topic, format }: StatusOptions,
  findNotEnforced: (view: ClusterView) => Iterable<NotEnforced>,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  context.open().read((view) => {
    if (topic) requireTopic(view, topic);
    // Undefined selects all topics except Kafka's internal ones.
    const hasTopic = topic?.matches ?? (all ? () => true : undefined);
    const showAll = all || topic || format === 'json';
    const overview = clusterOverview(view, {
      ...(hasTopic && { hasTopic }),
      ...(!showAll && { maxPartitions: maxListed }),
      onlyProblems: problems === true,
      events: recentEventCount,
      // JSON output is never translated.
      ...(format !== 'json' && { translate: canvas.translate }),
    });
    const isComplete = format === 'json' || !keepsOldText(canvas);
    const notEnforced = isComplete ? [...findNotEnforced(view)] : [];
    const offsets = offsetProblems(view).filter((each) => topic?.matches(each.topic) ?? true);
    const effects = clusterEffects(view);
    const risks = isComplete ? notableRisks(view, topic?.matches ?? (() => true)) : [];
    if (format === 'json')
      // An iterator makes printEnvelope print the partitions one by one. There may be a hundred thousand.
      printEnvelope(context.print, 'status', {
        ...overview,
        partitions: overview.partitions.values(),
        ...(notEnforced.length > 0 && { notEnforced }),
        ...(offsets.length > 0 && { offsetProblems: inEnglish(offsets) }),
        ...(effects.length > 0 && { effects: inEnglish(effects) }),
        ...(risks.length > 0 && { risks: inEnglish(risks) }),
        file: context.path,
      });
    else {
      const advice = {
        onlyProblems: problems === true,
        server: () => suggestedServer(view),
        offsetProblems: offsets,
        effects,
        risks,
      };
      const events = overview.events.map((each) => (isComplete ? withTimerPlan(view, each, canvas.translate) : each));
      const summary = [...clusterLines(context, canvas), ...summaryLines(overview, canvas, advice)];
      const details = [...detailLines({ ...overview, events }, canvas, advice)];
      if (notEnforced.length > 0) details.push('', ...notEnforcedLines(notEnforced, canvas));
      const [first, last] = scrollsAway(context, summary.length + 1 + details.length)
        ? [details, summary]
        : [summary, details];
      for (const line of [...first, '', ...last]) context.out(line);
    }
  });
}

/** Names the cluster on a terminal, if the folder may have several. */
function clusterLines({ home, streams }: CliContext, { paint, translate }: Canvas): readonly string[] {
  if (!streams.isTerminal(1) || startedLabIds(home).length === 0) return [];
  return [paint.faint(translate(['This is {0}.', activityIn(home).clusterName()]))];
}

/** Listeners, ACLs and users come first, because they stand for most of the security settings. */
function notEnforcedLines(all: readonly NotEnforced[], { paint, translate, columns }: Canvas): readonly string[] {
  const labelOf = ({ kind, name }: NotEnforced): Phrase => {
    if (kind === 'listener') return ['{0} listener', name];
    if (kind === 'acl') return ['ACLs'];
    return kind === 'user' ? ['SCRAM users'] : name;
  };
  const sorted = all.toSorted((one, other) => Number(one.kind === 'setting') - Number(other.kind === 'setting'));
  const labels = [...new Set(sorted.map((each) => translate(labelOf(each))))];
  const listed = labels.slice(0, maxLabels).join(', ');
  const list: Phrase = labels.length > maxLabels ? ['{0}, and {1} more', listed, labels.length - maxLabels] : listed;
  return wrapWords(paint.warning(translate(['Stored, but not enforced here: {0}', list])), columns!);
}
