import type { ConfigResourceType } from '../../../base/protocol/fields';
import type { ConfigResource, DescribeConfigsResult } from '../../../base/protocol/messages/configs';
import type { Waiting } from '../../../base/waiting';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { throwIfFailed } from '../callFailures';

/**
 * Admin.describeConfigs. `visit` gets an iterator over the results, in the order of `resources`. So the results are
 * never all in memory. A broker's configurations come from that broker, so pass only one broker.
 * @throws CallFailed if no answer arrives; the error of a single resource is in its result
 */
export function* describeConfigs<T>(
  admin: AdminClient,
  resources: readonly ConfigResource[],
  visit: (described: Iterable<DescribeConfigsResult>) => T,
  options: CallOptions = {},
): Waiting<T> {
  const request = {
    resources: resources.map((resource) => ({ ...resource, configurationKeys: null })), // null means all keys
    includeSynonyms: true,
  };
  const callOptions = { ...options, ...targetNodeOptions(resources[0]) };
  return yield* admin.call('describeConfigs', 'DescribeConfigs', request, callOptions, ({ results }) => visit(results));
}

/**
 * Admin.incrementalAlterConfigs of one resource.
 * @param changes new values; null removes one
 * @throws CallFailed
 */
export function* incrementalAlterConfigs(
  admin: AdminClient,
  resource: ConfigResource,
  changes: Iterable<readonly [name: string, value: string | null]>,
  options: CallOptions = {},
): Waiting<void> {
  const configs = Array.from(changes, ([name, value]) => ({
    name,
    configOperation: value === null ? ('delete' as const) : ('set' as const),
    value,
  }));
  const request = { resources: [{ ...resource, configs }], validateOnly: false };
  const callOptions = { ...options, ...targetNodeOptions(resource) };
  const { responses } = yield* admin.call('incrementalAlterConfigs', 'IncrementalAlterConfigs', request, callOptions);
  throwIfFailed(responses[0]);
}

/**
 * Admin.alterConfigs of one resource. Up to 3.9, kafka-configs uses it for brokers. It removes the resource's
 * configurations that are not in `configs`.
 * @throws CallFailed
 */
export function* alterConfigs(
  admin: AdminClient,
  resource: ConfigResource,
  configs: ReadonlyMap<string, string>,
  options: CallOptions = {},
): Waiting<void> {
  const entries = Array.from(configs, ([name, value]) => ({ name, value }));
  const request = { resources: [{ ...resource, configs: entries }], validateOnly: false };
  const { responses } = yield* admin.call('alterConfigs', 'AlterConfigs', request, {
    ...options,
    ...targetNodeOptions(resource),
  });
  throwIfFailed(responses[0]);
}

/**
 * Admin.listConfigResources: the names of all topics, or of all live brokers. For other types, such as groups, it lists
 * only the resources that have their own configurations.
 * @throws CallFailed
 */
export function* listConfigResources(admin: AdminClient, resourceType: ConfigResourceType): Waiting<readonly string[]> {
  const listed = yield* admin.call('listConfigResources', 'ListConfigResources', { resourceTypes: [resourceType] });
  throwIfFailed({ errorCode: listed.errorCode, errorMessage: null });
  return listed.configResources.map(({ resourceName }) => resourceName);
}

/**
 * Call options that send a request about a broker or its loggers to that broker. They are empty for other resources,
 * and for the name '', which means the cluster-wide default.
 */
function targetNodeOptions(resource: ConfigResource | undefined): CallOptions {
  if (resource === undefined || resource.resourceName === '') return {};
  const { resourceType, resourceName } = resource;
  return resourceType === 'broker' || resourceType === 'broker-logger' ? { nodeId: Number(resourceName) } : {};
}
