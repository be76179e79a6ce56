import { type JavaException, stackTraceText } from '../../base/jvm/exception';
import type { ApiVersion, MetadataResponseBroker } from '../../base/protocol/messages/metadata';
import { err, ok, type Result } from '../../base/result';
import type { Waiting } from '../../base/waiting';
import { type AdminClientSettings, readAdminSettings } from './adminSettings';
import {
  awaitAnswer,
  bootstrapNodes,
  type ClientContext,
  connectToAny,
  resolveBootstrap,
  setupTimeoutOf,
  warnUnreachable,
} from './bootstrap';
import { unsupportedApiError } from './callNames';
import { type ClientEnvironment, logNow } from './environment';
import { timeoutException } from './exceptions';
import { securityProtocolOf } from './login';
import { clientVersions } from './versions';

const requestTimeoutMs = 5000;
const disconnectError = { exception: 'org.apache.kafka.common.errors.DisconnectException', message: null };
const sendTimeoutError = timeoutException(`Failed to send request after ${requestTimeoutMs} ms.`);

/**
 * kafka-broker-api-versions uses this client instead of KafkaAdminClient (BrokerApiVersionsCommand.AdminClient). It
 * sends its requests to each broker directly.
 */
export class LegacyAdminClient {
  private correlationId = 0;

  private constructor(private readonly clientContext: ClientContext) {}

  /** Creates a client. Returns Java's exception if a setting is invalid, or if no bootstrap address is usable. */
  static create(
    environment: ClientEnvironment,
    { bootstrapServers, properties }: AdminClientSettings,
  ): Result<LegacyAdminClient, JavaException> {
    const settings = readAdminSettings(properties, clientVersions[environment.profile.toolVersion].adminClient);
    if (!settings.ok) return settings;
    const addresses = resolveBootstrap(environment, bootstrapServers);
    if (!addresses.ok) return addresses;
    const protocol = securityProtocolOf(properties);
    environment.noteClient?.({ kind: 'admin', protocol, addresses: addresses.value, properties });
    const clientId = 'admin-1';
    return ok(
      new LegacyAdminClient({
        environment,
        addresses: addresses.value,
        clientId,
        logPrefix: `[LegacyAdminClient clientId=${clientId}] `,
        setupTimeoutMs: setupTimeoutOf(properties),
      }),
    );
  }

  /** The bootstrap list as nodes with the ids -1, -2, ... */
  get bootstrapNodes(): readonly MetadataResponseBroker[] {
    return bootstrapNodes(this.clientContext);
  }

  /** The live brokers in the metadata of the first broker that answers. Undefined if none answers. */
  *findAllBrokers(): Waiting<readonly MetadataResponseBroker[] | undefined> {
    // The timeout is so short that the client tries each address only once.
    const connection = yield* connectToAny(this.clientContext, /* timeoutMs */ 1);
    if (!connection) return undefined;
    // `topics: []` asks only for the brokers.
    const request = yield* connection.send('Metadata', { topics: [] }, this.sendOptions(), ({ brokers }) => brokers);
    const { state, value } = yield* awaitAnswer(this.clientContext, request, requestTimeoutMs);
    if (state === 'unsupported') this.logExit(unsupportedApiError('Metadata'));
    return value;
  }

  /** Logs that the exception has ended the client's network thread. Releases since 4.0 do not log this. */
  private logExit(thrown: JavaException): void {
    const { environment } = this.clientContext;
    const { legacyAdminLogger: logger } = clientVersions[environment.profile.toolVersion];
    if (logger === undefined) return;
    logNow(environment, 'ERROR', 'admin-client-network-thread exited', logger);
    environment.log(stackTraceText(thrown));
  }

  /** The request types and versions that a broker supports, or the error if the broker does not answer. */
  *apiVersions(broker: MetadataResponseBroker): Waiting<Result<readonly ApiVersion[], JavaException>> {
    const { network, clock } = this.clientContext.environment;
    const connection = network.connect(broker);
    if (!connection) {
      warnUnreachable(this.clientContext, broker.nodeId, broker);
      if (!network.lookUp(broker).dropsPackets) return err(disconnectError);
      yield* clock.sleep(requestTimeoutMs);
      return err(sendTimeoutError);
    }
    const request = yield* connection.send('ApiVersions', {}, this.sendOptions(), ({ apiKeys }) => apiKeys);
    const { state, value } = yield* awaitAnswer(this.clientContext, request, requestTimeoutMs);
    if (value) return ok(value);
    return err(state === 'waiting' ? sendTimeoutError : disconnectError);
  }

  private sendOptions() {
    const { clientId } = this.clientContext;
    return { clientId, correlationId: this.correlationId++, timeoutMs: requestTimeoutMs };
  }
}
