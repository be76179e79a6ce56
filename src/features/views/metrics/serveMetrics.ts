import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createHttpServer } from '../../../host/node/sockets';
import { Measurements } from '../../../sim/metrics/measurements';
import { nodeBeans } from '../../../sim/metrics/nodeBeans';
import { PrometheusText } from '../../../sim/metrics/prometheus';
import { findPartition } from '../../../sim/model/findPartition';
import type { StoredCluster } from '../../../sim/model/storedCluster';
import type { ClusterSession } from '../../../storage/sessions/clusterSession';
import { knownLog } from '../../common/command/cluster/knownLog';
import { CliRefusal } from '../../common/command/context';
import { shownGroups } from '../../common/findings/groups';

/** In bigger clusters the JMX beans of single partitions are left out: Prometheus would get millions of lines. */
const maxPartitions = 10_000;

/** The Host headers that a local server accepts. This stops web pages from reading the metrics by DNS rebinding. */
const loopbackHost = /^(?:127\.[\d.]+|localhost|\[::1\])(?::\d+)?$/;

/** Offers the metrics of all nodes at one address, `/metrics`. */
export class MetricsServer {
  private readonly server: Server;
  private listensOnLoopback = true;

  constructor(private readonly session: Pick<ClusterSession, 'read'>) {
    this.server = createHttpServer((request, response) => this.answer(request, response));
  }

  /** Opens the port and returns the address of the metrics. @throws CliRefusal if the port can't be opened */
  async start(port: number, listenAddress: string): Promise<string> {
    await new Promise<void>((resolve, reject) => {
      this.server.once('error', (error: NodeJS.ErrnoException) =>
        reject(
          new CliRefusal([
            "Port {0} for metrics can't be opened: {1}. Choose another one",
            port,
            error.code ?? error.message,
          ]),
        ),
      );
      this.server.listen(port, listenAddress, resolve);
    });
    const { address, port: boundPort } = this.server.address() as AddressInfo;
    const host = address.includes(':') ? `[${address}]` : address;
    this.listensOnLoopback = loopbackHost.test(host);
    return `http://${host}:${boundPort}/metrics`;
  }

  stop(): void {
    this.server.close();
    this.server.closeAllConnections();
  }

  private answer({ method, url, headers }: IncomingMessage, response: ServerResponse): void {
    const end = (status: number, text: string) =>
      response.writeHead(status, { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' }).end(text);
    if (this.listensOnLoopback && !loopbackHost.test(headers.host ?? ''))
      return void end(403, 'This server answers only for localhost.\n');
    if (method !== 'GET' || url?.split('?')[0] !== '/metrics') return void end(404, 'The metrics are at /metrics.\n');
    try {
      end(200, this.session.read(metricsText));
    } catch (error) {
      end(500, `${error instanceof Error ? error.message : String(error)}\n`);
    }
  }
}

/** The metrics of all nodes whose process runs, and the lag of groups with the names that kafka_exporter uses. */
function metricsText(view: StoredCluster): string {
  const measurements = new Measurements(view);
  const text = new PrometheusText();
  const { partitions: partitionCount } = measurements.partitions; // The total of the whole cluster.
  const listsPartitions = partitionCount <= maxPartitions;
  for (const node of view.nodes()) {
    const labels = { instance: `${node.host}:${node.port}` };
    const isUp = node.process === 'running';
    text.add('up', 'gauge', isUp ? 1 : 0, labels, "1 if the node's process runs");
    if (!isUp) continue;
    for (const bean of nodeBeans(measurements, node)) {
      // The JMX beans of single partitions come last, so the loop can end at the first one.
      if (!listsPartitions && bean.keys.some(([key]) => key === 'partition')) break;
      text.addBean(bean, labels);
    }
  }
  for (const { group: consumergroup, members, lag, hasUnknownLag, offsets } of shownGroups(view)) {
    text.add('kafka_consumergroup_members', 'gauge', members, { consumergroup });
    if (lag > 0 || !hasUnknownLag || offsets.length === 0)
      text.add('kafka_consumergroup_lag_sum', 'gauge', lag, { consumergroup });
    for (const each of offsets) {
      const labels = { consumergroup, topic: each.topic, partition: String(each.partition) };
      text.add('kafka_consumergroup_current_offset', 'gauge', each.offset, labels);
      if (knownLog(view, findPartition(view, each)!)) text.add('kafka_consumergroup_lag', 'gauge', each.lag, labels);
    }
  }
  return text.toString();
}
