import fc from 'fast-check';
import { errorCodes } from '../../../../src/base/protocol/errors';
import { resourceTypes } from '../../../../src/base/protocol/fields';
import type { Field } from '../../../../src/base/protocol/schema';

const signedInteger = (bits: number) => fc.integer({ min: -(2 ** (bits - 1)), max: 2 ** (bits - 1) - 1 });
const scalars: Readonly<Record<string, fc.Arbitrary<unknown>>> = {
  bool: fc.boolean(),
  int8: signedInteger(8),
  int16: signedInteger(16),
  uint16: fc.integer({ min: 0, max: 65_535 }),
  int32: signedInteger(32),
  int64: fc.maxSafeInteger(),
  float64: fc.double({ noNaN: true }),
  string: fc.string({ unit: 'binary' }),
  bytes: fc.uint8Array(),
  records: fc.uint8Array(),
  uuid: fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes) => Buffer.from(bytes).toString('base64url')),
  error: fc.constantFrom(...Object.keys(errorCodes)),
  resourceType: fc.constantFrom(...Object.keys(resourceTypes)),
  configSource: fc.constantFrom('DYNAMIC_TOPIC_CONFIG', 'DEFAULT_CONFIG'),
  configOperation: fc.constantFrom('set', 'subtract'),
  quotaMatch: fc.constantFrom('exact', 'any'),
  electionType: fc.constantFrom('preferred', 'unclean'),
  isolationLevel: fc.constantFrom('read_uncommitted', 'read_committed'),
  coordinatorType: fc.constantFrom('group', 'transaction'),
  upgradeType: fc.constantFrom('upgrade', 'unsafe-downgrade'),
  endpointType: fc.constantFrom('broker', 'controller'),
  aclResourceType: fc.constantFrom('TOPIC', 'USER'),
  patternType: fc.constantFrom('LITERAL', 'PREFIXED'),
  aclOperation: fc.constantFrom('ANY', 'DESCRIBE_TOKENS'),
  aclPermissionType: fc.constantFrom('ALLOW', 'DENY'),
  scramMechanism: fc.constantFrom('SCRAM-SHA-256', 'SCRAM-SHA-512'),
};

/** Generates random values for these fields in element version. */
export function anyOf(fields: readonly Field[], version: number): fc.Arbitrary<Record<string, unknown>> {
  const includesVersion = (versions: Field['versions'] | undefined) =>
    versions !== undefined && version >= versions.first && version <= versions.last;
  const fieldsOfVersion = fields.filter(({ versions }) => includesVersion(versions));
  return fc.record(
    Object.fromEntries(
      fieldsOfVersion.map((field) => {
        // A field without a type is a nested structure.
        const element = field.type === undefined ? anyOf(field.fields, version) : scalars[field.type];
        // A list of broker ids (the type 'broker') is represented as one string, such as "1,2,3".
        const brokers = fc.array(fc.nat(200), { maxLength: 4 }).map((ids) => ids.join());
        const elements = () => (field.isArray ? fc.array(element!, { maxLength: 3 }) : element!);
        const value = field.type === 'broker' ? brokers : elements();
        return [field.name, includesVersion(field.nullable) ? fc.option(value) : value];
      }),
    ),
  );
}
