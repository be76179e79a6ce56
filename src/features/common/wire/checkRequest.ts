import { type Failure, failure } from '../../../base/protocol/errors';
import { groupBy } from '../../../base/protocol/perTopic';
import type { Field } from '../../../base/protocol/schema';
import { controllerProfile } from '../../../sim/model/controllerProfile';
import type { Message } from './messages';
import { matchingLists, refusedParts } from './refusals';
import { requestChecks } from './requestChecks';
import type { CheckContext } from './requestConditions';
import type { MessageData } from './versionConversion';

/** A request in which at least one element, such as a topic or a partition, was refused. */
export interface PartlyRefused {
  /**
   * The request without the refused elements. A handler still has to answer it. Undefined if everything was refused.
   */
  readonly rest: MessageData | undefined;
  /** Takes the response for `rest` and adds the errors of the refused elements. */
  readonly addRefusals: (response: MessageData) => MessageData;
}

type RequestContext = Pick<CheckContext, 'view' | 'nodeId' | 'listener' | 'version' | 'request'>;

const checksByRequest = groupBy(requestChecks, ({ request }): string => request);

export function hasChecks(name: string): boolean {
  return checksByRequest.has(name);
}

/** Checks a request with the table in requestChecks. Undefined if nothing is refused. */
export function checkRequest(message: Message, context: RequestContext): PartlyRefused | undefined {
  const checks = checksByRequest.get(message.name);
  if (!checks) return undefined;
  const { request } = context;
  const failures = new Map<MessageData, Failure>();
  // Brokers forward most requests with the prefixes below to the controller, so the controller's rules apply. They can
  // differ from the brokers' rules during a migration to KRaft.
  const isForwarded = /^(Create|Delete|Elect|Alter|Incremental)/.test(message.name);
  const { requestRules } = isForwarded ? controllerProfile(context.view) : context.view.profile;
  for (const { field, refuses, releases, error, message: template } of checks) {
    // `releases` lists the rule sets that have this check: 'zk-2', 'zk-3' (2.x and 3.x with ZooKeeper) or 'kraft'.
    if (!releases.includes(requestRules)) continue;
    const path = field.split('.');
    for (const current of elementContexts(path, { ...context, element: request, siblings: [], parent: request })) {
      if (failures.has(current.element)) continue;
      for (const value of valuesOf(path, current)) {
        // `refuses` returns false for a valid value. Otherwise it returns true, a text for {value} in the message, or
        // an object with more fields for the response.
        const outcome = refuses(value, current);
        if (outcome === false) continue;
        const valueText = typeof outcome === 'string' ? outcome : String(value);
        const text = template?.replace('{node}', String(context.nodeId)).replace('{value}', () => valueText);
        failures.set(current.element, { ...failure(error, text), ...(typeof outcome === 'object' && outcome) });
        break;
      }
    }
  }
  if (failures.size === 0) return undefined;
  const refused = refusedParts(message, context.version, request, (element) => failures.get(element)) ?? {};
  const rest = failures.has(request) ? undefined : withoutRefused(message.request, request, failures);
  return {
    rest,
    addRefusals: (response) => mergeRefused(message.response, message.request, request, response, refused),
  };
}

/** The elements that a check applies to. For the path "topics[].name" that is each topic. Without [], the request. */
function* elementContexts(path: readonly string[], current: CheckContext, depth = 0): Iterable<CheckContext> {
  const step = path[depth]!;
  if (!step.endsWith('[]')) {
    yield current;
    return;
  }
  const siblings = (current.element[step.slice(0, -2)] ?? []) as readonly MessageData[];
  for (const element of siblings)
    yield* elementContexts(path, { ...current, element, siblings, parent: current.element }, depth + 1);
}

/**
 * The values of the checked field. If the element has no such field, the request's field is used. A path that ends with
 * "configs.name" gives one value for each item of `configs`.
 */
function valuesOf(path: readonly string[], { element, request }: CheckContext): readonly unknown[] {
  const [name, ...inner] = path.filter((step) => !step.endsWith('[]')) as [string, ...string[]];
  const value = name in element ? element[name] : request[name];
  const [field] = inner;
  return field === undefined ? [value] : (value as readonly MessageData[]).map((each) => each[field]);
}

/** Removes the refused elements from the request, and topics whose partitions were all refused. */
function withoutRefused(
  fields: readonly Field[],
  element: MessageData,
  failures: ReadonlyMap<MessageData, Failure>,
): MessageData | undefined {
  const list = fields.find(({ isArray }) => isArray);
  const elements = list && (element[list.name] as readonly MessageData[] | null);
  if (!elements || elements.length === 0) return element;
  const remaining = elements.flatMap((each) => {
    if (failures.has(each)) return [];
    return typeof each === 'object' ? (withoutRefused(list.fields, each, failures) ?? []) : [each];
  });
  return remaining.length > 0 ? { ...element, [list.name]: remaining } : undefined;
}

/**
 * Merges the refused elements into the response, in the order of the request.
 * @param responseFields the fields of the response's schema at this level
 * @param requestFields the fields of the request's schema at this level
 * @param answered the handler's response for the accepted elements
 * @param refused the response for the refused elements
 */
function mergeRefused(
  responseFields: readonly Field[],
  requestFields: readonly Field[],
  requestPart: MessageData,
  answered: MessageData,
  refused: MessageData,
): MessageData {
  const lists = matchingLists(responseFields, requestFields);
  if (!lists || refused[lists.responseList.name] === undefined) return { ...answered, ...refused };
  const { responseList, requestList } = lists;
  const parts = [...((answered[responseList.name] ?? []) as Iterable<MessageData>)];
  const answeredCount = parts.length;
  for (const part of refused[responseList.name] as readonly MessageData[]) {
    const index = parts.findIndex((each) => isSame(each, part));
    // If a request repeats a topic, Kafka's response has it once. A repeated resource or partition appears twice. Only
    // topics have the field `name`.
    if (index < 0 || (index >= answeredCount && part.name === undefined)) parts.push(part);
    else if (index < answeredCount)
      parts[index] = mergeRefused(responseList.fields, requestList.fields, part, parts[index]!, part);
  }
  const order = requestPart[requestList.name];
  const indexOf = (part: MessageData) =>
    Array.isArray(order) ? order.findIndex((each: MessageData) => isSame(each, part)) : 0;
  const indexes = new Map(parts.map((part) => [part, indexOf(part)]));
  return { ...refused, ...answered, [responseList.name]: parts.sort((a, b) => indexes.get(a)! - indexes.get(b)!) };
}

const identityFields = [
  'name',
  'topic',
  'topicId',
  'resourceType',
  'resourceName',
  'partitionIndex',
  'index',
  'partition',
];

/** Whether two elements are about the same topic, partition or resource. Only fields that both have are compared. */
function isSame(a: MessageData, b: MessageData): boolean {
  return identityFields.every((name) => a[name] === undefined || b[name] === undefined || a[name] === b[name]);
}
