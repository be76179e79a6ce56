import { readFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';

/**
 * Node's root certificates, plus those in the file NODE_EXTRA_CA_CERTS. Node has not loaded that file, because
 * bin/kafka-lab.cjs clears the variable while Node starts.
 */
export function trustedCertificates(): readonly string[] {
  try {
    return [...rootCertificates, readFileSync(process.env.NODE_EXTRA_CA_CERTS ?? '', 'utf8')];
  } catch {
    return rootCertificates;
  }
}
