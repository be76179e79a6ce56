import { hmac } from '@noble/hashes/hmac.js';
import { sha1 } from '@noble/hashes/legacy.js';
import { pbkdf2 } from '@noble/hashes/pbkdf2.js';
import { sha256, sha512 } from '@noble/hashes/sha2.js';
import { gzip, Inflate } from 'pako';
import { concatBytes, toBytes } from '../../base/bytes';
import type { Algorithms, Hash } from '../../base/platform';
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
    // Node's zlib finds repetitions with another hash than the classic zlib.
    gzip: () => ({ compress: (bytes) => gzip(bytes, { legacyHash: false }), decompress: gunzip }),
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

function gunzip(bytes: Uint8Array, maxBytes: number): Uint8Array {
  // Adding 16 to the window's size accepts only the header of gzip.
  const inflate = new Inflate({ windowBits: 15 + 16 });
  const chunks: Uint8Array[] = [];
  let length = 0;
  inflate.onData = (chunk) => {
    length += chunk.length;
    if (length > maxBytes) throw new RangeError(`The result is longer than ${maxBytes} bytes`);
    chunks.push(chunk);
  };
  inflate.push(bytes, true);
  if (inflate.err || !inflate.ended) throw new Error(inflate.msg || 'unexpected end of file');
  return concatBytes(chunks);
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
}
