import { fileBytes } from '../../../common/command/arguments/fileBytes';
import { CliRefusal } from '../../../common/command/context';

/** The first four bytes of a JKS file, in hexadecimal. */
const jksMagic = 'feedfeed';

/** The certificates and private keys of a key store or trust store, each as PEM. */
export interface KeyStore {
  readonly certificates: readonly string[];
  /** A key of a PEM file has the alias ''. */
  readonly keys: readonly { readonly alias: string; readonly key: string }[];
}

/**
 * Reads a client's trust store or key store: PEM in the settings themselves, or a file in PEM, PKCS12 or JKS. The
 * content of the file decides its type, because Java also opens a PKCS12 file when the configured type is JKS, the
 * default.
 * @returns undefined if the settings have no such store
 */
export async function readStore(
  settings: ReadonlyMap<string, string>,
  name: 'ssl.truststore' | 'ssl.keystore',
): Promise<KeyStore | undefined> {
  const inlinePems = ['certificates', 'certificate.chain', 'key'].map((part) => settings.get(`${name}.${part}`) ?? '');
  const file = settings.get(`${name}.location`);
  if (!file) return inlinePems.some(Boolean) ? parsePem(inlinePems.join('\n')) : undefined;
  const bytes = Buffer.from(fileBytes(file));
  if (bytes.includes('-----BEGIN ')) return parsePem(bytes.toString('latin1'));
  const password = settings.get(`${name}.password`);
  try {
    if (bytes.toString('hex', 0, 4) === jksMagic) {
      const entries = (await import('jks-js')).toPem(bytes, password, settings.get('ssl.key.password'));
      return merged(Object.entries(entries).map(([alias, entry]) => parsePem(Object.values(entry).join('\n'), alias)));
    }
    const { asn1, pem, pkcs12, pki } = await import('node-forge');
    const { safeContents } = pkcs12.pkcs12FromAsn1(asn1.fromDer(bytes.toString('latin1')), password ?? '');
    const bags = safeContents.flatMap(({ safeBags }) => safeBags);
    const pemOf = (bag: (typeof bags)[number]) => {
      if (bag.cert) return pki.certificateToPem(bag.cert);
      if (bag.key) return pki.privateKeyToPem(bag.key);
      // node-forge parses only RSA. For other algorithms, the bag has only the ASN.1 data.
      const type = bag.type === pki.oids.certBag ? 'CERTIFICATE' : 'PRIVATE KEY';
      return pem.encode({ type, body: asn1.toDer(bag.asn1).getBytes() });
    };
    return merged(bags.map((bag) => parsePem(pemOf(bag), bag.attributes.friendlyName?.[0]?.toLowerCase())));
  } catch (error) {
    throw new CliRefusal([
      '{0} cannot be opened ({1}). Check {2}.password. {2}.location must name a file in PEM, PKCS12 or JKS',
      file,
      (error as Error).message.split('\n')[0]!,
      name,
    ]);
  }
}

function merged(parts: readonly KeyStore[]): KeyStore {
  return { certificates: parts.flatMap((part) => part.certificates), keys: parts.flatMap((part) => part.keys) };
}

/**
 * Splits PEM text into certificates and keys. It restores the line breaks, because a value in a properties file loses
 * them.
 */
function parsePem(text: string, alias = ''): KeyStore {
  const blocks = [...text.matchAll(/-----BEGIN ([A-Z ]+)-----([^-]+)-----END/g)];
  const blocksOfKind = (kind: string) =>
    blocks
      .filter(([, label]) => label!.endsWith(kind))
      .map(([, label, body]) => {
        const lines = body!.replaceAll(/\s/g, '').replaceAll(/.{1,64}/g, '$&\n');
        return `-----BEGIN ${label}-----\n${lines}-----END ${label}-----\n`;
      });
  return {
    certificates: blocksOfKind('CERTIFICATE'),
    keys: blocksOfKind('PRIVATE KEY').map((key) => ({ alias, key })),
  };
}
