import { isUtf8 } from 'node:buffer';
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, rootCertificates, type ConnectionOptions as TlsOptions } from 'node:tls';
import type { SASLOptions } from '@platformatic/kafka';
import { javaHashMapOrder } from '../../../../base/jvm/hashOrder';
import { fileSystem } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import { pathToOpen } from '../../../../host/process/commandState';
import { fileBytes } from '../../../common/command/arguments/fileBytes';
import { propertiesIn } from '../../../common/command/arguments/propertiesFile';
import { CliRefusal } from '../../../common/command/context';
import { type ClientOptions, savedOutputAdvice } from '../../../common/wire/brokerConnection';
import { type KeyStore, readStore } from './stores';

type Settings = ReadonlyMap<string, string>;

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];
const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

/**
 * Reads the TLS, SASL and timeout settings from a client.properties of Kafka's tools. Error messages never contain a
 * secret.
 * @throws CliRefusal that names the setting to correct
 */
export async function connectionOptions(invocation: Invocation, file: string): Promise<ClientOptions> {
  const properties = propertiesIn(fileBytes(file), file);
  const settings: Settings = new Map([...properties].map(([name, value]) => [name, valueOfSetting(name, value)]));
  for (const [name, value] of settings)
    if (settings.has('config.providers') && /^(?:ssl|sasl)\./.test(name) && /\$\{\w+:/.test(value))
      throw new CliRefusal(['{0} uses a config provider. Write the value itself into a copy of {1}', name, file]);
  const protocol = (settings.get('security.protocol') ?? 'PLAINTEXT').toUpperCase();
  if (!protocols.includes(protocol))
    throw new CliRefusal(['security.protocol must be one of {0}', protocols.join(', ')]);
  const requestTimeout = Number(settings.get('request.timeout.ms'));
  const apiTimeout = Number(settings.get('default.api.timeout.ms'));
  const retries = Number(settings.get('retries'));
  return {
    ...(apiTimeout > 0 && { apiTimeout }),
    ...(retries >= 0 && { retries }),
    ...(requestTimeout > 0 && { requestTimeout }),
    ...(protocol.startsWith('SASL') && { sasl: saslOptions(settings) }),
    ...(protocol.endsWith('SSL') && (await tlsOptions(invocation, settings))),
  };
}

function valueOfSetting(name: string, value: string): string {
  // Unlike `trim`, Java keeps the byte A0, with which a character in UTF-8 may end.
  const trimmed = value.replace(/^[ \t\r\n]+|[ \t\r\n]+$/g, '');
  // A path in UTF-8 names a file only if it stays in UTF-8.
  const bytes = Buffer.from(trimmed, 'latin1');
  const isUtf8Path = name.endsWith('.location') && bytes.toString('latin1') === trimmed && isUtf8(bytes);
  return isUtf8Path ? bytes.toString() : trimmed;
}

/** A comment, a text in quotes, "=", or a word of a JAAS line. */
const jaasToken = /\/\*[\s\S]*?(?:\*\/|$)|\/\/.*|"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|=|(?:(?!\/[*/])[^ \t\r\n;="'])+/g;
const jaasEscapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', f: '\f', b: '\b', v: '\v' };

/** The options of a JAAS line, such as username="kim". */
function jaasOptions(line: string): Readonly<Record<string, string | undefined>> {
  const tokens = (line.match(jaasToken) ?? []).filter((token) => !/^\/[*/]/.test(token));
  const textOf = (token: string) =>
    /^["']/.test(token) ? token.slice(1, -1).replaceAll(/\\(.)/g, (_, each) => jaasEscapes[each] ?? each) : token;
  const options: Record<string, string> = {};
  for (const [at, token] of tokens.entries()) {
    if (token === '=' && at > 0) options[textOf(tokens[at - 1]!)] = textOf(tokens[at + 1] ?? '');
  }
  return options;
}

function saslOptions(settings: Settings): SASLOptions {
  const configuredName = settings.get('sasl.mechanism') ?? 'GSSAPI';
  const mechanism = mechanisms.find((each) => each === configuredName.toUpperCase());
  if (!mechanism)
    throw new CliRefusal([
      'sasl.mechanism is {0}, but only {1} work here. {2}',
      configuredName,
      mechanisms.join(', '),
      savedOutputAdvice,
    ]);
  const { username, password, tokenauth } = jaasOptions(settings.get('sasl.jaas.config') ?? '');
  if (tokenauth === 'true') throw new CliRefusal(['Delegation tokens do not work here. {0}', savedOutputAdvice]);
  if (!username || !password)
    throw new CliRefusal(['sasl.jaas.config is missing or incomplete. It needs: username="..." password="...";']);
  return { mechanism, username, password };
}

async function tlsOptions(
  invocation: Invocation,
  settings: Settings,
): Promise<Pick<ClientOptions, 'tls' | 'otherTls'>> {
  const ca = [...((await readStore(settings, 'ssl.truststore'))?.certificates ?? trustedCertificates(invocation))];
  if (ca.length === 0) throw new CliRefusal(['The trust store has no certificate. Check ssl.truststore.location']);
  const keyStore = await readStore(settings, 'ssl.keystore');
  // Java trusts every certificate of a trust store, not only the roots.
  const trust = { ca, allowPartialTrustChain: true };
  const optionsWith = (identity: TlsOptions): TlsOptions => ({
    secureContext: createSecureContext({ ...trust, ...identity }),
    ...(settings.get('ssl.endpoint.identification.algorithm') === '' && { checkServerIdentity: () => undefined }),
  });
  try {
    const [first = {}, ...others] = keyStore ? clientIdentities(keyStore, settings.get('ssl.key.password')) : [];
    return { tls: optionsWith(first), otherTls: others.map(optionsWith) };
  } catch (error) {
    throw new CliRefusal(['The key store cannot be used ({0}). Check ssl.key.password', (error as Error).message]);
  }
}

/** The types of keys in the order in which a Java broker asks for them. */
const keyTypes = ['ec', 'ed25519', 'ed448', 'rsa'];

/**
 * The client's keys with their certificates, in the order in which Java's key manager tries them: by the type of the
 * key, and then as a HashMap orders the aliases.
 */
function clientIdentities({ keys, certificates }: KeyStore, passphrase = ''): readonly TlsOptions[] {
  const aliases = javaHashMapOrder(keys.map(({ alias }) => alias));
  const parsed = certificates.map((each) => new X509Certificate(each));
  const identities = keys.map(({ alias, key }) => {
    const privateKey = createPrivateKey({ key, passphrase });
    // TLS needs the key's own certificate first and then its issuers, but a key store may have any order.
    const chain = new Set(parsed.filter((each) => each.checkPrivateKey(privateKey)).slice(0, 1));
    for (const certificate of chain) {
      const issuer = parsed.find((each) => certificate.checkIssued(each));
      if (issuer) chain.add(issuer);
    }
    const typeRank = keyTypes.indexOf(privateKey.asymmetricKeyType ?? '');
    const rank = (typeRank < 0 ? keyTypes.length : typeRank) * keys.length + aliases.indexOf(alias);
    return { rank, options: { key, passphrase, cert: [...chain].join('') } };
  });
  return identities.sort((one, other) => one.rank - other.rank).map(({ options }) => options);
}

/**
 * Node's root certificates, plus those in the file that the variable NODE_EXTRA_CA_CERTS names. Node has not loaded
 * that file, because bin/kafka-lab.cjs clears the variable while Node starts. A missing or unreadable file is ignored.
 */
function trustedCertificates(invocation: Invocation): readonly string[] {
  try {
    return [...rootCertificates, fileSystem().readText(pathToOpen(invocation.environment.NODE_EXTRA_CA_CERTS ?? ''))];
  } catch {
    return rootCertificates;
  }
}
