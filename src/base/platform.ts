export type HashName = 'sha1' | 'sha256' | 'sha512';

/** A hash that is computed piece by piece. Texts count as UTF-8. */
export interface Hash {
  update(data: Uint8Array | string): Hash;
  digest(): Uint8Array;
}

export interface Compressor {
  compress(bytes: Uint8Array): Uint8Array;
  /** @throws Error if the bytes are invalid, or if the result would be longer than `maxBytes` */
  decompress(bytes: Uint8Array, maxBytes: number): Uint8Array;
}

/** Calculations that JavaScript does not offer synchronously. */
export interface Algorithms {
  hash(name: HashName): Hash;
  hmac(name: HashName, key: Uint8Array): Hash;
  pbkdf2(name: HashName, password: string, salt: Uint8Array, iterations: number, length: number): Uint8Array;
  /** Writes one frame that contains the size of its content. */
  zstd(level: number): Compressor;
  isUtf8(bytes: Uint8Array): boolean;
}

/** The part of the `Host` that the simulation and Kafka's tools may use. */
export interface Platform {
  readonly algorithms: Algorithms;
  /** For the package's own fixtures. */
  readonly files: { list(folder: string): readonly string[]; readText(path: string): string };
}

let findPlatform: (() => Platform) | undefined;

/** Only `useHost` calls this. */
export function usePlatform(find: () => Platform): void {
  findPlatform = find;
}

export function currentPlatform(): Platform {
  if (!findPlatform) throw new Error('There is no host. Call useHost first');
  return findPlatform();
}
