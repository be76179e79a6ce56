import { toBytes, toText } from '../../../base/bytes';
import { currentPlatform } from '../../../base/platform';
import type {
  DescribeUserScramCredentialsResult,
  ScramCredentialDeletion,
  ScramCredentialUpsertion,
} from '../../../base/protocol/messages/security';
import type { ScramMechanism } from '../../../base/protocol/security';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { spendWork, workUnitsPer } from '../../../base/workBudget';
import { maxIterations } from '../../../sim/cluster/scram';
import type { AdminClient } from '../adminClient';
import type { CallOptions } from '../adminSettings';
import { CallFailed, throwIfFailed } from '../callFailures';
import type { ClientRandom } from '../environment';

export interface NewPassword {
  readonly mechanism: ScramMechanism;
  readonly iterations: number;
  readonly password: string;
}

/**
 * Admin.describeUserScramCredentials. Without names it returns all users. The error of a single user is in its result.
 * @throws CallFailed
 */
export function* describeUserScramCredentials(
  admin: AdminClient,
  names: readonly string[],
  options: CallOptions = {},
): Waiting<readonly DescribeUserScramCredentialsResult[]> {
  const request = { users: names.map((name) => ({ name })) };
  // The first name is the method of Kafka's Admin, for timeout messages. The second name is the request's type.
  const described = yield* admin.call('describeUserScramCredentials', 'DescribeUserScramCredentials', request, options);
  throwIfFailed(described);
  return described.results;
}

/**
 * Admin.alterUserScramCredentials of one user. The client salts and hashes passwords itself and never sends them.
 * @throws CallFailed
 */
export function* alterUserScramCredentials(
  admin: AdminClient,
  user: string,
  deleted: readonly ScramMechanism[],
  passwords: readonly NewPassword[],
  options: CallOptions = {},
): Waiting<void> {
  // If a password is empty, the client still sends a request, but without this user's changes. Then it throws.
  const hasEmptyPassword = passwords.some(({ password }) => password === '');
  const upsertions = hasEmptyPassword
    ? []
    : passwords.map((each) => credentialForBroker(user, each, admin.environment.random));
  const deletions: readonly ScramCredentialDeletion[] = hasEmptyPassword
    ? []
    : deleted.map((mechanism) => ({ name: user, mechanism }));
  const request = { deletions, upsertions };
  const { results } = yield* admin.call('alterUserScramCredentials', 'AlterUserScramCredentials', request, options);
  if (hasEmptyPassword)
    throw new CallFailed({
      exception: 'org.apache.kafka.common.errors.UnacceptableCredentialException',
      message: 'Password must not be empty',
    });
  throwIfFailed(results[0]);
}

/** A broker refuses too many iterations without reading the hash, so such a password is not hashed. */
function credentialForBroker(name: string, password: NewPassword, random: ClientRandom): ScramCredentialUpsertion {
  const { iterations } = password;
  if (iterations <= maxIterations) return saltedCredential(name, password, random);
  return { ...saltedCredential(name, { ...password, iterations: 1 }, random), iterations };
}

/** ZooKeeper accepts any number of iterations, and Kafka's tool would calculate for minutes. */
const maxCalculatedIterations = 1_000_000;

/** For each mechanism: Node's name of the hash function, and the length of a hash in bytes. */
const digests = { 'SCRAM-SHA-256': ['sha256', 32], 'SCRAM-SHA-512': ['sha512', 64] } as const;

/**
 * A salted and hashed password, ready to be sent (ScramFormatter.saltedPassword). The default salt is random.
 * @throws LimitReached
 */
export function saltedCredential(
  name: string,
  { mechanism, iterations, password }: NewPassword,
  random: ClientRandom,
  salt = secureRandomText(random),
): ScramCredentialUpsertion {
  if (iterations > maxCalculatedIterations)
    throw new TranslatedCommandError([
      'This asks for {0} iterations, but a password can have at most 1,000,000.',
      iterations,
    ]);
  spendWork(iterations * workUnitsPer.hashIteration);
  const [digest, length] = digests[mechanism];
  const saltedPassword = currentPlatform().algorithms.pbkdf2(digest, password, salt, iterations, length);
  return { name, mechanism, iterations, salt, saltedPassword };
}

/** ScramFormatter.secureRandomBytes: writes a random number of 130 bits in base 36, and returns that text as bytes. */
function secureRandomText(random: ClientRandom): Uint8Array {
  const bits = random.bytes(17);
  bits[0]! &= 3; // Keeps 2 bits of the first byte: 2 + 16 * 8 = 130.
  return toBytes(BigInt(`0x${toText(bits, 'hex')}`).toString(36));
}
