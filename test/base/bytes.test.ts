import fc from 'fast-check';
import { expect, test } from 'vitest';
import { toBytes, toText, utf8Length } from '../../src/base/bytes';

test.each(['utf8', 'latin1', 'base64', 'base64url', 'hex'] as const)("%s equals that of Node's Buffer", (encoding) => {
  const withMark = fc.uint8Array().map((bytes) => Uint8Array.of(0xef, 0xbb, 0xbf, ...bytes));
  fc.assert(
    fc.property(fc.oneof(fc.uint8Array(), withMark), fc.string(), (bytes, otherText) => {
      const text = Buffer.from(bytes).toString(encoding);
      expect(toText(bytes, encoding)).toBe(text);
      for (const each of [text, otherText]) {
        expect(utf8Length(each)).toBe(Buffer.byteLength(each));
        expect([...toBytes(each, encoding)]).toEqual([...Buffer.from(each, encoding)]);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});
