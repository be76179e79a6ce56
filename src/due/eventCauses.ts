import type { ClusterNode } from '../model/cluster';
import { brokerConfig } from '../model/effectiveConfig';
import type { ClusterView } from '../model/turn';

/** The `node` field of a cause, for this broker. */
export function causeBroker(id: number): { readonly node: { readonly role: 'broker'; readonly id: number } } {
  return { node: { role: 'broker', id } };
}

/** The configuration that sets an event's time, with its value on a broker. */
export function causeConfig(
  view: ClusterView,
  name: string,
  broker: ClusterNode | undefined,
): { readonly config: { readonly name: string; readonly value: string } } {
  return { config: { name, value: brokerConfig(view, broker, name) } };
}
