import {
  array,
  boolean,
  check,
  type InferOutput,
  literal,
  minLength,
  object,
  optional,
  picklist,
  pipe,
  record,
  regex,
  safeParse,
  strictTuple,
  string,
  union,
  variant,
} from 'valibot';
import { releasePattern } from '../../../base/oldEffects';
import type { ProfileId } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import { deadlineSchema, jsonValueOf, wholeNumber } from '../../../base/schemas';
import type { Message } from '../../../base/text/phrase';
import { succeeds } from '../../../base/unlessFailed';
import { controllerOf } from '../../../sim/cluster/controllers';
import { maxBrokers, maxControllers } from '../../../sim/cluster/newNodes';
import { parseClientLocation } from '../../../sim/model/addresses';
import { isHostName } from '../../../sim/model/hostNames';
import { maxNodeId } from '../../../sim/model/nodeIds';
import { clockModes, lastInstantMs } from '../../../sim/model/time';
import { isLabId } from '../../../storage/locations/clusterPaths';
import type { Stretch } from '../../../storage/sessions/stretches';
import { CliRefusal } from '../../common/command/context';
import { configProblem } from '../../operations/setup/init';
import { parseProjectText } from '../../otherClusters/compose/plannedProject';
import { firstForbiddenCommand } from './allowedCommands';
import { type Link, type LinkPlan, type LinkStep, linkLimits } from './link';

/** The JSON in a link. A time is written as the difference from the previous one, which compresses better. */
export function linkToJson(link: Link): string {
  if (link.kind !== 'cluster') return JSON.stringify(link);
  let lastMs = link.plan.startMs;
  const stretches = link.steps.map(({ times, ...stretch }) => {
    let lastTransaction = 0;
    const gaps: number[] = [];
    for (const [transaction, nowMs] of times ?? []) {
      gaps.push(transaction - lastTransaction, nowMs - lastMs);
      lastTransaction = transaction;
      lastMs = nowMs;
    }
    return times ? { ...stretch, times: gaps } : stretch;
  });
  return JSON.stringify({ ...link, steps: stretches });
}

/** The refusal of a link that is intact, but has content that it may not have. */
export function invalidLink(reason: Message): CliRefusal {
  return new CliRefusal(['The link is not valid: {0}', reason]);
}

const digits = pipe(string(), regex(/^\d{1,18}$/));
const instant = wholeNumber(0, lastInstantMs);
const words = pipe(array(string()), minLength(1));
const content = union([string(), object({ base64: string() })]);
const mark = optional(literal(true));
const release = optional(pipe(string(), regex(releasePattern)));
const profile = picklist(Object.keys(profiles) as ProfileId[]);

const planSchema = object({
  profile,
  seed: digits,
  brokers: wholeNumber(0, maxBrokers),
  firstId: optional(wholeNumber(0)),
  controllers: wholeNumber(0, maxControllers),
  combined: boolean(),
  dynamicQuorum: optional(boolean()),
  copiesAtOnce: optional(boolean()),
  clock: picklist(clockModes),
  timeZone: optional(pipe(string(), check(isTimeZone))),
  hostNames: optional(array(pipe(string(), check(isHostName)))),
  startMs: instant,
  brokerConfigs: record(string(), string()),
  compose: optional(string()),
  words,
});

const stretchSchema = object({
  words: optional(words),
  of: optional(wholeNumber(0)),
  from: optional(pipe(string(), check(isLocation))),
  terminal: mark,
  paced: mark,
  realTime: mark,
  unawaited: mark,
  gaveWay: optional(strictTuple([wholeNumber(0), wholeNumber(0, lastInstantMs)])),
  deadline: optional(deadlineSchema),
  random: optional(digits),
  signal: optional(wholeNumber(1, 255)),
  input: optional(content),
  end: mark,
  files: optional(record(string(), content)),
  times: optional(array(wholeNumber(-lastInstantMs, lastInstantMs))),
  release,
});

const linkSchema = variant('kind', [
  object({
    kind: literal('cluster'),
    plan: planSchema,
    steps: array(stretchSchema),
    endMs: instant,
    running: mark,
    check: string(),
    release,
  }),
  object({
    kind: literal('lab'),
    id: pipe(string(), check(isLabId)),
    profile: optional(profile),
    seed: optional(wholeNumber(1)),
  }),
  object({ kind: literal('drill'), seed: wholeNumber(1), level: wholeNumber(1, linkLimits.drillLevel), key: string() }),
]);

/** Parses the JSON of a stranger. The result has only known fields. @throws CliRefusal */
export function linkFromJson(json: string): Link {
  const result = safeParse(linkSchema, jsonValueOf(json), { abortEarly: true });
  if (!result.success) {
    const [{ path = [] }] = result.issues;
    const fields = path.filter((item, at) => item.type === 'object' && !isRecordField(path[at - 1]?.key));
    throw wrongField(String(fields.at(-1)?.key ?? 'link'));
  }
  const link = result.output;
  if (link.kind !== 'cluster') return link;
  requirePossiblePlan(link.plan);
  const stretches = stretchesOf(link.steps, link.plan.startMs);
  if (stretches.filter((stretch) => stretch.words).length > linkLimits.commands)
    throw invalidLink(['it has more than {0} commands', linkLimits.commands]);
  const forbidden = firstForbiddenCommand(stretches);
  if (forbidden !== undefined) throw invalidLink(['a link may not run {0}', forbidden]);
  return { ...link, steps: stretches };
}

/** The keys in these fields are the sender's words, and no names of fields. */
function isRecordField(name: unknown): boolean {
  return name === 'brokerConfigs' || name === 'files';
}

/** Checks the fields that depend on each other. */
function requirePossiblePlan(plan: LinkPlan): void {
  const { brokers, combined, compose } = plan;
  const hasQuorum = controllerOf(profiles[plan.profile]).quorum.defaultControllerCount > 0;
  if (combined && !hasQuorum) throw wrongField('combined');
  const problem = configProblem({ profile: plan.profile, brokerConfig: plan.brokerConfigs });
  if (problem !== undefined) throw invalidLink(["option '{0}': {1}", '--broker-config', problem]);
  if (plan.firstId !== undefined && plan.firstId > maxNodeId - brokers + 1) throw wrongField('firstId');
  const needsControllers = hasQuorum && !combined && brokers > 0;
  const hasControllers = plan.controllers > 0;
  if (hasControllers !== needsControllers) throw wrongField('controllers');
  if (plan.dynamicQuorum && !hasQuorum) throw wrongField('dynamicQuorum');
  if (compose !== undefined && (brokers > 0 || parseProjectText(compose)?.profile !== plan.profile))
    throw wrongField('compose');
}

function stretchesOf(values: readonly InferOutput<typeof stretchSchema>[], startMs: number): readonly LinkStep[] {
  let nowMs = startMs;
  const timesOf = (gaps: readonly number[]): Stretch['times'] => {
    const times: [number, number][] = [];
    for (let at = 0, transaction = 0; at < gaps.length; at += 2) {
      transaction += gaps[at]!;
      nowMs += gaps[at + 1] ?? Number.NaN;
      if (!(nowMs >= 0 && nowMs <= lastInstantMs)) throw wrongField('times');
      times.push([transaction, nowMs]);
    }
    return times;
  };
  return values.map((value, index) => {
    const of = value.words ? undefined : value.of;
    const continuesCommand = of !== undefined && of < index && values[of]!.words !== undefined;
    if (!value.words && !continuesCommand) throw wrongField('of');
    const stretch = { ...value, of, times: value.times && timesOf(value.times) };
    return Object.fromEntries(Object.entries(stretch).filter(([, field]) => field !== undefined));
  });
}

function wrongField(name: string): CliRefusal {
  return invalidLink(['this kafka-lab does not understand its field "{0}"', name]);
}

function isLocation(text: string): boolean {
  return parseClientLocation(text) !== undefined;
}

function isTimeZone(text: string): boolean {
  return succeeds(() => new Intl.DateTimeFormat('en', { timeZone: text }));
}
