import type { Compressor } from '../base/platform';

/** The functions of @bokuweb/zstd-wasm. */
export interface ZstdLibrary {
  compress(bytes: Uint8Array, level: number): Uint8Array;
  decompress(bytes: Uint8Array, options: { readonly defaultHeapSize: number }): Uint8Array;
}

/** The library's object that holds its WebAssembly. */
export interface ZstdModule {
  init(code: Uint8Array): void;
  instantiateWasm?: (imports: object, onInstance: (instance: unknown) => void) => unknown;
}

/** The part of WebAssembly that is used here. Node's types do not include it. */
interface WebAssemblyApi {
  readonly Module: new (code: Uint8Array) => object;
  readonly Instance: new (module: object, imports: object) => { readonly exports: object };
}

/**
 * Starts the library. It normally starts asynchronously, but its hook `instantiateWasm` allows doing it at once. The
 * library breaks if it is started twice.
 */
export function startZstd(module: ZstdModule, code: Uint8Array): void {
  const { WebAssembly } = globalThis as unknown as { readonly WebAssembly: WebAssemblyApi };
  module.instantiateWasm = (imports, onInstance) => {
    const instance = new WebAssembly.Instance(new WebAssembly.Module(code), imports);
    onInstance(instance);
    return instance.exports;
  };
  module.init(code);
}

/** See `Algorithms.zstd`. */
export function zstdCompressor(library: ZstdLibrary, level: number): Compressor {
  return {
    compress: (bytes) => library.compress(bytes, level),
    // The buffer is for a frame that does not contain its size. Unused parts take no memory.
    decompress: (bytes, maxBytes) => library.decompress(bytes, { defaultHeapSize: maxBytes }),
  };
}
