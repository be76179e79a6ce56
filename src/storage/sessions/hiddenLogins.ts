import { toBytes, toText } from '../../base/bytes';

const secretName = /[\w.-]*\.(?:password|secret|jaas\.config|keystore\.key|user\.info|token)/;
/** A backslash at the end of a line continues the value. */
const propertyValue = /(?:\\\r\n|\\[\s\S]|[^\\\r\n])+/;
const secretProperty = new RegExp(`^([ \\t]*${secretName.source}[=: \\t])${propertyValue.source}`, 'gm');

/**
 * A file without the secret values of its properties. Users pass the files of their real clients to --command-config,
 * and the simulation needs no login.
 */
export function withHiddenLogins(file: Uint8Array): Uint8Array {
  return toBytes(toText(file, 'latin1').replace(secretProperty, '$1hidden'), 'latin1');
}
