import type { ApiVersion, MetadataResponseBroker } from '../protocol/messages/metadata';
import { logLine } from '../text/logLine';
import type { AdminClientSettings } from './adminSettings';
import { readAdminSettings } from './adminSettings';
import {
  awaitAnswer,
  bootstrapNodes,
  type ClientIdentity,
  reach,
  resolveBootstrap,
  warnUnreachable,
} from './bootstrap';
import { unsupported } from './callNames';
import type { ClientEnvironment } from './environment';
import { type JavaException, throwableText, timeoutException } from './exceptions';
import { clientVersions } from './versions';

const requestTimeoutMs = 5000;
const disconnected = { exception: 'org.apache.kafka.common.errors.DisconnectException', message: null };
const notSent = timeoutException(`Failed to send request after ${requestTimeoutMs} ms.`);

/**
 * The separate client of kafka-broker-api-versions (BrokerApiVersionsCommand.AdminClient). It sends its requests to
 * each broker directly.
 */
export class LegacyAdminClient {
  private correlationId = 0;

  private constructor(private readonly identity: ClientIdentity) {}

  /** Creates a client. Returns its constructor's exception for invalid settings or a list without a usable address. */
  static create(
    environment: ClientEnvironment,
    { bootstrapServers, properties }: AdminClientSettings,
  ): LegacyAdminClient | { readonly thrown: JavaException } {
    const checked = readAdminSettings(properties, clientVersions[environment.profile.toolVersion].adminClient);
    if ('thrown' in checked) return checked;
    const noAddress = 'No resolvable bootstrap urls given in bootstrap.servers';
    const addresses = resolveBootstrap(environment, bootstrapServers, noAddress);
    if ('thrown' in addresses)
      return { thrown: { ...addresses.thrown, exception: 'org.apache.kafka.common.config.ConfigException' } };
    const clientId = 'admin-1';
    return new LegacyAdminClient({
      environment,
      addresses,
      clientId,
      prefix: `[LegacyAdminClient clientId=${clientId}] `,
    });
  }

  /** The bootstrap list as nodes with the ids -1, -2, ... */
  get bootstrapNodes(): readonly MetadataResponseBroker[] {
    return bootstrapNodes(this.identity);
  }

  /**
   * The live brokers in the metadata of the first broker that answers. It tries each address once. Undefined if none
   * answers.
   */
  findAllBrokers(): readonly MetadataResponseBroker[] | undefined {
    const reached = reach(this.identity, 1);
    if (!reached) return undefined;
    const asked = reached.send('Metadata', { topics: [] }, this.sendOptions(), ({ brokers }) => brokers);
    const { state, value } = awaitAnswer(this.identity, asked, requestTimeoutMs);
    if (state === 'unsupported') this.logExit(unsupported('Metadata'));
    return value;
  }

  /** The exception ends the client's network thread, which is logged. */
  private logExit(thrown: JavaException): void {
    const { clock, log, profile } = this.identity.environment;
    const { legacyAdminLogger: logger } = clientVersions[profile.toolVersion];
    if (logger === undefined) return;
    log(logLine(clock.nowMs, 'ERROR', 'admin-client-network-thread exited', logger));
    log(throwableText(thrown));
  }

  /** The requests that a broker offers, or the error if it does not answer. */
  apiVersions(broker: MetadataResponseBroker): readonly ApiVersion[] | JavaException {
    const { network, clock } = this.identity.environment;
    const connection = network.connect(broker);
    if (!connection) {
      warnUnreachable(this.identity, broker.nodeId, broker);
      if (!network.lookUp(broker).isSilent) return disconnected;
      clock.sleep(requestTimeoutMs);
      return notSent;
    }
    const asked = connection.send('ApiVersions', {}, this.sendOptions(), ({ apiKeys }) => apiKeys);
    const { state, value } = awaitAnswer(this.identity, asked, requestTimeoutMs);
    return value ?? (state === 'waiting' ? notSent : disconnected);
  }

  private sendOptions() {
    const { clientId } = this.identity;
    return { clientId, correlationId: this.correlationId++, timeoutMs: requestTimeoutMs };
  }
}
