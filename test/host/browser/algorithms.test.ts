import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { toBytes, toText } from '../../../src/base/bytes';
import type { Algorithms } from '../../../src/base/platform';
import { browserAlgorithms } from '../../../src/host/browser/browserAlgorithms';
import { nodeAlgorithms } from '../../../src/host/node/nodeAlgorithms';

// Both hosts run the same WebAssembly for zstd. test/site/withoutNode.test.ts compares its batches.
const inBrowser = browserAlgorithms(() => expect.fail('zstd'));

const manual = readFileSync(join(import.meta.dirname, '../../../LICENSE'));
const noise = nodeAlgorithms.pbkdf2('sha512', 'noise', toBytes('salt'), 1, 70_000);
const samples = [toBytes(''), toBytes('a'), toBytes('주문 '.repeat(40_000)), manual, noise];

function expectSame(calculate: (algorithms: Algorithms) => Uint8Array): void {
  expect(toText(calculate(inBrowser), 'base64')).toBe(toText(calculate(nodeAlgorithms), 'base64'));
}

test.each(['sha1', 'sha256', 'sha512'] as const)('%s, its HMAC and its PBKDF2 give the bytes of Node', (name) => {
  for (const sample of samples) {
    expectSame(({ hash }) => hash(name).update(sample).update('열쇠\ud800').digest());
    expectSame(({ hmac }) => hmac(name, sample).update('열쇠').digest());
  }
  expectSame(({ pbkdf2 }) => pbkdf2(name, '비밀', toBytes('salt'), 100, 70));
  expectSame(({ pbkdf2 }) => pbkdf2(name, '', toBytes(''), 1, 32));
});

describe('gzip', () => {
  test('compresses like Node', () => {
    // The header's last byte names the operating system.
    for (const sample of samples) expectSame(({ gzip }) => gzip().compress(sample).subarray(10));
  });

  test('reads what Node reads', () => {
    const packed = nodeAlgorithms.gzip().compress(manual);
    expectSame(({ gzip }) => gzip().decompress(packed, manual.length));
    expectSame(({ gzip }) => gzip().decompress(Buffer.concat([packed, packed]), 2 * manual.length));
  });

  test.each([nodeAlgorithms, inBrowser])('refuses damaged data, and a result that is too long', ({ gzip }) => {
    const packed = gzip().compress(manual);
    expect(() => gzip().decompress(packed, manual.length - 1)).toThrow();
    for (const damaged of [manual, toBytes(''), packed.subarray(0, 500), packed.subarray(0, -1), packed.with(-6, 0)])
      expect(() => gzip().decompress(damaged, 1 << 20)).toThrow();
  });
});

test('isUtf8 agrees with Node', () => {
  for (const bytes of [...samples, ...['c080', 'eda080', 'efbbbf', 'f4908080', 'ec'].map((hex) => toBytes(hex, 'hex'))])
    expect(inBrowser.isUtf8(bytes)).toBe(nodeAlgorithms.isUtf8(bytes));
});
