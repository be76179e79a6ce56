import { isIP } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type * as Library from '@platformatic/kafka';
import { apiKeys } from '../../../base/protocol/apiKeys';
import { codecOf } from '../../../base/protocol/codec';
import { errorCodes } from '../../../base/protocol/errors';
import { MessageReader, MessageWriter } from '../../../base/protocol/messageBytes';
import type { Request, Response } from '../../../base/protocol/messages';
import type { Address } from '../../../base/protocol/network';
import { fixedCommand, type Message, PhraseError, verbatim } from '../../../base/text/phrase';
import { loadKafkaLibrary } from '../../../host/node/sockets';
import { stopwatchMs } from '../../../host/process/wallClock';
import { messages } from './messages';

/** All requests that kafka-lab sends to a real cluster, with their highest versions. */
const highestVersions = {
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
  DescribeGroups: 5,
  OffsetFetch: 8,
  DeleteTopics: 6,
} as const;

export type SentApi = keyof typeof highestVersions;

/** The settings of a connection. Times are in ms. */
export interface ClientOptions extends Pick<Library.ConnectionOptions, 'tls' | 'sasl'> {
  /** The other keys of the key store. They are tried in this order if the broker refuses the key of `tls`. */
  readonly otherTls?: readonly NonNullable<Library.ConnectionOptions['tls']>[];
  readonly connectTimeout?: number;
  readonly requestTimeout?: number;
  /** No retry of a request begins after this time. */
  readonly apiTimeout?: number;
  readonly retries?: number;
}

/**
 * The times are the defaults of Java's admin client. That client retries until `apiTimeout`. Here the retries end after
 * about 9 s, because a command can continue without a dead broker.
 */
const defaults = { connectTimeout: 10_000, requestTimeout: 30_000, apiTimeout: 60_000, retries: 12 };
const backoffMs = { first: 100, max: 1000 };
/** If a broker has never answered, the cause is usually a wrong address or protocol. */
const retriesBeforeFirstAnswer = 2;
/** The longest delay that `setTimeout` accepts. It turns off the library's request timeout. */
const longestTimerMs = 2 ** 31 - 1;

/** A request got no response. The message is the reason. */
export class ConnectionError extends PhraseError {
  constructor(
    phrase: Message,
    readonly kind: 'lost' | 'timeout' | 'refused' | 'not offered',
  ) {
    super(phrase);
  }
}

/** Advice for a user whose cluster cannot be read directly. */
export const savedOutputAdvice: Message = [
  "Save the output of Kafka's own tools and import that: {0}",
  fixedCommand`kafka-lab init --like topics.txt`,
];

/**
 * A connection to a real broker, for `init --like` and `lab run --real`. The library handles the socket, TLS and SASL.
 * The messages are encoded here, because the library lacks the versions of older brokers and does not read features.
 */
export class BrokerConnection {
  versions: Response<'ApiVersions'> = { errorCode: 'NONE', apiKeys: [] };
  private readonly options: ClientOptions & typeof defaults;
  private socket: Socket | undefined;

  constructor(
    readonly address: Address,
    options: ClientOptions,
  ) {
    this.options = { ...defaults, ...options };
  }

  /** Connects, runs the action, and closes the connection. @throws ConnectionError */
  async whileConnected<T>(action: (connection: BrokerConnection) => Promise<T>): Promise<T> {
    try {
      await this.withRetries(async () => undefined);
      return await action(this);
    } finally {
      this.socket?.close();
    }
  }

  /** Whether the address accepts connections. A frozen broker does so too. */
  async isListening(): Promise<boolean> {
    const socket = await Socket.open(this.address, this.options).catch(() => undefined);
    socket?.close();
    return socket !== undefined;
  }

  /** The highest version of a request that both sides have; undefined if there is none. */
  maxVersionOf(name: SentApi): number | undefined {
    const offered = this.versions.apiKeys.find(({ apiKey }) => apiKey === apiKeys[name]);
    if (!offered || offered.minVersion > highestVersions[name]) return undefined;
    return Math.min(offered.maxVersion, highestVersions[name]);
  }

  /** Sends a request if the broker offers it. Errors inside the response are returned. @throws ConnectionError */
  sendRequest<A extends SentApi>(name: A, request: Request<A>): Promise<Response<A>> {
    return this.withRetries((socket) => {
      const version = this.maxVersionOf(name);
      if (version === undefined)
        throw new ConnectionError(['the broker does not offer the request {0}', name], 'not offered');
      return socket.send(name, version, request);
    });
  }

  private async withRetries<T>(action: (socket: Socket) => Promise<T>): Promise<T> {
    const deadline = stopwatchMs() + this.options.apiTimeout;
    for (let retry = 0; ; retry++) {
      try {
        this.socket ??= await this.connect();
        return await action(this.socket);
      } catch (error) {
        if (!(error instanceof ConnectionError) || error.kind === 'not offered') throw error;
        this.socket?.close();
        this.socket = undefined;
        const hasAnswered = this.versions.apiKeys.length > 0;
        const mayHelp = error.kind === 'lost' || (error.kind === 'timeout' && hasAnswered);
        const retries = Math.min(this.options.retries, hasAnswered ? Infinity : retriesBeforeFirstAnswer);
        const waitMs = Math.min(backoffMs.first * 2 ** retry, backoffMs.max);
        if (!mayHelp || retry >= retries || stopwatchMs() + waitMs >= deadline) throw error;
        await sleep(waitMs);
      }
    }
  }

  /**
   * Java's client offers the first key whose issuer the broker asks for. Node does not show those issuers, so the keys
   * are tried. With TLS 1.3, a refusal arrives only with the first request.
   */
  private async connect(): Promise<Socket> {
    const { tls, otherTls = [] } = this.options;
    let failure: unknown;
    for (const each of [tls, ...otherTls]) {
      let socket: Socket | undefined;
      try {
        socket = await Socket.open(this.address, { ...this.options, ...(each && { tls: each }) });
        const software = { clientSoftwareName: 'kafka-lab', clientSoftwareVersion: '1' };
        this.versions = await socket.send('ApiVersions', highestVersions.ApiVersions, software);
        return socket;
      } catch (error) {
        socket?.close();
        failure = error;
        if (error instanceof ConnectionError && error.kind === 'timeout') break;
      }
    }
    throw failure;
  }
}

/** One connection of the library. It cannot be used again after a failure. */
class Socket {
  /** The first error. It is kept because the library gives a waiting request only "connection closed". */
  private failure: unknown;

  private constructor(
    private readonly kafka: typeof Library,
    private readonly connection: Library.Connection,
    private readonly requestTimeout: number,
  ) {
    connection.on('error', (error) => (this.failure ??= error));
  }

  static async open({ host, port }: Address, options: ClientOptions & typeof defaults): Promise<Socket> {
    // scripts/build/kafkaClient.mjs bundles the library.
    const kafka = await loadKafkaLibrary();
    const { tls, sasl, connectTimeout, requestTimeout } = options;
    const connection = new kafka.Connection('kafka-lab', {
      ...(tls && { tls }),
      ...(sasl && { sasl }),
      connectTimeout,
      requestTimeout: longestTimerMs,
      // If this is true, the library sends the host name in the TLS handshake (SNI). SNI allows no IP address.
      tlsServerName: isIP(host) === 0,
    });
    const socket = new Socket(kafka, connection, requestTimeout);
    try {
      await connection.connect(host, port);
      return socket;
    } catch (error) {
      socket.close();
      throw toConnectionError(socket.failure ?? error);
    }
  }

  close(): void {
    Promise.resolve(this.connection.close()).catch(() => undefined);
    this.connection.socket?.destroy();
  }

  send<A extends SentApi>(name: A, version: number, request: Request<A>): Promise<Response<A>> {
    const { connection, requestTimeout } = this;
    const schema = messages.get(apiKeys[name])!();
    const isFlexible = version >= schema.flexibleFrom;
    const body = new MessageWriter();
    codecOf(schema.request, version, isFlexible).write(body, request);
    const read = (bytes: Buffer) => {
      if (name === 'ApiVersions' && bytes.readInt16BE() === errorCodes.UNSUPPORTED_VERSION)
        throw new ConnectionError(['the broker is older than Kafka 2.4. {0}', savedOutputAdvice], 'refused');
      return codecOf(schema.response, version, isFlexible).read(new MessageReader(bytes)) as Response<A>;
    };
    let timer: NodeJS.Timeout | undefined;
    return new Promise<Response<A>>((resolve, reject) => {
      const fail = (error: unknown) => reject(toConnectionError(this.failure ?? error));
      if (connection.socket.destroyed) return fail(new Error('Connection closed'));
      timer = setTimeout(
        () => reject(new ConnectionError(['no answer to {0} within {1} ms', name, requestTimeout], 'timeout')),
        Math.min(requestTimeout, longestTimerMs),
      );
      connection.send(
        schema.key,
        version,
        () => this.kafka.Writer.create().append(Buffer.from(body.toBuffer())),
        (_id, _key, _version, reader) => read(reader.buffer.buffer),
        // Whether the headers of the request and of the response have tagged fields.
        isFlexible,
        isFlexible && name !== 'ApiVersions',
        (error, response) => (error ? fail(error) : resolve(response!)),
      );
    }).finally(() => clearTimeout(timer));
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
  const isLost = /Connection closed|ECONNRESET|ECONNREFUSED|EPIPE/.test(all) && !/SASL|ALERT/.test(all);
  const guessedKind = isLost ? 'lost' : 'refused';
  const kind = cause instanceof ConnectionError ? cause.kind : guessedKind;
  return new ConnectionError(help ? ['{0}. {1}', problem, help] : problem, kind);
}
