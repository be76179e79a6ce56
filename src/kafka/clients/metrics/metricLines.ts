import { compareTexts } from '../../../base/compareTexts';
import type { Profile } from '../../../base/profiles/profile';
import { type MetricNames, nodeMetrics } from './versions';

/** Metrics of one group with the same tags, by name. Numbers are printed with three decimals, texts unchanged. */
export interface MetricGroup {
  readonly group: string;
  /** Tags besides the client's id, such as "topic=t". */
  readonly tags?: string;
  readonly values: Readonly<Record<string, number | string>>;
}

/** These averages and maxima are NaN, because their events never happen in a short run. */
const unsampledMetrics = /^(?:reauthentication|partition-lost|heartbeat-response)/;

/**
 * The default values of a group's metrics: 0 or NaN. The simulation measures neither times nor network traffic. Callers
 * overwrite the values that they know.
 * @param names `names.all` has the metrics of every release, separated by white space
 * @param version the release whose additional metrics (`names.only`) are included
 */
export function initialMetrics(names: MetricNames, version?: Profile['toolVersion']): Readonly<Record<string, number>> {
  const releaseNames = version === undefined ? '' : (names.only?.[version] ?? '');
  const allNames = `${names.all} ${releaseNames}`.split(/\s+/).filter((name) => name !== '');
  return Object.fromEntries(allNames.map((name) => [name, unsampledMetrics.test(name) ? Number.NaN : 0]));
}

/**
 * A client's metrics for its connections to these nodes. The result also includes node -1, the first address of the
 * bootstrap list. That node's request latencies are NaN.
 */
export function nodeMetricGroups(group: string, nodeIds: readonly number[]): readonly MetricGroup[] {
  const latency = { 'request-latency-avg': Number.NaN, 'request-latency-max': Number.NaN };
  return [-1, ...nodeIds].map((id) => ({
    group,
    tags: `node-id=node-${id}`,
    values: { ...initialMetrics(nodeMetrics), ...(id < 0 && latency) },
  }));
}

/**
 * ToolsUtils.printMetrics: all metrics of a client, sorted by name.
 * @param startMs creation of the client (cluster time, ms)
 */
export function metricLines(
  client: { readonly id: string; readonly startMs: number; readonly profile: Profile },
  groups: readonly MetricGroup[],
): readonly string[] {
  const { id, startMs, profile } = client;
  const appInfo = { 'commit-id': profile.commit, 'start-time-ms': String(startMs) };
  // The sum starts at 4, for the three metrics of app-info and for the metric `count` itself.
  const count = groups.reduce((sum, { values }) => sum + Object.keys(values).length, 4);
  const all = [
    ...groups,
    { group: 'app-info', values: { ...appInfo, version: profile.kafkaVersion } },
    { group: 'kafka-metrics-count', values: { count } },
  ].flatMap(({ group, tags, values }: MetricGroup) =>
    Object.entries(values).map(([name, value]) => {
      const tagSuffix = tags === undefined ? '' : `, ${tags}`;
      const text = typeof value === 'string' || Number.isNaN(value) ? String(value) : value.toFixed(3);
      return [`${group}:${name}:{client-id=${id}${tagSuffix}}`, text] as const;
    }),
  );
  const width = Math.max(...all.map(([name]) => name.length));
  const sorted = all.sort(([a], [b]) => compareTexts(a, b));
  return [
    '',
    `${'Metric Name'.padEnd(width)}   Value`,
    ...sorted.map(([name, text]) => `${name.padEnd(width)} : ${text}`),
  ];
}
