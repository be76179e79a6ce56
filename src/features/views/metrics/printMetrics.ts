import { groupBy } from '../../../base/protocol/perTopic';
import { printEnvelope } from '../../../base/text/envelope';
import { fixedCommand, type Phrase } from '../../../base/text/phrase';
import { tableLines } from '../../../base/text/table';
import { metrics } from '../../../sim/metrics/table';
import { chosenNodes } from '../../../sim/operations/operation';
import { zooKeeperNotes } from '../../../sim/story/zooKeeperFailure';
import type { CliContext } from '../../common/command/context';
import { type Canvas, terminalCanvas } from '../../common/command/printing/canvas';
import type { FormatOption } from '../../common/command/printing/output';
import { type GroupOverview, shownGroups } from '../../common/findings/groups';
import { groupTable } from '../status/draw';
import { type MetricReading, type NodeReadings, nodeReadings } from './metricsReadings';

/** `kafka-lab metrics` */
export async function printMetrics(
  context: CliContext,
  ids: readonly number[],
  { format }: FormatOption,
): Promise<void> {
  const canvas = await terminalCanvas(context);
  context.open().read((view) => {
    const metricsOfNodes = nodeReadings(view, chosenNodes(view, ids));
    const groups = shownGroups(view);
    if (format === 'json') return printEnvelope(context.print, 'metrics', { nodes: nodesJson(metricsOfNodes), groups });
    const outage = zooKeeperNotes(view)[0] ?? ['Controller: none'];
    if (!view.controller.isAvailable(view)) context.out(canvas.paint.bad(canvas.translate(outage)));
    const maySayHealthy = view.controller.isAvailable(view);
    for (const line of metricsLines(metricsOfNodes, groups, canvas, maySayHealthy)) context.out(line);
  });
}

/** In JSON, the count of late transactions has the field `unlistedMetrics` while it is healthy on all nodes. */
function nodesJson(nodes: readonly NodeReadings[]): readonly object[] {
  const isLate = ({ shortName }: MetricReading) => shortName === 'PartitionsWithLateTransactionsCount';
  const areHealthy = nodes.every(({ metrics }) => metrics.filter(isLate).every(({ healthy }) => healthy));
  return nodes.map(({ metrics, ...node }) => ({
    ...node,
    metrics: metrics.filter((each) => !(areHealthy && isLate(each))),
    unlistedMetrics: metrics.filter((each) => areHealthy && isLate(each)),
  }));
}

/** The metrics as lines: the unhealthy metrics, then all metrics by node, then the consumer groups. */
function* metricsLines(
  nodes: readonly NodeReadings[],
  groups: readonly GroupOverview[],
  canvas: Canvas,
  maySayHealthy: boolean,
): Iterable<string> {
  const { paint, translate, columns: maxWidth } = canvas;
  const downNodes = nodes.filter(({ metrics }) => metrics.length === 0);
  for (const { id, process } of downNodes)
    yield paint.bad(translate(['Node {0} does not answer. State of its process: {1}', id, [process]]));
  if (downNodes.length > 0) yield '';
  const problems = problemRows(nodes, canvas);
  if (problems.length > 0) {
    const head: readonly Phrase[] = [['Not healthy'], ['Values'], ['What it counts']];
    yield* tableLines(paint, head.map(translate), () => problems, maxWidth);
    yield '';
  } else if (downNodes.length === 0) {
    if (maySayHealthy) yield paint.good(translate(['All metrics are healthy']));
    yield '';
  }
  for (const nodeGroup of nodesWithSameMetrics(nodes)) {
    yield* valueTable(nodeGroup, canvas);
    yield '';
  }
  if (groups.length > 0) {
    yield* groupTable(groups, canvas);
    yield '';
  }
  yield translate(['The JMX name of each metric: {0}', fixedCommand`kafka-lab metrics --format json`]);
}

/** A row for each metric that is not healthy on some node. The table `metrics` lists the most urgent metric first. */
function problemRows(nodes: readonly NodeReadings[], { paint, translate }: Canvas): readonly (readonly string[])[] {
  return metrics.flatMap(({ name, description }) => {
    const values = nodes.flatMap(({ id, metrics: readings }) =>
      readings
        .filter(({ shortName, healthy }) => shortName === name && !healthy)
        .map(({ value }) => translate(['{0} on node {1}', value, id])),
    );
    return values.length === 0 ? [] : [[paint.bad(name), values.join(', '), translate([description])]];
  });
}

/** Groups nodes that have the same metrics, such as all brokers or all KRaft controllers. */
function nodesWithSameMetrics(nodes: readonly NodeReadings[]): Iterable<readonly NodeReadings[]> {
  const withMetrics = nodes.filter(({ metrics }) => metrics.length > 0);
  return groupBy(withMetrics, ({ metrics }) => metrics.map(({ name }) => name).join()).values();
}

function valueTable(nodes: readonly NodeReadings[], { paint, translate, columns: maxWidth }: Canvas): Iterable<string> {
  const text = ({ value, healthy }: MetricReading) => (healthy ? String(value) : paint.bad(String(value)));
  const rows = nodes[0]!.metrics.map(({ shortName }, at) => [
    shortName,
    ...nodes.map(({ metrics }) => text(metrics[at]!)),
  ]);
  const title = nodes[0]!.role === 'controller' ? 'Controller' : 'Broker';
  return tableLines(paint, [translate([title]), ...nodes.map(({ id }) => String(id))], () => rows, maxWidth);
}
