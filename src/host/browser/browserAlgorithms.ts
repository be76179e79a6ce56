import { hmac } from '@noble/hashes/hmac.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { toBytes } from '../../base/bytes';
import type { Algorithms, Hash } from '../../base/platform';
import { succeeds } from '../../base/unlessFailed';
import { type ZstdLibrary, zstdCompressor } from '../zstd';

const hashes = { sha1, sha256, sha512 };

/** The same results as Node's algorithms, from libraries. @param loadZstd is called at most once */
export function browserAlgorithms(loadZstd: () => ZstdLibrary): Algorithms {
  let zstd: ZstdLibrary | undefined;
  return {
    hash: (name) => withTexts(hashes[name].create()),
    hmac: (name, key) => withTexts(hmac.create(hashes[name], key)),
    pbkdf2: (name, password, salt, iterations, length) =>
      pbkdf2(hashes[name], toBytes(password), salt, { c: iterations, dkLen: length }),
    zstd: (level) => {
      zstd ??= loadZstd();
      return zstdCompressor(zstd, level);
    },
    isUtf8,
  };
}

function withTexts(hash: { update(bytes: Uint8Array): unknown; digest(): Uint8Array }): Hash {
  return {
    update(data) {
      hash.update(typeof data === 'string' ? toBytes(data) : data);
      return this;
    },
    digest: () => hash.digest(),
  };
}

function isUtf8(bytes: Uint8Array): boolean {
  return succeeds(() => new TextDecoder('utf-8', { fatal: true }).decode(bytes));
}
