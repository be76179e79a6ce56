import {
  array,
  boolean,
  type GenericSchema,
  literal,
  maxLength,
  optional,
  picklist,
  pipe,
  record,
  regex,
  safeParse,
  strictObject,
  string,
  variant,
} from 'valibot';
import type { ProfileId } from '../../../base/profiles/profile';
import { profiles } from '../../../base/profiles/profiles';
import { err, ok, type Result } from '../../../base/result';
import { jsonValueOf, wholeNumber } from '../../../base/schemas';
import { exitCauses, type Finding, refusalKinds, remarkKinds, type StartExit } from '../../../sim/model/composeFile';
import type {
  Bootstrap,
  ContainerSpec,
  KafkaProgram,
  Mount,
  Project,
  PublishedPort,
} from '../../../sim/model/containers';
import type { PlannedTopic } from './plannedTopics';
import { composeLimits } from './problems';

export interface PlannedContainer extends ContainerSpec {
  readonly topics?: readonly PlannedTopic[] | undefined;
}

/** What the simulation uses of a compose file and the files around it. It has no passwords. */
export interface PlannedProject extends Project<PlannedContainer> {
  readonly profile: ProfileId;
  readonly isProfileChosen?: boolean | undefined;
  /** The names of the user's variables whose values are in the project. `kafka-lab share` warns of them. */
  readonly variables?: readonly string[] | undefined;
}

/** A schema for each field of a type. A new field without a schema does not compile. */
type Fields<T> = { readonly [Name in keyof T]-?: GenericSchema<unknown, T[Name]> };

const text = string();
const name = pipe(text, regex(/^\w[\w.-]*$/));
const count = wholeNumber(0);
const texts = record(text, text);
const list = <T>(item: GenericSchema<unknown, T>, limit: number = composeLimits.values) =>
  pipe(array(item), maxLength(limit));

const kafkaProgram = strictObject({
  kind: literal('kafka'),
  properties: texts,
  origins: record(text, strictObject({ line: count, variable: optional(text) })),
  clusterId: optional(text),
} satisfies Fields<KafkaProgram>);

const port = {
  hostPort: count,
  containerPort: count,
  hostIp: optional(text),
  isRandom: optional(boolean()),
  line: optional(count),
};

const startExit = strictObject({
  code: count,
  cause: optional(picklist(exitCauses)),
  output: optional(text),
  setting: optional(text),
  line: count,
  reason: optional(list(text)),
} satisfies Fields<StartExit>);

const topic = strictObject({
  name: text,
  partitions: optional(count),
  replicationFactor: optional(count),
  configs: texts,
  bootstrap: optional(text),
} satisfies Fields<PlannedTopic>);

const container = strictObject({
  name,
  service: name,
  image: text,
  family: optional(text),
  hostName: text,
  aliases: list(text),
  networks: optional(list(text)),
  links: optional(texts),
  sharesNetworkOf: optional(text),
  dependsOn: optional(list(text)),
  usesHostNetwork: optional(boolean()),
  ports: list(strictObject(port satisfies Fields<PublishedPort>)),
  mounts: list(strictObject({ path: text, source: optional(text) } satisfies Fields<Mount>)),
  tools: optional(strictObject({ folder: text, suffix: picklist(['', '.sh']), isOnPath: boolean() })),
  program: variant('kind', [
    kafkaProgram,
    strictObject({ kind: literal('zookeeper'), port: count, dataDir: text }),
    strictObject({ kind: picklist(['tools', 'other']) }),
  ]),
  bootstraps: optional(
    list(
      strictObject({ servers: text, variable: optional(text), line: count } satisfies Fields<Bootstrap>),
      composeLimits.bootstraps,
    ),
  ),
  jmxPort: optional(count),
  hasHealthCheck: optional(boolean()),
  exitsAtStart: optional(startExit),
  topics: optional(list(topic, composeLimits.topics)),
  line: count,
} satisfies Fields<PlannedContainer>);

const finding = { kind: picklist([...refusalKinds, ...remarkKinds]), service: text, name: text, line: count };

const project = strictObject({
  name,
  file: text,
  overrides: optional(list(strictObject({ file: text, lineOffset: count }))),
  findings: optional(list(strictObject(finding satisfies Fields<Finding>))),
  profile: picklist(Object.keys(profiles) as ProfileId[]),
  optionalServices: optional(record(text, list(text))),
  networkNames: optional(texts),
  isProfileChosen: optional(boolean()),
  variables: optional(list(text)),
  containers: list(container, composeLimits.services),
} satisfies Fields<PlannedProject>);

/** Checks a stored project, which may come from a stranger's link. The error names the first wrong field. */
export function checkProject(json: string): Result<PlannedProject, string> {
  const result = safeParse(project, jsonValueOf(json), { abortEarly: true });
  return result.success ? ok(result.output) : err(result.issues[0].path?.map(({ key }) => key).join('.') ?? 'JSON');
}
