import { throwableText } from '../../../base/jvm/exception';
import type { EndpointType } from '../../../base/protocol/fields';
import type { DescribeClusterBroker } from '../../../base/protocol/messages/metadata';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { describeCluster, unregisterBroker } from '../../clients/admin/cluster';
import type { AdminClient } from '../../clients/adminClient';
import { CallFailed } from '../../clients/callFailures';
import { nodeText } from '../../clients/nodeText';
import { clientVersions } from '../../clients/versions';
import { openAdminFor } from '../adminSession';
import { apiVersionsText } from '../apiVersionsText';
import { getOrExecutionException } from '../futureCalls';
import { columnWidth, formatRow, printLines } from '../output';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool, ToolCall, ToolOutput } from '../tool';
import { type ClusterOptions, parseClusterOptions } from './options';

/** kafka-cluster (kafka.tools.ClusterTool in 2.8, later org.apache.kafka.tools.ClusterTool). */
export const cluster: Tool<BasicContext> = (context) => {
  const parsed = parseClusterOptions(context.argv, context.profile, context.readFile);
  return runCommand(context, parsed, (options) => run(context, options));
};

function* run(context: BasicContext, options: ClusterOptions): Waiting<void> {
  const admin = openAdminFor(context, options);
  switch (options.command) {
    case 'cluster-id':
      context.out(`Cluster ID: ${(yield* getOrExecutionException(() => describeCluster(admin))).clusterId}`);
      return;
    case 'list-endpoints': {
      const { brokers } = yield* getOrExecutionException(() => describeCluster(admin, options.includeFencedBrokers));
      printLines(context, endpointTable(brokers, admin.usesControllers ? 'controller' : 'broker'));
      return;
    }
    case 'api-versions':
      return yield* printApiVersions(context, admin);
    case 'unregister-controller':
      throw new TranslatedCommandError(['kafka-cluster unregister-controller is not simulated']);
    case 'unregister':
      // Only 2.8 accepts this command without --id. Its Scala code converts the missing id to 0.
      yield* getOrExecutionException(() => unregister(context, admin, options.brokerId ?? 0));
  }
}

function* printApiVersions(context: ToolCall & ToolOutput, admin: AdminClient): Waiting<void> {
  const { id, toolVersion } = context.profile;
  const { brokers } = yield* getOrExecutionException(() => describeCluster(admin));
  const answerOf = function* (nodeId: number): Waiting<string> {
    try {
      return apiVersionsText(id, (yield* admin.call('describeFeatures', 'ApiVersions', {}, { nodeId })).apiKeys);
    } catch (error) {
      if (!(error instanceof CallFailed)) throw error;
      return `ERROR: ${throwableText(error.thrown)}`;
    }
  };
  for (const node of brokers.toSorted((one, other) => one.brokerId - other.brokerId)) {
    const nodeId = node.brokerId;
    context.out(`${nodeText({ ...node, nodeId }, clientVersions[toolVersion])} -> ${yield* answerOf(nodeId)}`);
  }
}

function* unregister(context: BasicContext, admin: AdminClient, brokerId: number): Waiting<void> {
  try {
    yield* unregisterBroker(admin, brokerId);
    context.out(`Broker ${brokerId} is no longer registered.`);
  } catch (error) {
    const isUnsupported =
      error instanceof CallFailed && error.thrown.exception.endsWith('.UnsupportedVersionException');
    if (!isUnsupported) throw error;
    context.out('The target cluster does not support the broker unregistration API.');
  }
}

/**
 * The table of list-endpoints (ClusterTool.listEndpoints). The columns for hosts and racks are as wide as their longest
 * value. If such a column has no value, it has a fixed width like the other columns. The numbers below are the widths
 * that the real tool uses.
 */
function endpointTable(nodes: readonly DescribeClusterBroker[], endpointType: EndpointType): readonly string[] {
  const hosts = nodes.map(({ host }) => host);
  const racks = nodes.flatMap(({ rack }) => rack ?? []);
  const hostWidth = hosts.length === 0 ? 100 : columnWidth(hosts, /* minWidth */ 0);
  const rackWidth = racks.length === 0 ? 10 : columnWidth(racks, /* minWidth */ 0);
  const line = (id: string, host: string, port: string, rack: string, state: string, type: string) =>
    endpointType === 'controller'
      ? formatRow([10, hostWidth, 10, rackWidth, 15], [id, host, port, rack, type])
      : formatRow([10, hostWidth, 10, rackWidth, 10, 15], [id, host, port, rack, state, type]);
  return [
    line('ID', 'HOST', 'PORT', 'RACK', 'STATE', 'ENDPOINT_TYPE'),
    ...nodes.map(({ brokerId, host, port, rack = null, isFenced }) =>
      line(String(brokerId), host, String(port), String(rack), isFenced ? 'fenced' : 'unfenced', endpointType),
    ),
  ];
}
