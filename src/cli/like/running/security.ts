import { createPrivateKey, X509Certificate } from 'node:crypto';
import { createSecureContext, type ConnectionOptions as TlsOptions } from 'node:tls';
import type { ConnectionOptions, SASLOptions } from '@platformatic/kafka';
import { parseProperties } from '../../../jvm/properties';
import { normalizedText } from '../../../labs/textEncoding';
import { trustedCertificates } from '../../../runtime/trustedCertificates';
import type { Message } from '../../../text/phrase';
import { CliRefusal } from '../../context';
import { fileBytes } from '../fileBytes';
import { type KeyStore, readStore } from './stores';

type Settings = ReadonlyMap<string, string>;

const protocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];
const mechanisms = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;

/** Advice for a user whose cluster cannot be read directly. */
export const savedOutputAdvice: Message = [
  "Save the output of Kafka's own tools and copy that: kafka-lab init --like topics.txt",
];

/**
 * Reads the TLS, SASL and timeout settings from a client.properties of Kafka's tools. Error messages never contain a
 * secret.
 * @throws CliRefusal that names the setting to correct
 */
export async function connectionOptions(file: string): Promise<ConnectionOptions> {
  const parsed = parseProperties(normalizedText(fileBytes(file)));
  if (parsed.kind === 'error') throw new CliRefusal(['{0} cannot be read: {1}', file, parsed.message]);
  const settings: Settings = new Map([...parsed.properties].map(([name, value]) => [name, value.trim()]));
  for (const [name, value] of settings)
    if (settings.has('config.providers') && /^(?:ssl|sasl)\./.test(name) && /\$\{\w+:/.test(value))
      throw new CliRefusal(['{0} uses a config provider. Write the value itself into a copy of {1}', name, file]);
  const protocol = (settings.get('security.protocol') ?? 'PLAINTEXT').toUpperCase();
  if (!protocols.includes(protocol))
    throw new CliRefusal(['security.protocol must be one of {0}', protocols.join(', ')]);
  const requestTimeout = Number(settings.get('request.timeout.ms'));
  return {
    ...(requestTimeout > 0 && { requestTimeout }),
    ...(protocol.startsWith('SASL') && { sasl: saslOptions(settings) }),
    ...(protocol.endsWith('SSL') && { tls: await tlsOptions(settings) }),
  };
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
  // A JAAS option: name=value. The value is in double quotes, in single quotes, or bare. Each form has its own group.
  const option = /(\w+)\s*=\s*(?:"((?:[^"\\]|\\.)*)"|'((?:[^'\\]|\\.)*)'|([^\s;]+))/g;
  const { username, password, tokenauth } = Object.fromEntries(
    [...(settings.get('sasl.jaas.config') ?? '').matchAll(option)].map(([, name, ...valueGroups]) => [
      name!,
      valueGroups.join('').replaceAll(/\\(.)/g, '$1'),
    ]),
  );
  if (tokenauth === 'true') throw new CliRefusal(['Delegation tokens do not work here. {0}', savedOutputAdvice]);
  if (!username || !password)
    throw new CliRefusal(['sasl.jaas.config is missing or incomplete. It needs: username="..." password="...";']);
  return { mechanism, username, password };
}

async function tlsOptions(settings: Settings): Promise<TlsOptions> {
  const ca = [...((await readStore(settings, 'ssl.truststore'))?.certificates ?? trustedCertificates())];
  if (ca.length === 0) throw new CliRefusal(['The trust store has no certificate. Check ssl.truststore.location']);
  const keyStore = await readStore(settings, 'ssl.keystore');
  // Java trusts every certificate of a trust store, not only the roots.
  const trust = { ca, allowPartialTrustChain: true };
  try {
    return {
      secureContext: createSecureContext({
        ...trust,
        ...(keyStore && clientIdentity(keyStore, settings.get('ssl.key.password'))),
      }),
      ...(settings.get('ssl.endpoint.identification.algorithm') === '' && { checkServerIdentity: () => undefined }),
    };
  } catch (error) {
    throw new CliRefusal(['The key store cannot be used ({0}). Check ssl.key.password', (error as Error).message]);
  }
}

/** The client's key and certificates. TLS needs the key's own certificate first, but a key store may have any order. */
function clientIdentity({ keys: [key], certificates }: KeyStore, passphrase = ''): TlsOptions {
  if (key === undefined) return {};
  const privateKey = createPrivateKey({ key, passphrase });
  const keyCertificates = certificates.filter((each) => new X509Certificate(each).checkPrivateKey(privateKey));
  return { key, passphrase, cert: [...new Set([...keyCertificates, ...certificates])].join('') };
}
