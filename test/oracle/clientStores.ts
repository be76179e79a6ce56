import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const storePassword = 'st0re-secret';

const withOpenssl = `
new() { name=$1; shift; openssl req -x509 -days 2 -nodes -subj /CN=$name -keyout $name.key -out $name.crt "$@"; }
ec='-newkey ec -pkeyopt ec_paramgen_curve:prime256v1'
signed='-CA ca.crt -CAkey ca.key -addext basicConstraints=CA:false'
new ca -newkey rsa:2048
new broker $ec $signed -addext subjectAltName=DNS:localhost
new reader $ec $signed
for name in broker reader; do
  openssl pkcs12 -export -in $name.crt -inkey $name.key -certfile ca.crt -passout pass:$secret -out $name.p12
done
openssl pkcs12 -export -nokeys -in ca.crt -passout pass:$secret -out trust.p12
openssl pkcs8 -topk8 -in reader.key -passout pass:$secret | cat - ca.crt reader.crt > reader.pem`;
const withKeytool = `
for type in jks pkcs12; do
  keytool -importcert -noprompt -file ca.crt -storetype $type -keystore trust.$type -storepass $secret
done
keytool -importkeystore -srckeystore reader.p12 -srcstorepass $secret -srcalias 1 \\
  -deststoretype jks -destkeystore reader.jks -deststorepass $secret -destkeypass key-$secret`;

/**
 * Creates a certificate authority, keystores and truststores in a folder. The authority signs certificates for a broker
 * at localhost and for the user CN=reader.
 * @returns the user's TLS settings for each kind of store
 */
export function makeStores(folder: string, hasKeytool: boolean): Readonly<Record<string, readonly string[]>> {
  const script = `secret=${storePassword}${withOpenssl}${hasKeytool ? withKeytool : ''}`;
  execFileSync('bash', ['--norc', '-ec', script], { cwd: folder, stdio: 'pipe' });
  const asPropertyValue = (file: string) => readFileSync(join(folder, file), 'utf8').trim().replaceAll('\n', ' \\\n  ');
  const locations = (truststore: string, keystore: string) => [
    `ssl.truststore.location=${join(folder, truststore)}`,
    `ssl.keystore.location=${join(folder, keystore)}`,
  ];
  const passwords = [`ssl.truststore.password=${storePassword}`, `ssl.keystore.password=${storePassword}`];
  return {
    'PEM files': [...locations('ca.crt', 'reader.pem'), `ssl.key.password=${storePassword}`],
    'PEM in the settings': [
      `ssl.truststore.certificates=${asPropertyValue('ca.crt')}`,
      `ssl.keystore.certificate.chain=${asPropertyValue('reader.crt')}`,
      `ssl.keystore.key=${asPropertyValue('reader.key')}`,
    ],
    PKCS12: [...locations(hasKeytool ? 'trust.pkcs12' : 'trust.p12', 'reader.p12'), ...passwords],
    ...(hasKeytool && {
      JKS: [...locations('trust.jks', 'reader.jks'), ...passwords, `ssl.key.password=key-${storePassword}`],
    }),
  };
}
