import { toBytes, toText } from '../../base/bytes';
import type { ApiName, Request } from '../../base/protocol/messages';
import { storedRequestBody } from '../../base/secrets/storedSettings';
import type { ClusterNode } from '../model/cluster';
import type { ForwardedRequest } from '../model/forwardedRequest';
import { isHeartbeating } from '../model/liveness';
import type { ClusterView, Turn } from '../model/turn';

// A due event calls the handler of a stored request when a controller returns in time. This is the only reason why
// sim/timers imports from sim/broker.

/** How long a KRaft broker retries a request for the controller, ms. No setting changes it (BrokerServer). */
const retryTimeoutMs = 60_000;

export interface UnansweredRequest<A extends ApiName> {
  readonly apiKey: A;
  readonly apiVersion: number;
  readonly request: Request<A>;
}

/**
 * Keeps a request in the broker's queue until a controller is available (NodeToControllerRequestThread). So a change
 * can still happen after its client has timed out.
 */
export function keepForController<A extends ApiName>(
  turn: Turn,
  broker: ClusterNode,
  unanswered: UnansweredRequest<A> & { readonly receivedMs: number },
): void {
  const untilMs = unanswered.receivedMs + retryTimeoutMs;
  if (turn.controller.brokersWaitForController && untilMs > turn.nowMs) keep(turn, broker, unanswered, untilMs);
}

/** Keeps a request for which a thread of the broker waits for ZooKeeper. Only the end of the session ends that wait. */
export function keepForZooKeeper<A extends ApiName>(
  turn: Turn,
  broker: ClusterNode,
  unanswered: UnansweredRequest<A>,
): void {
  if (turn.node(broker.id)?.registered) keep(turn, broker, unanswered, Number.MAX_SAFE_INTEGER);
}

function keep<A extends ApiName>(
  turn: Turn,
  { id: brokerId, brokerEpoch }: ClusterNode,
  { apiKey, apiVersion, request }: UnansweredRequest<A>,
  untilMs: number,
): void {
  const body = storedRequestBody(encodeRequest(request));
  const id = turn.nextOffset();
  turn.emit({
    type: 'ForwardedRequestRecord',
    id,
    request: { id, brokerId, brokerEpoch, untilMs, apiKey, apiVersion, body },
  });
}

/** Whether the broker's queue has exactly this request. */
export function isKeptForController(view: ClusterView, broker: ClusterNode, request: Request<ApiName>): boolean {
  const body = storedRequestBody(encodeRequest(request));
  return view
    .forwardedRequests()
    .some((each) => each.brokerId === broker.id && each.brokerEpoch === broker.brokerEpoch && each.body === body);
}

/** The oldest queued request that its broker can send to a controller now. */
export function nextForwardedRequest(view: ClusterView): ForwardedRequest | undefined {
  const requests = view.forwardedRequests();
  if (requests.length === 0 || !view.controller.isAvailable(view)) return undefined;
  return requests.find(({ brokerId, brokerEpoch }) => {
    const broker = view.node(brokerId);
    const isSameProcess = broker?.incarnationRegistered && broker.brokerEpoch === brokerEpoch;
    if (!isSameProcess || !isHeartbeating(broker)) return false;
    return view.controller.brokersWaitForController ? broker.controllerCutSinceMs === undefined : broker.registered;
  });
}

/** JSON has no bytes, big integers, NaN or Infinity. Each becomes an object with one key that starts with $. */
function encodeRequest(request: unknown): string {
  return JSON.stringify(request, function (this: Record<string, unknown>, key: string, value: unknown) {
    const original = this[key]; // `value` of a Buffer is the result of its toJSON.
    if (original instanceof Uint8Array) return { $bytes: toText(original, 'base64') };
    if (typeof value === 'bigint') return { $bigint: String(value) };
    return typeof value === 'number' && !Number.isFinite(value) ? { $number: String(value) } : value;
  });
}

/** The request as its client sent it, without passwords. */
export function decodeRequest({ body }: ForwardedRequest): Request<ApiName> {
  return JSON.parse(body, (_, value: { $bytes?: string; $bigint?: string; $number?: string } | null) => {
    if (value?.$bytes !== undefined) return toBytes(value.$bytes, 'base64');
    if (value?.$bigint !== undefined) return BigInt(value.$bigint);
    return value?.$number === undefined ? value : Number(value.$number);
  }) as Request<ApiName>;
}
