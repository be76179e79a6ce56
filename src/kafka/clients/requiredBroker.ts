import type { MetadataResponse, MetadataResponseBroker } from '../../base/protocol/messages/metadata';
import type { NodeConnection } from '../../base/protocol/network';
import { err, ok, type Result } from '../../base/result';
import type { Waiting } from '../../base/waiting';
import { type ClientContext, isAnswering, reconnectPauseMs, warnUnreachable } from './bootstrap';
import type { RetryDeadline } from './retryDeadline';

// The connection for a call that only one broker can answer.

/**
 * Why a call to a specific broker was never sent: the client found no usable broker (`noNodeTimeout`), or the broker
 * does not answer (`noSendTimeout`). `ClientVersion` has functions with these names, which return the error message.
 */
export type NotSentReason = 'noNodeTimeout' | 'noSendTimeout';

/**
 * Chooses the timeout message. If a connection attempt gets no answer, Kafka keeps the call assigned to its broker
 * (`noSendTimeout`). If the connection is refused, Kafka removes the assignment and looks for a node again
 * (`noNodeTimeout`).
 */
export function whyNotSent({ environment }: ClientContext, brokers: readonly MetadataResponseBroker[]): NotSentReason {
  return brokers.some((broker) => environment.network.lookUp(broker).dropsPackets) ? 'noSendTimeout' : 'noNodeTimeout';
}

/**
 * Connects to one broker of the metadata, with retries until the client's timeout
 * (KafkaAdminClient.ConstantNodeIdProvider).
 * @param readBrokers reads the brokers from the metadata. It returns undefined if the connection closed
 * @param requestTimeoutMs how long a client waits for a broker that accepts the connection but does not answer
 * @param waitsForReturn whether to wait for a broker that is missing from the metadata
 * @returns the connection; a `NotSentReason` after the timeout; 'left' if the broker is not in the metadata and
 * `waitsForReturn` is false; undefined if the metadata could not be read
 */
export function* findBroker(
  client: ClientContext,
  nodeId: number,
  readBrokers: () => Waiting<readonly MetadataResponseBroker[] | undefined>,
  deadline: RetryDeadline,
  requestTimeoutMs: number,
  waitsForReturn: boolean,
): Waiting<NodeConnection | NotSentReason | 'left' | undefined> {
  for (let failures = 0; ; failures++) {
    const knownBrokers = yield* readBrokers();
    if (!knownBrokers) return undefined;
    const broker = knownBrokers.find((each) => each.nodeId === nodeId);
    if (!broker) {
      client.environment.noteSetback?.({ kind: 'broker', id: nodeId });
      if (!waitsForReturn) return 'left';
      // Waits until the cluster changes. It returns false if no time is left.
      if (!(yield* deadline.pauseUntilChange())) return 'noNodeTimeout';
      continue;
    }
    const connection = client.environment.network.connect(broker);
    if (!connection) warnUnreachable(client, nodeId, broker);
    else if (yield* isAnswering(client, connection)) return connection;
    client.environment.noteSetback?.({ kind: 'broker', id: nodeId });
    const pauseMs = connection ? requestTimeoutMs : reconnectPauseMs(failures);
    if (!(yield* deadline.waitForNextAttempt(pauseMs)))
      return connection ? 'noSendTimeout' : whyNotSent(client, [broker]);
  }
}

/**
 * Connects to whichever broker is the controller (KafkaAdminClient.ControllerNodeProvider). Unlike `findBroker`, it
 * prints no warning for a failed attempt, so it tries again only when the cluster changes.
 */
export function* findController(
  client: ClientContext,
  connectedNode: NodeConnection,
  firstMetadata: MetadataResponse | undefined,
  readMetadata: () => Waiting<MetadataResponse | undefined>,
  deadline: RetryDeadline,
): Waiting<Result<NodeConnection, NotSentReason> | undefined> {
  for (let metadata = firstMetadata ?? (yield* readMetadata()); metadata; metadata = yield* readMetadata()) {
    const { brokers, controllerId } = metadata;
    const controller = brokers.find(({ nodeId }) => nodeId === controllerId);
    // During a migration, the controller is no broker, and any broker passes the request on.
    if (!controller) return ok(connectedNode);
    const connection = client.environment.network.connect(controller);
    if (connection && (yield* isAnswering(client, connection))) return ok(connection);
    client.environment.noteSetback?.({ kind: 'controller', id: controllerId });
    const isOutdated = metadata === firstMetadata;
    if (!isOutdated && !(yield* deadline.pauseUntilChange()))
      return err(connection ? 'noSendTimeout' : 'noNodeTimeout');
  }
  return undefined;
}
