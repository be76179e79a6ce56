import { controllerProfile } from '../model/controllerProfile';
import { type Failure, failure } from '../protocol/errors';
import { answeringLists, refusedParts } from './refusals';
import { type RequestCheck, requestChecks } from './requestChecks';
import type { Place } from './requestConditions';
import type { Field, Message } from './schema';
import type { Shape } from './shapes';

/** A request in which at least one element was refused. */
export interface Checked {
  /** The part of the request that is still to be answered. Undefined if everything was refused. */
  readonly rest: Shape | undefined;
  /** Adds the refused elements to the response for the rest. */
  readonly whole: (response: Shape) => Shape;
}

type Asked = Pick<Place, 'view' | 'nodeId' | 'listener' | 'version' | 'wallMs' | 'request'>;

const checksOf = new Map<string, readonly RequestCheck[]>();
for (const check of requestChecks) checksOf.set(check.request, [...(checksOf.get(check.request) ?? []), check]);

/** Whether the table has checks for this request. */
export function hasChecks(name: string): boolean {
  return checksOf.has(name);
}

/** Checks a request with the table in requestChecks. Undefined if nothing is refused. */
export function checkRequest(message: Message, asked: Asked): Checked | undefined {
  const checks = checksOf.get(message.name);
  if (!checks) return undefined;
  const { request } = asked;
  const failures = new Map<Shape, Failure>();
  // Brokers pass these requests on to the controller.
  const isForwarded = /^(Create|Delete|Elect|Alter|Incremental)/.test(message.name);
  const { requestRules } = isForwarded ? controllerProfile(asked.view) : asked.view.profile;
  for (const { field, refuses, releases, error, message: words } of checks) {
    if (!releases.includes(requestRules)) continue;
    const path = field.split('.');
    for (const place of placesOf(path, { ...asked, element: request, siblings: [], parent: request })) {
      if (failures.has(place.element)) continue;
      for (const value of valuesOf(path, place)) {
        const outcome = refuses(value, place);
        if (outcome === false) continue;
        const named = typeof outcome === 'string' ? outcome : String(value);
        const text = words?.replace('{value}', named).replace('{node}', String(asked.nodeId));
        failures.set(place.element, { ...failure(error, text), ...(typeof outcome === 'object' && outcome) });
        break;
      }
    }
  }
  if (failures.size === 0) return undefined;
  const refused = refusedParts(message, asked.version, request, (element) => failures.get(element)) ?? {};
  const rest = failures.has(request) ? undefined : withoutRefused(message.request, request, failures);
  return { rest, whole: (response) => merged(message.response, message.request, request, response, refused) };
}

/** The elements that a check applies to: the elements of its lists with [], or the request itself. */
function* placesOf(path: readonly string[], place: Place, depth = 0): Iterable<Place> {
  const step = path[depth]!;
  if (!step.endsWith('[]')) {
    yield place;
    return;
  }
  const siblings = (place.element[step.slice(0, -2)] ?? []) as readonly Shape[];
  for (const element of siblings)
    yield* placesOf(path, { ...place, element, siblings, parent: place.element }, depth + 1);
}

/** The values of the checked field. If the element has no such field, the request's field counts. */
function valuesOf(path: readonly string[], { element, request }: Place): readonly unknown[] {
  const [name, ...inner] = path.filter((step) => !step.endsWith('[]')) as [string, ...string[]];
  const value = name in element ? element[name] : request[name];
  const [field] = inner;
  return field === undefined ? [value] : (value as readonly Shape[]).map((each) => each[field]);
}

/** Removes the refused elements from the request, and topics whose partitions were all refused. */
function withoutRefused(
  fields: readonly Field[],
  element: Shape,
  failures: ReadonlyMap<Shape, Failure>,
): Shape | undefined {
  const list = fields.find(({ isArray }) => isArray);
  const elements = list && (element[list.name] as readonly Shape[] | null);
  if (!elements || elements.length === 0) return element;
  const left = elements.flatMap((each) => {
    if (failures.has(each)) return [];
    return typeof each === 'object' ? (withoutRefused(list.fields, each, failures) ?? []) : [each];
  });
  return left.length > 0 ? { ...element, [list.name]: left } : undefined;
}

/** Merges the refused elements into the response, in the order of the request. */
function merged(
  response: readonly Field[],
  request: readonly Field[],
  asked: Shape,
  given: Shape,
  refused: Shape,
): Shape {
  const lists = answeringLists(response, request);
  if (!lists || refused[lists.answers.name] === undefined) return { ...given, ...refused };
  const { answers, things } = lists;
  const parts = [...((given[answers.name] ?? []) as Iterable<Shape>)];
  const givenCount = parts.length;
  for (const part of refused[answers.name] as readonly Shape[]) {
    const index = parts.findIndex((each) => isSame(each, part));
    // Kafka answers a repeated topic once, but a repeated resource or partition twice.
    if (index < 0 || (index >= givenCount && part.name === undefined)) parts.push(part);
    else if (index < givenCount) parts[index] = merged(answers.fields, things.fields, part, parts[index]!, part);
  }
  const order = asked[things.name];
  const placeOf = (part: Shape) => (Array.isArray(order) ? order.findIndex((each: Shape) => isSame(each, part)) : 0);
  const places = new Map(parts.map((part) => [part, placeOf(part)]));
  return { ...refused, ...given, [answers.name]: parts.sort((a, b) => places.get(a)! - places.get(b)!) };
}

/** Fields that identify an element. */
const names = ['name', 'topic', 'topicId', 'resourceType', 'resourceName', 'partitionIndex', 'index', 'partition'];

function isSame(a: Shape, b: Shape): boolean {
  return names.every((name) => a[name] === undefined || b[name] === undefined || a[name] === b[name]);
}
