import { toBytes, toText } from '../../base/bytes';
import type { MemoryFiles } from '../memory/memoryFiles';
import { startZstd, type ZstdLibrary, type ZstdModule } from '../zstd';
import { packageFolder } from './browserHost';
import { loadLibrary, loadPart } from './parts';

/** Adds the package's files. The part with a folder's texts is unpacked when a command first reads one of them. */
export function addPackageFiles(files: MemoryFiles): void {
  files.addReadOnly(`${packageFolder}/dist/jq.wasm`, () => loadPart('jq-wasm'));
  const pathsByPart = jsonPart<Record<string, string[]>>('package-index');
  for (const [part, paths] of Object.entries(pathsByPart)) {
    let texts: Record<string, string> | undefined;
    for (const path of paths) {
      files.addReadOnly(`${packageFolder}/${path}`, () => {
        texts ??= jsonPart<Record<string, string>>(part);
        return toBytes(texts[path]!);
      });
    }
  }
}

/** Starts zstd from its two parts. */
export function loadPackedZstd(): ZstdLibrary {
  const library = loadLibrary('zstd') as ZstdLibrary & { readonly Module: ZstdModule };
  startZstd(library.Module, loadPart('zstd-wasm'));
  return library;
}

function jsonPart<T>(name: string): T {
  return JSON.parse(toText(loadPart(name))) as T;
}
