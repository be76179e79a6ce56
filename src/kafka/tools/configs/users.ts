import { illegalArgument } from '../../../base/jvm/exception';
import { javaDoubleText } from '../../../base/jvm/numbers';
import type { ScramMechanism } from '../../../base/protocol/security';
import type { Waiting } from '../../../base/waiting';
import { invalidConfiguration } from '../../../sim/cluster/configs/configFailure';
import { parseQuotaValue } from '../../../sim/cluster/configs/validateQuotas';
import {
  alterClientQuotas,
  type ClientQuota,
  describeClientQuotas,
  type QuotaEntity,
  type QuotaFilterComponent,
} from '../../clients/admin/clientQuotas';
import { alterUserScramCredentials, describeUserScramCredentials } from '../../clients/admin/scramCredentials';
import type { AdminClient } from '../../clients/adminClient';
import { exceptionOf } from '../../clients/exceptions';
import { getOrExecutionException } from '../futureCalls';
import { orThrow, Thrown } from '../thrown';
import type { ToolOutput } from '../tool';
import type { ConfigsOptions } from './options';
import { parsePassword } from './passwords';
import { isScram, namesInScalaMapOrder, quotaProblem, quotaTypes } from './quotaNames';
import { describeTimeoutMs } from './resources';
import type { ConfigsVersion } from './versions';

/** How long the tool waits for the result of a change in Java's Future.get. */
const alterTimeoutMs = 60_000;

/** Changes quotas of users, clients or IP addresses, or a user's passwords. @throws Thrown */
export function* alterQuotasOrPasswords(
  admin: AdminClient,
  options: ConfigsOptions,
  added: ReadonlyMap<string, string>,
  { isScala }: ConfigsVersion,
): Waiting<void> {
  const names = namesInScalaMapOrder(added);
  const { entityTypes, entityNames, deleteConfig } = options;
  const problem = quotaProblem(entityTypes, entityNames, names, deleteConfig, isScala);
  if (problem !== undefined) throw new Thrown(illegalArgument(problem));
  if ([...names, ...deleteConfig].some(isScram)) yield* alterPasswords(admin, options, names.filter(isScram), added);
  else yield* alterQuotas(admin, options, added);
}

function* alterPasswords(
  admin: AdminClient,
  { entityNames, deleteConfig }: ConfigsOptions,
  mechanisms: readonly ScramMechanism[],
  added: ReadonlyMap<string, string>,
): Waiting<void> {
  // 'broker': the tool sends the passwords to a broker, and does not write them to ZooKeeper.
  const passwords = mechanisms.map((name) => parsePassword(name, added.get(name)!, 'broker'));
  const deleted = deleteConfig.filter(isScram);
  yield* getOrExecutionException(() =>
    alterUserScramCredentials(admin, entityNames[0]!, deleted, passwords, { futureTimeoutMs: alterTimeoutMs }),
  );
}

function* alterQuotas(
  admin: AdminClient,
  { entityTypes, entityNames, deleteConfig }: ConfigsOptions,
  added: ReadonlyMap<string, string>,
): Waiting<void> {
  // The default entity has the name '' in the options, and null in Kafka's quota API.
  const entity: QuotaEntity = Object.fromEntries(
    entityTypes.map((type, index) => [quotaTypes[type]!, entityNames[index] || null]),
  );
  const components = Object.entries(entity).map(([type, name]) => ({ type, name }));
  const [old] = yield* getOrExecutionException(() =>
    describeClientQuotas(admin, components, { futureTimeoutMs: describeTimeoutMs }),
  );
  const unknown = deleteConfig.filter((key) => !old?.values.has(key));
  if (unknown.length > 0) throw new Thrown(invalidConfiguration(`Invalid config(s): ${unknown.join()}`));
  const changes = [
    ...Array.from(added, ([key, text]) => [key, orThrow(parseQuotaValue(key, text))] as const),
    ...deleteConfig.map((key) => [key, null] as const),
  ];
  yield* getOrExecutionException(() => alterClientQuotas(admin, entity, changes, { futureTimeoutMs: alterTimeoutMs }));
}

/**
 * Prints quotas. If the only entity type is `users`, it also prints the mechanisms of their passwords, except for the
 * default user.
 * @throws Thrown
 */
export function* describeQuotasAndPasswords(
  context: ToolOutput,
  admin: AdminClient,
  options: ConfigsOptions,
): Waiting<void> {
  const { entityTypes, entityNames } = options;
  if (entityNames.length > entityTypes.length)
    throw new Thrown(illegalArgument('More entity names specified than entity types'));
  const components: readonly QuotaFilterComponent[] = entityTypes.map((type, index) => {
    // In the filter, null selects the default entity, and undefined selects all entities of the type.
    const name = entityNames[index];
    return { type: quotaTypes[type]!, name: name === '' ? null : name };
  });
  const quotas = yield* getOrExecutionException(() =>
    describeClientQuotas(admin, components, { futureTimeoutMs: describeTimeoutMs }),
  );
  for (const quota of quotas) context.out(quotaLine(quota));
  if (entityTypes.join() === 'users' && !entityNames.includes(''))
    yield* describePasswords(context, admin, entityNames);
}

function* describePasswords(context: ToolOutput, admin: AdminClient, names: readonly string[]): Waiting<void> {
  const users = yield* getOrExecutionException(() =>
    describeUserScramCredentials(admin, names, { futureTimeoutMs: describeTimeoutMs }),
  );
  for (const { user, errorCode, errorMessage, credentialInfos } of users) {
    if (errorCode === 'RESOURCE_NOT_FOUND') continue;
    if (errorCode !== 'NONE') {
      const { exception, message } = exceptionOf({ errorCode, errorMessage });
      const name = exception.slice(exception.lastIndexOf('.') + 1);
      context.reportProblem?.({ thrown: { exception, message } });
      context.out(`Error retrieving SCRAM credential configs for user-principal '${user}': ${name}: ${message}`);
      continue;
    }
    const texts = credentialInfos.map(({ mechanism, iterations }) => `${mechanism}=iterations=${iterations}`);
    context.out(`SCRAM credential configs for user-principal '${user}' are ${texts.join(', ')}`);
  }
}

const quotaTitles: Readonly<Record<string, string>> = { user: 'user-principal', 'client-id': 'client-id', ip: 'ip' };

function quotaLine({ entity, values }: ClientQuota): string {
  const titles = Object.keys(quotaTitles)
    .filter((type) => type in entity)
    .map((type) =>
      entity[type] === null ? `the default ${quotaTitles[type]}` : `${quotaTitles[type]} '${entity[type]}'`,
    );
  const texts = Array.from(values, ([key, value]) => `${key}=${javaDoubleText(value)}`);
  return `Quota configs for ${titles.join(', ')} are ${texts.join(', ')}`;
}
