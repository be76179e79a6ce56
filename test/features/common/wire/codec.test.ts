import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { apiVersions } from '../../../../src/base/profiles/apiVersions';
import type { ProfileId } from '../../../../src/base/profiles/profile';
import { profiles } from '../../../../src/base/profiles/profiles';
import { codecOf } from '../../../../src/base/protocol/codec';
import { MalformedMessage, MessageReader, MessageWriter } from '../../../../src/base/protocol/messageBytes';
import { type Message, messages } from '../../../../src/features/common/wire/messages';
import { anyOf } from './anyMessage';

const everyMessage = [...messages.values()].map((message) => message());

/** The newest version of a request in any profile. */
function newestVersion({ key }: Message): number {
  const offered = (Object.keys(profiles) as ProfileId[]).flatMap((id) => [
    ...apiVersions(id),
    ...apiVersions(id, 'controller'),
  ]);
  return Math.max(0, ...offered.map((each) => (each.key === key ? (each.range?.max ?? 0) : 0)));
}

describe('a message', () => {
  test.each(everyMessage.map((message) => [message.name, message] as const))(
    '%s is the same after encoding and decoding, in every version',
    (_, message) => {
      for (let version = 0; version <= newestVersion(message); version++) {
        for (const fields of [message.request, message.response]) {
          const codec = codecOf(fields, version, version >= message.flexibleFrom);
          fc.assert(
            fc.property(anyOf(fields, version), (value) => {
              const to = new MessageWriter();
              codec.write(to, value);
              const from = new MessageReader(to.toBuffer());
              expect(codec.read(from)).toMatchObject(value);
              expect(from.remaining).toBe(0);
            }),
            { numRuns: 10 },
          );
        }
      }
    },
  );

  test('with wrong lengths, counts or tags, or with missing bytes, causes only a MalformedMessage', () => {
    const randomInputs = fc.record({
      message: fc.constantFrom(...everyMessage),
      bytes: fc.uint8Array({ maxLength: 200 }),
      high: fc.boolean(), // whether to decode in the newest version instead of version 0
    });
    fc.assert(
      fc.property(randomInputs, ({ message, bytes, high }) => {
        const version = high ? newestVersion(message) : 0;
        try {
          const codec = codecOf(message.request, version, version >= message.flexibleFrom);
          codec.read(new MessageReader(Buffer.from(bytes)));
        } catch (error) {
          expect(error).toBeInstanceOf(MalformedMessage);
        }
      }),
      { numRuns: 3000 },
    );
  });
});

test('an array that declares more elements than its bytes allow is refused before it is allocated', () => {
  const metadataApiKey = 3;
  const metadata = messages.get(metadataApiKey)!();
  const to = new MessageWriter();
  to.int32(2 ** 31 - 1);
  expect(() => codecOf(metadata.request, 1, false).read(new MessageReader(to.toBuffer()))).toThrow(MalformedMessage);
});

test('the arrays of one request may have 2,000,000 elements together', () => {
  const bytes = Buffer.alloc(1_000_100);
  for (const [index, count] of [1_000_000, 1_000_000, 1].entries()) bytes.writeInt32BE(count, 4 * index);
  const reader = new MessageReader(bytes);
  expect([reader.count(false), reader.count(false)]).toEqual([1_000_000, 1_000_000]);
  expect(() => reader.count(false)).toThrow('more than 2000000 array elements');
});
