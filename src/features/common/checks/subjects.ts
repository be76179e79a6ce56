import { parsePartitionName } from '../../../base/protocol/topicPartition';
import { err, ok, type Result } from '../../../base/result';
import type { Message } from '../../../base/text/phrase';
import { isNodeId } from '../../../sim/model/nodeIds';
import type { Aspect, SubjectKind } from './aspect';
import { clusterChecks } from './clusterAspects';
import { type EventFilter, type EventName, eventAspect, eventMatchers } from './eventAspects';
import { groupChecks } from './groupAspects';
import { brokerChecks, brokersChecks, controllerChecks, nodeChecks, zooKeeperChecks } from './nodeAspects';
import { partitionChecks } from './partitionAspects';
import { partitionCounts } from './partitionCounts';
import type { Pattern } from './pattern';
import { type RecordScope, recordChecks } from './recordAspects';
import { topicChecks } from './topicAspects';
import { znodeChecks } from './znodeAspects';

/** One value that a check reads: an aspect, such as the leader, of a subject, such as a partition. */
export interface CheckTarget {
  readonly aspect: Aspect<unknown>;
  readonly subject: unknown;
  /** The word after the aspect's name, such as the name of a configuration; '' if there is none. */
  readonly argument: string;
}

/** The same aspect of each partition of a topic: "orders-*". */
export interface EachPartition {
  readonly topic: string;
  readonly targetFor: (partition: number) => CheckTarget;
}

/** The parsed beginning of a check. `rest` has the remaining words: the expected value, such as "at least 2". */
export interface ParsedSubject {
  readonly aspect: Aspect<unknown>;
  readonly targets: readonly CheckTarget[] | EachPartition;
  readonly rest: readonly string[];
  /** Set if the words contain the expected value too: "broker 2 stopped". */
  readonly pattern: Pattern | undefined;
}

type ParseResult = Result<ParsedSubject, Message>;

/** The valid beginnings of a check, as the error message lists them. */
const subjectForms =
  'TOPIC-N, topic NAME, broker N, brokers, node N, controller, group NAME, records TOPIC, znode PATH, happened, ' +
  'cluster, zookeeper, no record';

/** What an operator says, and the check that it stands for. */
const shortForms: ReadonlyMap<string, string> = new Map([
  ['no under-replicated partitions', 'cluster under-replicated none'],
  ['no offline partitions', 'cluster offline none'],
  ['leaders preferred', 'cluster not-preferred none'],
]);

/** The words that checks are made of, apart from names and values. */
export function checkWords(): ReadonlySet<string> {
  const kinds = [partitionChecks, topicChecks, brokerChecks, brokersChecks, controllerChecks, groupChecks];
  const tables = [...kinds, recordChecks, znodeChecks, clusterChecks].flatMap((kind) => [kind.aspects, kind.states]);
  return new Set([subjectParsers, ...tables].flatMap((table) => Object.keys(table)));
}

/** A parser for each first word of a check. It gets the remaining words. */
const subjectParsers: Readonly<Record<string, (words: readonly string[]) => ParseResult>> = {
  topic: (words) =>
    words[0] === '*' && Object.hasOwn(partitionCounts, words[1] ?? '')
      ? parseAspect(clusterChecks, /* subject */ undefined, words.slice(1))
      : parseNamedSubject(words, ['a topic'], topicChecks, (name) => name),
  broker: (words) => parseNamedSubject(words, ['the id of a broker'], brokerChecks, wholeNumber),
  node: (words) => parseNamedSubject(words, ['the id of a node'], nodeChecks, wholeNumber),
  brokers: (words) => parseAspect(brokersChecks, /* subject */ undefined, words),
  controller: parseController,
  group: (words) => parseNamedSubject(words, ['a group'], groupChecks, (name) => name),
  records: (words) => parseNamedSubject(words, ['a topic or a partition'], recordChecks, parseRecordScope),
  znode: (words) =>
    parseNamedSubject(words, ['the path of a znode'], znodeChecks, (path) => (path.startsWith('/') ? path : undefined)),
  cluster: (words) => parseAspect(clusterChecks, /* subject */ undefined, words),
  zookeeper: (words) => parseAspect(zooKeeperChecks, /* subject */ undefined, words),
  happened: parseEvent,
  no: parseNoRecord,
};

/** Parses the subject and the aspect of a check or a query. */
export function parseSubject(words: readonly string[]): ParseResult {
  const [first = '', ...rest] = shortForms.get(words.join(' '))?.split(' ') ?? words;
  const partition = /^(.+)-(\d{1,9}|\*)$/.exec(first);
  if (partition) return parsePartitions(partition[1]!, partition[2]!, rest);
  const parse = Object.hasOwn(subjectParsers, first) ? subjectParsers[first] : undefined;
  return parse?.(rest) ?? err(['"{0}": a check must begin with one of these: {1}', words.join(' '), subjectForms]);
}

/**
 * Parses a subject's name and the aspect after it.
 * @param expected what the name must be, for the error message. A Message is an array: a template and its values
 * @param subjectOf returns undefined if the name is invalid
 */
function parseNamedSubject<S>(
  [name, ...rest]: readonly string[],
  expected: Message,
  kind: SubjectKind<S>,
  subjectOf: (name: string) => S | undefined,
): ParseResult {
  const subject = name === undefined ? undefined : subjectOf(name);
  return subject === undefined
    ? err(['{0} is not {1}', name ?? ['nothing'], expected])
    : parseAspect(kind, subject, rest);
}

/** Parses the aspect at the beginning of the words. A name with a hyphen may also be written as two words. */
function parseAspect<S>(kind: SubjectKind<S>, subject: S, words: readonly string[]): ParseResult {
  const state = parseState(kind, words);
  if (state) return ok({ ...state, targets: [{ aspect: state.aspect, subject, argument: '' }] });
  const { aspects } = kind;
  const twoWordName = words.slice(0, 2).join('-');
  const hasTwoWords = Object.hasOwn(aspects, twoWordName);
  const name = hasTwoWords ? twoWordName : (words[0] ?? '');
  const aspect = Object.hasOwn(aspects, name) ? (aspects[name] as Aspect<unknown>) : undefined;
  if (!aspect) {
    if (Object.hasOwn(kind.states, name)) return err(['no other word may follow "{0}"', name]);
    const validNames = [...Object.keys(kind.states), ...Object.keys(aspects)].join(', ');
    return err(['after the subject, a check needs one of these words, not "{0}": {1}', name, validNames]);
  }
  let rest = words.slice(hasTwoWords ? 2 : 1);
  let argument = '';
  // An optional argument must follow the word "of". Before a required argument, "of" may be left out.
  if (aspect.argument === 'required' || (aspect.argument === 'optional' && rest[0] === 'of')) {
    if (rest[0] === 'of') rest = rest.slice(1);
    [argument = '', ...rest] = rest;
    if (argument === '') return err(['{0} of what?', name]);
  }
  return ok({ aspect, targets: [{ aspect, subject, argument }], rest, pattern: undefined });
}

/** Parses a state such as "stopped" or "not stopped". Undefined if the words are not a state. */
function parseState<S>(
  { aspects, states }: SubjectKind<S>,
  words: readonly string[],
): { aspect: Aspect<unknown>; rest: readonly string[]; pattern: Pattern } | undefined {
  const isNot = words[0] === 'not';
  const word = words[isNot ? 1 : 0] ?? '';
  const state = Object.hasOwn(states, word) ? states[word] : undefined;
  if (!state || words.length > (isNot ? 2 : 1)) return undefined;
  return {
    aspect: aspects[state.aspect] as Aspect<unknown>,
    rest: [],
    pattern: { operator: isNot ? 'not' : 'is', values: [state.value] },
  };
}

function parsePartitions(topic: string, number: string, words: readonly string[]): ParseResult {
  const parsed = parseAspect(partitionChecks, { topic, partition: Number(number) }, words);
  if (number !== '*' || !parsed.ok) return parsed;
  const [{ aspect, argument }] = parsed.value.targets as readonly [CheckTarget];
  return ok({
    ...parsed.value,
    targets: { topic, targetFor: (partition) => ({ aspect, subject: { topic, partition }, argument }) },
  });
}

/** The default aspect is the id: "controller 2" means "controller id 2". */
function parseController(words: readonly string[]): ParseResult {
  const word = words[0] === 'not' ? words[1] : words[0];
  const isNamed = [controllerChecks.aspects, controllerChecks.states].some((each) => Object.hasOwn(each, word ?? ''));
  return parseAspect(controllerChecks, /* subject */ undefined, isNamed ? words : ['id', ...words]);
}

/**
 * Parses "happened unclean election [of orders-0] [none]", where brackets mark optional words. By default, at least one
 * event is expected (`some`).
 */
function parseEvent(words: readonly string[]): ParseResult {
  const text = words.join(' ');
  const name = (Object.keys(eventMatchers) as EventName[]).find((each) => text === each || text.startsWith(`${each} `));
  if (name === undefined)
    return err(['"{0}" is not an event: write one of {1}', text, Object.keys(eventMatchers).join(', ')]);
  let rest = words.slice(name.split(' ').length);
  let subjectName = '';
  if (rest[0] === 'of') [, subjectName = '', ...rest] = rest;
  const aspect = eventAspect as Aspect<unknown>;
  const subject: EventFilter = { name, subjectName };
  const targets = [{ aspect, subject, argument: '' }];
  return ok({ aspect, targets, rest, pattern: rest.length === 0 ? { operator: 'some', values: [] } : undefined });
}

/** Parses "no record [of orders] lost". Without a topic, the scope is '*', which means all topics. */
function parseNoRecord(words: readonly string[]): ParseResult {
  const [, scope = '*', aspect] = /^records?(?: of (\S+))? (\S+)$/.exec(words.join(' ')) ?? [];
  if (aspect === undefined) return err(['"{0}" is not a check', ['no', ...words].join(' ')]);
  const parsed = parseNamedSubject([scope, aspect], ['a topic or a partition'], recordChecks, parseRecordScope);
  return parsed.ok ? ok({ ...parsed.value, pattern: { operator: 'none', values: [] } }) : parsed;
}

function parseRecordScope(name: string): RecordScope {
  if (name === '*') return { topic: undefined, partition: undefined };
  return parsePartitionName(name) ?? { topic: name, partition: undefined };
}

function wholeNumber(text: string): number | undefined {
  return isNodeId(text) ? Number(text) : undefined;
}
