import { type Failure, failure, noError } from '../../../base/protocol/errors';
import type { ScramCredentialDeletion, ScramCredentialUpsertion } from '../../../base/protocol/messages/security';
import { credentialOf, maxIterations, minIterations } from '../../cluster/scram';
import type { ClusterView } from '../../model/turn';
import { readZnode } from '../../model/znodeUse';
import type { Handler } from '../handler';

/** DescribeUserScramCredentials: the mechanisms of each user, without secrets. */
export const describeUserScramCredentialsHandler: Handler<'DescribeUserScramCredentials'> = {
  answeredBy: 'receiving-node-read-only',
  answer: (view, { users }) => {
    readZnode(view);
    const credentials = view.scramCredentials();
    const { userOrder, mechanisms } = view.controller.users; // ZooKeeper mode and KRaft order the response differently.
    const requestedUsers = (users ?? []).map(({ name }) => name);
    const listsAllUsers = requestedUsers.length === 0;
    const names = new Set(listsAllUsers ? credentials.map(({ name }) => name) : requestedUsers);
    const results = userOrder([...names], listsAllUsers).map((user) => {
      const isDuplicate = requestedUsers.indexOf(user) !== requestedUsers.lastIndexOf(user);
      const credentialInfos = mechanisms.flatMap((mechanism) =>
        credentials
          .filter((credential) => credential.name === user && credential.mechanism === mechanism)
          .map(({ iterations }) => ({ mechanism, iterations })),
      );
      if (isDuplicate) {
        const message = `Cannot describe SCRAM credentials for the same user twice in a single request: ${user}`;
        return { user, ...failure('DUPLICATE_RESOURCE', message), credentialInfos: [] };
      }
      const notFoundMessage = `Attempt to describe a user credential that does not exist: ${user}`;
      const status = credentialInfos.length > 0 ? noError : failure('RESOURCE_NOT_FOUND', notFoundMessage);
      return { user, ...status, credentialInfos };
    });
    return { errorCode: 'NONE', errorMessage: null, results };
  },
};

/** AlterUserScramCredentials: applies either all changes of a user or none. */
export const alterUserScramCredentialsHandler: Handler<'AlterUserScramCredentials'> = {
  answeredBy: 'controller',
  changesMetadata: true,
  // The response if no controller answers. Undefined: the broker keeps waiting, so the client times out.
  errorResponse: (view, { deletions, upsertions }, failed) =>
    view.controller.brokersWaitForController
      ? undefined
      : { results: usersOf(deletions, upsertions).map((user) => ({ user, ...failed })) },
  answer: (turn, { deletions, upsertions }) => ({
    results: usersOf(deletions, upsertions).map((user) => {
      const isForUser = ({ name }: { readonly name: string }) => name === user;
      const [deleted, upserted] = [deletions.filter(isForUser), upsertions.filter(isForUser)];
      const problem = alterationProblem(turn, deleted, upserted);
      if (problem) return { user, ...problem };
      for (const { name, mechanism } of deleted)
        turn.emit({ type: 'RemoveUserScramCredentialRecord', name, mechanism });
      for (const upsertion of upserted) turn.emit({ type: 'UserScramCredentialRecord', ...credentialOf(upsertion) });
      return { user, ...noError };
    }),
  }),
};

type UserChanges = readonly { readonly name: string }[];
const usersOf = (...changes: readonly UserChanges[]) => [...new Set(changes.flat().map(({ name }) => name))];

/**
 * Why a user's credentials can't be changed like this. KRaft checks the changes one by one, so it reports a missing
 * credential before a duplicate change (ScramControlManager). In ZooKeeper mode, brokers check them together
 * (ZkAdminManager).
 */
function alterationProblem(
  view: ClusterView,
  deletions: readonly ScramCredentialDeletion[],
  upsertions: readonly ScramCredentialUpsertion[],
): Failure | undefined {
  const hasCredential = ({ name, mechanism }: ScramCredentialDeletion) =>
    view.scramCredentials().some((credential) => credential.name === name && credential.mechanism === mechanism);
  const deletionProblem = (deletion: ScramCredentialDeletion) =>
    hasCredential(deletion)
      ? undefined
      : failure('RESOURCE_NOT_FOUND', 'Attempt to delete a user credential that does not exist');
  const duplicateError = failure('DUPLICATE_RESOURCE', 'A user credential cannot be altered twice in the same request');
  const changes = [...deletions, ...upsertions];
  // The decoder converts known mechanisms to names. An unknown mechanism remains a number.
  if (changes.some(({ mechanism }) => typeof mechanism === 'number'))
    return failure('UNSUPPORTED_SASL_MECHANISM', 'Unknown SCRAM mechanism');
  // KRaft (`rejectsDuplicateUsers`) allows one change per user. ZooKeeper mode allows one per mechanism of a user.
  if (view.controller.users.rejectsDuplicateUsers) {
    const [first] = changes;
    if (!first) return undefined;
    const problem =
      'iterations' in first ? upsertionProblem(first as ScramCredentialUpsertion) : deletionProblem(first);
    return problem ?? (changes.length > 1 ? duplicateError : undefined);
  }
  const mechanisms = new Set(changes.map(({ mechanism }) => mechanism));
  for (const upsertion of upsertions) {
    const problem = upsertionProblem(upsertion);
    if (problem) return problem;
  }
  if (mechanisms.size < changes.length) return duplicateError;
  return deletions.map(deletionProblem).find((each) => each !== undefined);
}

function upsertionProblem({ name, iterations }: ScramCredentialUpsertion): Failure | undefined {
  if (name === '') return failure('UNACCEPTABLE_CREDENTIAL', 'Username must not be empty');
  if (iterations < minIterations) return failure('UNACCEPTABLE_CREDENTIAL', 'Too few iterations');
  return iterations > maxIterations ? failure('UNACCEPTABLE_CREDENTIAL', 'Too many iterations') : undefined;
}
