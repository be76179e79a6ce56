/**
 * The files that the build packs for the worker (scripts/site/parts.mjs). The worker may open no connection, so it
 * gets them from the page.
 */
export type PartName = 'worker' | 'sqlite' | 'zstd' | 'package' | 'just-bash';

/** Returns the unpacked bytes of a part. */
export type PartLoader = (name: PartName) => Promise<Uint8Array<ArrayBuffer>>;
