import type { MetadataResponseBroker } from '../protocol/messages/metadata';
import type { NodeConnection } from '../protocol/network';
import { answers, type ClientIdentity, reconnectPauseMs, warnUnreachable } from './bootstrap';
import type { Patience } from './patience';

/** Why a call to a certain broker was never sent: the client found no such broker, or the broker does not answer. */
export type NotSent = 'noNodeTimeout' | 'noSendTimeout';

/** A call stays assigned to a broker while the connection gets no answer, and loses it after a refusal. */
export function whyNotSent({ environment }: ClientIdentity, brokers: readonly MetadataResponseBroker[]): NotSent {
  return brokers.some((broker) => environment.network.lookUp(broker).isSilent) ? 'noSendTimeout' : 'noNodeTimeout';
}

/**
 * Connects to one broker of the metadata, with retries until the client's timeout
 * (KafkaAdminClient.ConstantNodeIdProvider).
 * @param brokers reads the metadata; undefined if the connection closed
 * @param requestTimeoutMs how long a client waits for a broker that accepts the connection but does not answer
 * @returns the connection, the error, `left` if the broker is not in the metadata, or undefined if the metadata could
 * not be read
 */
export function findBroker(
  client: ClientIdentity,
  nodeId: number,
  brokers: () => readonly MetadataResponseBroker[] | undefined,
  patience: Patience,
  requestTimeoutMs: number,
  waitsForLeft: boolean,
): NodeConnection | NotSent | 'left' | undefined {
  for (let failures = 0; ; failures++) {
    const known = brokers();
    if (!known) return undefined;
    const broker = known.find((each) => each.nodeId === nodeId);
    if (!broker) {
      if (!waitsForLeft) return 'left';
      if (!patience.pauseUntilChange()) return 'noNodeTimeout';
      continue;
    }
    const connection = client.environment.network.connect(broker);
    if (!connection) warnUnreachable(client, nodeId, broker);
    else if (answers(client, connection)) return connection;
    const pauseMs = connection ? requestTimeoutMs : reconnectPauseMs(failures);
    if (!patience.pause(pauseMs)) return connection ? 'noSendTimeout' : whyNotSent(client, [broker]);
  }
}
