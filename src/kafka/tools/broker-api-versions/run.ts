import { throwableText } from '../../../base/jvm/exception';
import { javaHashOrder, javaStringHash } from '../../../base/jvm/hashOrder';
import type { MetadataResponseBroker } from '../../../base/protocol/messages/metadata';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { LegacyAdminClient } from '../../clients/legacyAdminClient';
import { nodeText } from '../../clients/nodeText';
import { clientVersions } from '../../clients/versions';
import { clientSettings } from '../adminSession';
import { apiVersionsText } from '../apiVersionsText';
import { failAsJvmDoes, failUncaught } from '../failures';
import { runtimeException } from '../javaExceptions';
import { runCommand } from '../runCommand';
import { orThrow, Thrown } from '../thrown';
import type { BasicContext, Tool } from '../tool';
import { type BrokerApiVersionsOptions, parseBrokerApiVersionsOptions } from './options';
import { versions } from './versions';

/** kafka-broker-api-versions (BrokerApiVersionsCommand). */
export const brokerApiVersions: Tool<BasicContext> = (context) =>
  runCommand(
    context,
    parseBrokerApiVersionsOptions(context.argv, context.profile),
    (options) => run(context, options),
    // The Scala tool lets the JVM print an uncaught exception. The Java tool prints the exception itself.
    versions[context.profile.toolVersion].isScala ? failAsJvmDoes : failUncaught,
  );

function* run(context: BasicContext, { bootstrapServer, commandConfig }: BrokerApiVersionsOptions): Waiting<void> {
  const settings = clientSettings(context, bootstrapServer, commandConfig);
  const client = orThrow(LegacyAdminClient.create(context.environment, settings));
  const brokers = yield* client.findAllBrokers();
  if (!brokers) {
    const triedNodes = client.bootstrapNodes
      .map((node) => nodeText(node, clientVersions[context.profile.toolVersion]))
      .join(', ');
    const nodes = versions[context.profile.toolVersion].isScala ? `List(${triedNodes})` : `[${triedNodes}]`;
    throw new Thrown(runtimeException(`Request METADATA failed on brokers ${nodes}`));
  }
  // LimitReached ends a command that kafka-lab does not simulate, here an endless wait.
  if (brokers.length === 0)
    throw new TranslatedCommandError([
      'the metadata of this broker lists no brokers. The real tool waits until it lists one',
    ]);
  for (const broker of javaHashOrder(brokers, nodeHash)) {
    const brokerApis = yield* client.apiVersions(broker);
    const answer = brokerApis.ok
      ? apiVersionsText(context.profile.id, brokerApis.value)
      : `ERROR: ${throwableText(brokerApis.error)}`;
    if (!brokerApis.ok) context.reportProblem?.({ thrown: brokerApis.error });
    context.out(`${nodeText(broker, clientVersions[context.profile.toolVersion])} -> ${answer}`);
  }
}

/** Node.hashCode in 4.3, which orders the brokers. Earlier releases print them in random order. */
function nodeHash({ nodeId, host, port, rack = null }: MetadataResponseBroker): number {
  // Boolean.hashCode(false), for the field isFenced.
  const hashOfFalse = 1237;
  return [nodeId, port, rack === null ? 0 : javaStringHash(rack), hashOfFalse].reduce(
    (hash, part) => (Math.imul(31, hash) + part) | 0,
    31 + javaStringHash(host),
  );
}
