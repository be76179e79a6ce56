import { joinPhrases, type Phrase } from '../../base/text/phrase';
import type { SecurityRecordReaders } from '../model/records';
import { basicEvent, groupKeyOf } from './basicEvents';
import type { StoryEvent } from './event';

/** One event that says `what` happened to `subject`. Events with the same `groupKey` may be shown as one group. */
function userEvents(subject: Phrase, what: Phrase): readonly StoryEvent[] {
  const groupKey = groupKeyOf(what);
  return [basicEvent('config', subject, what, groupKey)];
}

const quotaNouns = { user: 'user {0}', 'client-id': 'client {0}', ip: 'address {0}' } as const;

/** The events of quotas, passwords and access control lists. */
export const userEventBuilders: SecurityRecordReaders<Iterable<StoryEvent>> = {
  ClientQuotaRecord({ entity, key, value }) {
    // A null name is the default entity. A null value means that the quota was removed.
    const entityNames = Object.entries(entity).map(
      ([type, name]): Phrase => [quotaNouns[type as keyof typeof quotaNouns], name ?? ['(default)']],
    );
    return userEvents(
      joinPhrases(entityNames, '{0}, {1}') ?? '',
      value === null ? ['{0} removed', key] : `${key}=${value}`,
    );
  },
  UserScramCredentialRecord: ({ name, mechanism }) =>
    userEvents(['user {0}', name], ['new password for {0}', mechanism]),
  RemoveUserScramCredentialRecord: ({ name, mechanism }) =>
    userEvents(['user {0}', name], ['password for {0} removed', mechanism]),
  AccessControlEntryRecord({ principal, host, operation, permissionType, resourceType, resourceName, patternType }) {
    const namePattern = patternType === 'PREFIXED' ? `${resourceName}*` : resourceName;
    const what: Phrase =
      host === '*'
        ? ['{0} {1} to {2}', permissionType, principal, operation]
        : ['{0} {1} to {2} from {3}', permissionType, principal, operation, host];
    return userEvents(`${resourceType} ${namePattern}`, what);
  },
  RemoveAccessControlEntryRecord: ({ resourceType, resourceName }) =>
    userEvents(`${resourceType} ${resourceName}`, ['an access control entry removed']),
};
