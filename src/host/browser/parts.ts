import { ungzip } from 'pako';
import { toBytes } from '../../base/bytes';

// The build packs the program into *parts* (scripts/site/parts.mjs): gzip, in Base64. The worker may open no
// connection, so the page hands the parts over, the rare ones only after the first command.

declare function importScripts(address: string): void;

const packedParts = new Map<string, string>();
let scriptAddresses: Readonly<Record<string, string>> = {};

/** Keeps a part until it is needed. The script of a part calls this function. */
export function kafkaLabPart(name: string, packed: string): void {
  packedParts.set(name, packed);
}

/** Sets the scripts from which `loadPart` takes a part that has not arrived yet. */
export function usePartScripts(addresses: Readonly<Record<string, string>>): void {
  scriptAddresses = addresses;
  Object.assign(globalThis, { kafkaLabPart });
}

/** The bytes of a part. It does not wait asynchronously, so any code can be the first to need a part. */
export function loadPart(name: string): Uint8Array<ArrayBuffer> {
  if (!packedParts.has(name)) importScripts(scriptAddresses[name]!);
  return ungzip(toBytes(packedParts.get(name)!, 'base64'));
}

/** Runs the part of a library, and returns its exports. The build replaces imports of big libraries by this call. */
export function loadLibrary(name: string): unknown {
  const address = URL.createObjectURL(new Blob([loadPart(name)], { type: 'text/javascript' }));
  importScripts(address);
  URL.revokeObjectURL(address);
  return Reflect.get(globalThis, 'kafkaLabLibrary');
}
