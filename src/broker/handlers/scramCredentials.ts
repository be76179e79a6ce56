import { credentialOf } from '../../cluster/scram';
import type { ClusterView } from '../../model/turn';
import { type Failure, failure, noError } from '../../protocol/errors';
import type { ScramCredentialDeletion, ScramCredentialUpsertion } from '../../protocol/messages/security';
import type { Handler } from '../handler';

const [minIterations, maxIterations] = [4096, 16_384];

/** DescribeUserScramCredentials: the mechanisms of each user, without secrets. */
export const describeUserScramCredentialsHandler: Handler<'DescribeUserScramCredentials'> = {
  by: 'broker',
  answer: (view, { users }) => {
    const credentials = view.scramCredentials();
    const { userOrder, mechanisms } = view.controller.users;
    const asked = (users ?? []).map(({ name }) => name);
    const areAll = asked.length === 0;
    const names = new Set(areAll ? credentials.map(({ name }) => name) : asked);
    const results = userOrder([...names], areAll).map((user) => {
      const isAskedTwice = asked.indexOf(user) !== asked.lastIndexOf(user);
      const credentialInfos = mechanisms.flatMap((mechanism) =>
        credentials
          .filter((credential) => credential.name === user && credential.mechanism === mechanism)
          .map(({ iterations }) => ({ mechanism, iterations })),
      );
      if (isAskedTwice) {
        const message = `Cannot describe SCRAM credentials for the same user twice in a single request: ${user}`;
        return { user, ...failure('DUPLICATE_RESOURCE', message), credentialInfos: [] };
      }
      const missing = `Attempt to describe a user credential that does not exist: ${user}`;
      const found = credentialInfos.length > 0 ? noError : failure('RESOURCE_NOT_FOUND', missing);
      return { user, ...found, credentialInfos };
    });
    return { errorCode: 'NONE', errorMessage: null, results };
  },
};

/** AlterUserScramCredentials: applies either all changes of a user or none. */
export const alterUserScramCredentialsHandler: Handler<'AlterUserScramCredentials'> = {
  by: 'controller',
  changesMetadata: true,
  fail: (view, { deletions, upsertions }, failed) =>
    view.controller.isWaitedFor
      ? undefined
      : { results: usersOf(deletions, upsertions).map((user) => ({ user, ...failed })) },
  answer: (turn, { deletions, upsertions }) => ({
    results: usersOf(deletions, upsertions).map((user) => {
      const isHis = ({ name }: { readonly name: string }) => name === user;
      const [deleted, upserted] = [deletions.filter(isHis), upsertions.filter(isHis)];
      const problem = alterationProblem(turn, deleted, upserted);
      if (problem) return { user, ...problem };
      for (const { name, mechanism } of deleted)
        turn.emit({ type: 'RemoveUserScramCredentialRecord', name, mechanism });
      for (const upsertion of upserted) turn.emit({ type: 'UserScramCredentialRecord', ...credentialOf(upsertion) });
      return { user, ...noError };
    }),
  }),
};

type Named = readonly { readonly name: string }[];
const usersOf = (...changes: readonly Named[]) => [...new Set(changes.flat().map(({ name }) => name))];

/**
 * Why a user's credentials can't be changed like this. KRaft checks the changes one by one, so it reports a missing
 * credential before a duplicate change (ScramControlManager). ZooKeeper's brokers check them together (ZkAdminManager).
 */
function alterationProblem(
  view: ClusterView,
  deletions: readonly ScramCredentialDeletion[],
  upsertions: readonly ScramCredentialUpsertion[],
): Failure | undefined {
  const has = ({ name, mechanism }: ScramCredentialDeletion) =>
    view.scramCredentials().some((credential) => credential.name === name && credential.mechanism === mechanism);
  const missing = (deletion: ScramCredentialDeletion) =>
    has(deletion)
      ? undefined
      : failure('RESOURCE_NOT_FOUND', 'Attempt to delete a user credential that does not exist');
  const twice = failure('DUPLICATE_RESOURCE', 'A user credential cannot be altered twice in the same request');
  const changes = [...deletions, ...upsertions];
  // An unknown mechanism is still the number from the request.
  if (changes.some(({ mechanism }) => typeof mechanism === 'number'))
    return failure('UNSUPPORTED_SASL_MECHANISM', 'Unknown SCRAM mechanism');
  if (view.controller.users.altersUsersOnce) {
    const [first] = changes;
    if (!first) return undefined;
    const wrong = 'iterations' in first ? unacceptable(first as ScramCredentialUpsertion) : missing(first);
    return wrong ?? (changes.length > 1 ? twice : undefined);
  }
  const mechanisms = new Set(changes.map(({ mechanism }) => mechanism));
  for (const upsertion of upsertions) {
    const wrong = unacceptable(upsertion);
    if (wrong) return wrong;
  }
  if (mechanisms.size < changes.length) return twice;
  return deletions.map(missing).find((each) => each !== undefined);
}

function unacceptable({ name, iterations }: ScramCredentialUpsertion): Failure | undefined {
  if (name === '') return failure('UNACCEPTABLE_CREDENTIAL', 'Username must not be empty');
  if (iterations < minIterations) return failure('UNACCEPTABLE_CREDENTIAL', 'Too few iterations');
  return iterations > maxIterations ? failure('UNACCEPTABLE_CREDENTIAL', 'Too many iterations') : undefined;
}
