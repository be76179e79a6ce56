import { type Definitions, errorFields, list } from '../definition';

// For the notation of field types, such as 'int32@3+=-1', see ../definition.ts.
/** SASL and delegation tokens. */
export const authenticationMessages = {
  SaslHandshake: {
    key: 17,
    request: { mechanism: 'string' },
    response: { errorCode: 'error', mechanisms: '[]string' },
  },
  SaslAuthenticate: {
    key: 36,
    flexibleFrom: 2,
    request: { authBytes: 'bytes' },
    response: { ...errorFields, authBytes: 'bytes', sessionLifetimeMs: 'int64@1+' },
  },
  CreateDelegationToken: {
    key: 38,
    flexibleFrom: 2,
    request: {
      ownerPrincipalType: 'string@3+?',
      ownerPrincipalName: 'string@3+?',
      renewers: list({ principalType: 'string', principalName: 'string' }),
      maxLifetimeMs: 'int64',
    },
    response: {
      errorCode: 'error',
      principalType: 'string',
      principalName: 'string',
      tokenRequesterPrincipalType: 'string@3+',
      tokenRequesterPrincipalName: 'string@3+',
      issueTimestampMs: 'int64',
      expiryTimestampMs: 'int64',
      maxTimestampMs: 'int64',
      tokenId: 'string',
      hmac: 'bytes',
      throttleTimeMs: 'int32',
    },
  },
  RenewDelegationToken: {
    key: 39,
    flexibleFrom: 2,
    request: { hmac: 'bytes', renewPeriodMs: 'int64' },
    response: { errorCode: 'error', expiryTimestampMs: 'int64', throttleTimeMs: 'int32' },
  },
  ExpireDelegationToken: {
    key: 40,
    flexibleFrom: 2,
    request: { hmac: 'bytes', expiryTimePeriodMs: 'int64' },
    response: { errorCode: 'error', expiryTimestampMs: 'int64', throttleTimeMs: 'int32' },
  },
  DescribeDelegationToken: {
    key: 41,
    flexibleFrom: 2,
    request: { owners: list({ principalType: 'string', principalName: 'string' }).with('?') },
    response: {
      errorCode: 'error',
      tokens: list({
        principalType: 'string',
        principalName: 'string',
        tokenRequesterPrincipalType: 'string@3+',
        tokenRequesterPrincipalName: 'string@3+',
        issueTimestamp: 'int64',
        expiryTimestamp: 'int64',
        maxTimestamp: 'int64',
        tokenId: 'string',
        hmac: 'bytes',
        renewers: list({ principalType: 'string', principalName: 'string' }),
      }),
      throttleTimeMs: 'int32',
    },
  },
} as const satisfies Definitions;
