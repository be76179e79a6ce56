import { type Definitions, errorFields, list, type ValuesOf } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
const aclResource = {
  resourceType: 'aclResourceType',
  resourceName: 'string',
  patternType: 'patternType!@1+=3',
} as const;

const aclEntry = {
  principal: 'string',
  host: 'string',
  operation: 'aclOperation',
  permissionType: 'aclPermissionType',
} as const;

const aclCreation = {
  resourceType: 'aclResourceType',
  resourceName: 'string',
  resourcePatternType: 'patternType!@1+=3',
  ...aclEntry,
} as const;
export type AclCreation = ValuesOf<typeof aclCreation>;

const aclFilter = {
  resourceTypeFilter: 'aclResourceType',
  resourceNameFilter: 'string?',
  patternTypeFilter: 'patternType!@1+=3',
  principalFilter: 'string?',
  hostFilter: 'string?',
  operation: 'aclOperation',
  permissionType: 'aclPermissionType',
} as const;
/** Selects entries of access control lists. Null matches anything. */
export type AclFilter = ValuesOf<typeof aclFilter>;

const describeUserScramCredentialsResult = {
  user: 'string',
  ...errorFields,
  credentialInfos: list({ mechanism: 'scramMechanism', iterations: 'int32' }),
} as const;
export type DescribeUserScramCredentialsResult = ValuesOf<typeof describeUserScramCredentialsResult>;

const scramCredentialDeletion = { name: 'string', mechanism: 'scramMechanism' } as const;
export type ScramCredentialDeletion = ValuesOf<typeof scramCredentialDeletion>;

const scramCredentialUpsertion = {
  name: 'string',
  mechanism: 'scramMechanism',
  iterations: 'int32',
  salt: 'bytes',
  saltedPassword: 'bytes',
} as const;
export type ScramCredentialUpsertion = ValuesOf<typeof scramCredentialUpsertion>;

/**
 * The messages for access control lists and SCRAM credentials. `key` is the API key. `flexibleFrom` is the first
 * version with the flexible encoding (KIP-482).
 */
export const securityMessages = {
  DescribeAcls: {
    key: 29,
    flexibleFrom: 2,
    request: aclFilter,
    response: {
      throttleTimeMs: 'int32',
      ...errorFields,
      resources: list({ ...aclResource, acls: list(aclEntry) }),
    },
  },
  CreateAcls: {
    key: 30,
    flexibleFrom: 2,
    request: { creations: list(aclCreation) },
    response: { throttleTimeMs: 'int32', results: list(errorFields) },
  },
  DeleteAcls: {
    key: 31,
    flexibleFrom: 2,
    request: { filters: list(aclFilter) },
    response: {
      throttleTimeMs: 'int32',
      filterResults: list({
        ...errorFields,
        matchingAcls: list({ ...errorFields, ...aclResource, ...aclEntry }),
      }),
    },
  },
  /** If `users` is null or empty, the request asks for all users. */
  DescribeUserScramCredentials: {
    key: 50,
    flexibleFrom: 0,
    request: { users: list({ name: 'string' }).with('?') },
    response: { throttleTimeMs: 'int32', ...errorFields, results: list(describeUserScramCredentialsResult) },
  },
  /** The request never contains the password, because the client salts and hashes it. */
  AlterUserScramCredentials: {
    key: 51,
    flexibleFrom: 0,
    request: { deletions: list(scramCredentialDeletion), upsertions: list(scramCredentialUpsertion) },
    response: {
      throttleTimeMs: 'int32',
      results: list({ user: 'string', ...errorFields }),
    },
  },
} as const satisfies Definitions;
