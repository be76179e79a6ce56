import { readFileSync } from 'node:fs';
import { rootCertificates } from 'node:tls';

/** The certificates that Node trusts by default. The launcher has hidden those of NODE_EXTRA_CA_CERTS from Node. */
export function trustedCertificates(): readonly string[] {
  try {
    return [...rootCertificates, readFileSync(process.env.NODE_EXTRA_CA_CERTS ?? '', 'utf8')];
  } catch {
    return rootCertificates;
  }
}
