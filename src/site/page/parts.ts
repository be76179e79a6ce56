import type { PartName } from '../../host/browser/parts';

// Each part has an element in the page. In the single file, it contains the part. Otherwise it names a script that
// fills it, because the content security policy allows the site's scripts, but no fetch.

/** Loads a part of the program, and unpacks it. */
export async function loadPart(name: PartName): Promise<Uint8Array<ArrayBuffer>> {
  const element = document.getElementById(`part-${name}`)!;
  if (!element.textContent) await runScript(element.dataset.script!);
  const packed = new Blob([fromBase64(element.textContent)]).stream();
  return new Uint8Array(await new Response(packed.pipeThrough(new DecompressionStream('gzip'))).arrayBuffer());
}

function runScript(address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const script = document.createElement('script');
    script.src = address;
    script.onload = () => resolve();
    script.onerror = () => reject(new Error(`${address} cannot be loaded`));
    document.head.append(script);
  });
}

function fromBase64(text: string): Uint8Array<ArrayBuffer> {
  const characters = atob(text);
  const bytes = new Uint8Array(characters.length);
  for (let index = 0; index < bytes.length; index++) bytes[index] = characters.charCodeAt(index);
  return bytes;
}
