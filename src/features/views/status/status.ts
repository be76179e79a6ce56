import { partitionText } from '../../../base/protocol/topicPartition';
import { wrapWords } from '../../../base/text/columns';
import { printEnvelope } from '../../../base/text/envelope';
import {
  english,
  firstNames,
  fixedCommand,
  type Message,
  type Phrase,
  type Translator,
} from '../../../base/text/phrase';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterView } from '../../../sim/model/turn';
import { clusterFileIn, startedLabIds } from '../../../storage/locations/clusterPaths';
import { pathExists } from '../../../storage/store/clusterFile';
import type { ByActivity } from '../../common/activity/activity';
import { activityIn } from '../../common/activity/current';
import {
  optionalSelection,
  type Selection,
  type SelectionOptions,
  selects,
} from '../../common/command/arguments/selection';
import type { CliContext } from '../../common/command/context';
import { suggestedServer } from '../../common/command/hints/suggestedServer';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import { inEnglish } from '../../common/command/printing/claimData';
import type { FormatOption } from '../../common/command/printing/output';
import { fitsScreen, freeRows, heightOf, windowRows } from '../../common/command/printing/scrolling';
import { clusterEffects } from '../../common/findings/effects';
import { notableRisks } from '../../common/findings/layoutRisks';
import { offsetProblems } from '../../common/findings/offsetProblems';
import type { PartitionOverview, TopicCounts } from '../../common/findings/partitions';
import { describePartitions, effectsByName } from '../description/description';
import { forecastOf } from '../description/dryRun';
import { descriptionOf } from '../description/headline';
import { statusLines } from './draw';
import { lastEvents, toldEvents } from './events';
import { largeStatusLines } from './largeStatus';
import { inFooter } from './omissions';
import { type ClusterOverview, clusterOverview } from './overview';
import { withTimerPlan } from './scheduled';
import { layoutOfList, layoutWithAll, type StatusLayout } from './screen';
import { selectedEvents } from './selectedEvents';
import { answerBlocks } from './summary';

/** The maximum number of listed partitions, except with --all, a topic or --format json. */
const maxListed = 60;

const recentEventCount = 5;
const maxLabels = 10;

export interface StatusOptions extends FormatOption, SelectionOptions {
  readonly all?: boolean;
  readonly problems?: boolean;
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
  options: StatusOptions,
  findNotEnforced: (view: ClusterView) => Iterable<NotEnforced>,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  const { all, problems, format } = options;
  const session = context.open();
  const selection = session.read((view) => optionalSelection(view, options));
  const scope = selection && { hasTopic: selection.matches, partition: selection.partition?.partition };
  const forecast = format === 'json' ? undefined : await forecastOf(context, { scope, opened: session });
  session.read((view) => {
    // Undefined selects all topics except Kafka's internal ones.
    const hasTopic = selection?.matches ?? (all ? () => true : undefined);
    const showAll = all || selection || format === 'json';
    // JSON output is never translated.
    const translate = format === 'json' ? english : canvas.translate;
    const topics: TopicCounts[] = [];
    const whole = clusterOverview(view, {
      noteTopic: (each) => topics.push(each),
      partition: selection?.partition?.partition,
      ...(hasTopic && { hasTopic }),
      ...(!showAll && { maxPartitions: maxListed }),
      onlyProblems: problems === true,
      byName: format === 'json',
      events: recentEventCount,
      translate,
    });
    const overview = selection && options.argument ? narrowed(view, whole, selection, translate) : whole;
    const notEnforced = [...findNotEnforced(view)];
    const offsets = offsetProblems(view).filter((each) => !selection || selects(selection, each));
    const effects = clusterEffects(view);
    const risks = notableRisks(view, selection?.matches ?? (() => true));
    if (!forecast)
      // An iterator makes printEnvelope print the partitions one by one. There may be a hundred thousand.
      printEnvelope(context.print, 'status', {
        ...overview,
        partitions: withEffects(view, overview.partitions),
        ...(notEnforced.length > 0 && { notEnforced }),
        ...(offsets.length > 0 && { offsetProblems: inEnglish(offsets) }),
        ...(effects.length > 0 && { effects: inEnglish(effects) }),
        ...(risks.length > 0 && { risks: inEnglish(risks) }),
        file: context.path,
      });
    else {
      const description = descriptionOf(view, forecast, scope);
      const facts = {
        onlyProblems: problems === true,
        server: () => suggestedServer(view),
        offsetProblems: offsets,
        effects,
        risks,
        description,
        topics,
        notEnforced: notEnforced.length > 0 ? notEnforcedLines(notEnforced, canvas) : [],
      };
      const events = toldEvents(view, recentEventCount, (last) =>
        selection && options.argument
          ? [...selectedEvents(view, { selection, last }, translate)]
          : lastEvents(view, last, translate),
      ).map((each) => withTimerPlan(view, each, canvas.translate));
      const draw = (each: StatusLayout) => statusLines({ ...overview, events }, facts, each, canvas);
      const hint = clusterLines(context, canvas);
      const rows = all || options.topic ? Number.POSITIVE_INFINITY : freeRows(context);
      const linesFit = (lines: readonly string[]) => fitsScreen(context, [...lines, ...hint]);
      const fits = (each: StatusLayout) => linesFit(draw(each));
      const { length: listedCount } = overview.partitions;
      // The user who names one topic, or gives --problems, has asked for partitions.
      const wantsList = problems || (selection !== undefined && topics.length === 1) || listedCount <= 1;
      const screen = (): readonly string[] => {
        if (!Number.isFinite(rows))
          return draw({
            omitted: new Set(all ? (['footer', 'wayToMore'] as const) : inFooter),
            partitions: listedCount,
          });
        const whole =
          wantsList || listedCount === overview.partitionCount ? layoutWithAll(listedCount, rows, fits) : undefined;
        if (whole) return draw(whole);
        return wantsList
          ? draw(layoutOfList(listedCount, rows, fits))
          : largeStatusLines(overview, facts, canvas, linesFit);
      };
      const lines = screen();
      // The first line scrolls away in a window that is too low for the rest, or beside a lab's guide.
      const repeats = heightOf([...lines, ...hint], canvas.columns) >= windowRows(context);
      const answer = repeats ? ['', ...answerBlocks(description, overview, canvas)[0]!] : [];
      for (const line of [...lines, ...answer]) context.out(line);
      hint.forEach(context.err);
    }
  });
}

/** A topic that is being deleted has no description, so its partitions get the effect null. */
function* withEffects(view: StoredCluster, partitions: readonly PartitionOverview[]): Iterable<object> {
  const effects = effectsByName(describePartitions(view));
  for (const partition of partitions) yield { ...partition, effect: effects.get(partitionText(partition)) ?? null };
}

/** The argument also selects the groups, the reassignments and the events. --topic leaves them as they are. */
function narrowed(
  view: StoredCluster,
  overview: ClusterOverview,
  selection: Selection,
  translate: Translator,
): ClusterOverview {
  const { reassignments = [], ...rest } = overview;
  const ownReassignments = reassignments.filter((each) => selects(selection, each));
  return {
    ...rest,
    ...(ownReassignments.length > 0 && { reassignments: ownReassignments }),
    groups: overview.groups.filter(({ offsets }) => offsets.some((each) => selects(selection, each))),
    events: [...selectedEvents(view, { selection, last: recentEventCount }, translate)],
  };
}

const waysBack: ByActivity<Message> = {
  lab: ['Back to your own cluster: {0}', fixedCommand`kafka-lab lab quit`],
  debriefing: ['Back to your own cluster: {0}', fixedCommand`kafka-lab drill quit`],
};

/** A hint for a terminal. It names the cluster if the folder may have several, and the way back to the user's own. */
function clusterLines({ home, streams }: CliContext, { translate }: Canvas): readonly string[] {
  if (!streams.isTerminal(1) || startedLabIds(home).length === 0) return [];
  const activity = activityIn(home);
  const name = translate(['This is {0}.', activity.clusterName()]);
  const wayBack = pathExists(clusterFileIn(home)) && waysBack[activity.activityKind];
  return [wayBack ? `${name} ${translate(wayBack)}` : name];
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
  const list = firstNames(labels, maxLabels);
  return wrapWords(
    paint.warning(translate(['Stored, but not enforced here: {0}', list])),
    columns ?? Number.POSITIVE_INFINITY,
  );
}
