import { isIP } from 'node:net';
import type * as Library from '@platformatic/kafka';
import { apiKeys } from '../../../protocol/apiKeys';
import { errorCodes } from '../../../protocol/errors';
import type { Request, Response } from '../../../protocol/messages';
import type { Address } from '../../../protocol/network';
import { type Message, PhraseError, verbatim } from '../../../text/phrase';
import { MessageReader, MessageWriter } from '../../../wire/bytes';
import { codecOf } from '../../../wire/codec';
import { messages } from '../../../wire/schema';
import { savedOutputAdvice } from './security';

/**
 * All requests that `init --like` sends to a real cluster, with their highest versions. They only read. FindCoordinator
 * is not allowed, because it creates __consumer_offsets. Metadata can create the topics that it names, so
 * `ReadOnlyRequest` allows only a Metadata request without topic names.
 */
const readOnlyApis = {
  ApiVersions: 3,
  Metadata: 12,
  DescribeCluster: 2,
  DescribeQuorum: 1,
  DescribeTopicPartitions: 0,
  DescribeConfigs: 4,
  DescribeLogDirs: 4,
  ListPartitionReassignments: 0,
  ListOffsets: 6,
  ListGroups: 4,
  OffsetFetch: 8,
} as const;

type ReadOnlyApi = keyof typeof readOnlyApis;
type ReadOnlyRequest<A extends ReadOnlyApi> = A extends 'Metadata'
  ? { readonly topics: null; readonly allowAutoTopicCreation: false }
  : Request<A>;

/** The defaults of Kafka's clients, ms: socket.connection.setup.timeout.ms and request.timeout.ms. */
const connectTimeout = 10_000;
const defaultRequestTimeoutMs = 30_000;
/**
 * The longest delay that `setTimeout` accepts. As the library's request timeout, it turns that timeout off.
 * `sendRequest` has its own timer.
 */
const longestTimerMs = 2 ** 31 - 1;

/** A broker cannot be reached, refuses the client, or does not answer. The message is the reason. */
export class ConnectionError extends PhraseError {}

/**
 * A connection to a real broker. The library handles the socket, TLS and SASL. The messages are encoded here, because
 * the library lacks the versions of older brokers and does not read feature levels.
 */
export class ReadOnlyConnection {
  /** The broker's API versions and features. */
  versions: Response<'ApiVersions'> = { errorCode: 'NONE', apiKeys: [] };
  private readonly connection: Library.Connection;
  /** The socket's first error. It is kept because the library gives a waiting request only "connection closed". */
  private failure: unknown;

  constructor(
    private readonly kafka: typeof Library,
    private readonly address: Address,
    private readonly options: Library.ConnectionOptions,
  ) {
    // If `tlsServerName` is true, the library sends the host name in the TLS handshake (SNI). SNI allows no IP address.
    const overrides = { connectTimeout, requestTimeout: longestTimerMs, tlsServerName: isIP(address.host) === 0 };
    this.connection = new kafka.Connection('kafka-lab', { ...options, ...overrides });
    this.connection.on('error', (error) => (this.failure ??= error));
  }

  /** Connects, runs the action, and closes the connection. @throws ConnectionError */
  async whileConnected<T>(action: (connection: ReadOnlyConnection) => Promise<T>): Promise<T> {
    try {
      await Promise.resolve(this.connection.connect(this.address.host, this.address.port)).catch((error) => {
        throw toConnectionError(this.failure ?? error);
      });
      this.versions = await this.sendRequest('ApiVersions', {
        clientSoftwareName: 'kafka-lab',
        clientSoftwareVersion: '1',
      });
      return await action(this);
    } finally {
      void this.connection.close();
      this.connection.socket?.destroy();
    }
  }

  /** The highest version of a request that the broker offers; undefined if it has no such request. */
  maxVersionOf(name: ReadOnlyApi): number | undefined {
    return this.versions.apiKeys.find(({ apiKey }) => apiKey === apiKeys[name])?.maxVersion;
  }

  /** Sends a request. Errors inside the response are returned. @throws ConnectionError */
  async sendRequest<A extends ReadOnlyApi>(name: A, request: ReadOnlyRequest<A>): Promise<Response<A>> {
    const loadSchema = messages.get(apiKeys[name])!;
    const schema = loadSchema();
    const version = Math.min(readOnlyApis[name], this.maxVersionOf(name) ?? readOnlyApis[name]);
    const isFlexible = version >= schema.flexibleFrom;
    const body = new MessageWriter();
    codecOf(schema.request, version, isFlexible).write(body, request);
    const { requestTimeout = defaultRequestTimeoutMs } = this.options;
    const timer = setTimeout(
      () =>
        this.connection.socket.destroy(new ConnectionError(['no answer to {0} within {1} ms', name, requestTimeout])),
      Math.min(requestTimeout, longestTimerMs),
    );
    const read = (bytes: Buffer) => {
      if (name === 'ApiVersions' && bytes.readInt16BE() === errorCodes.UNSUPPORTED_VERSION)
        throw new ConnectionError(['the broker is older than Kafka 2.4. {0}', savedOutputAdvice]);
      return codecOf(schema.response, version, isFlexible).read(new MessageReader(bytes)) as Response<A>;
    };
    return new Promise<Response<A>>((resolve, reject) =>
      this.connection.send(
        schema.key,
        version,
        () => this.kafka.Writer.create().append(body.toBuffer()),
        (_id, _key, _version, reader) => read(reader.buffer.buffer),
        // Whether the headers of the request and of the response have tagged fields.
        isFlexible,
        isFlexible && name !== 'ApiVersions',
        (error, response) => (error ? reject(toConnectionError(this.failure ?? error)) : resolve(response!)),
      ),
    ).finally(() => clearTimeout(timer));
  }
}

/** What the user can do, by the codes and messages of an error and its causes. The first match is used. */
const advice: readonly (readonly [RegExp, Message])[] = [
  [/ALTNAME_INVALID/, ['Use a host name that the certificate has']],
  [
    /SELF_SIGNED|UNABLE_TO_(?:VERIFY|GET_ISSUER)/,
    ["ssl.truststore.location must contain the CA of the broker's certificate"],
  ],
  [
    /ALERT_(?:BAD_CERTIFICATE|CERTIFICATE|UNKNOWN_CA)/,
    ['The broker needs a client certificate: ssl.keystore.location'],
  ],
  [/SASL authentication failed/, ['Check the user and the password in sasl.jaas.config']],
  [/Connection closed|ECONNRESET|EPIPE|WRONG_VERSION/, ['Check security.protocol in the file of --command-config']],
  [/suitable SASL mechanism/, ['Check sasl.mechanism and security.protocol']],
];

function toConnectionError(error: unknown): ConnectionError {
  type Failure = Error & { readonly code?: string; readonly reason?: string; readonly errors?: readonly unknown[] };
  const chain: Failure[] = [];
  for (let each = error as Failure | undefined; each; each = (each.cause ?? each.errors?.[0]) as Failure | undefined)
    chain.push(each);
  const all = chain.map(({ code, message }) => `${code} ${message}`).join();
  const cause = chain.at(-1)!;
  const { message, reason = message } = cause;
  const problem = cause instanceof ConnectionError ? cause.phrase : verbatim(reason.trim().replace(/\.$/, ''));
  const help = advice.find(([pattern]) => pattern.test(all))?.[1];
  return new ConnectionError(help ? ['{0}. {1}', problem, help] : problem);
}
