// Each part of the program (host/browser/parts) has an element in the page. In the single file, the element contains
// the part. Otherwise it names a script, because the content security policy allows the site's scripts, but no fetch.

const elements = [...document.querySelectorAll<HTMLElement>('[data-part]')];
const loading = new Map<string, Promise<string>>();
const receivers = new Map<string, (packed: string) => void>();

// The script of a part calls this function.
Object.assign(globalThis, { kafkaLabPart: (name: string, packed: string) => receivers.get(name)?.(packed) });

/** The names of the worker's parts. It starts without the late ones. */
export function partNames(when: 'early' | 'late'): string[] {
  // A worker cannot load a late part from the disk by itself.
  const canWait = ({ dataset }: HTMLElement) => 'late' in dataset && location.protocol !== 'file:';
  return elements
    .filter((element) => canWait(element) === (when === 'late'))
    .map(({ dataset }) => dataset.part!)
    .filter((name) => name !== 'worker');
}

/** The absolute addresses of the parts' scripts, by name. */
export function partScripts(): Record<string, string> {
  const linked = elements.filter(({ dataset }) => dataset.script);
  return Object.fromEntries(linked.map(({ dataset }) => [dataset.part, new URL(dataset.script!, location.href).href]));
}

/** A part as gzip in Base64. */
export function packedPart(name: string): Promise<string> {
  const { textContent, dataset } = elements.find((element) => element.dataset.part === name)!;
  if (!dataset.script) return Promise.resolve(textContent);
  if (!loading.has(name)) loading.set(name, loadScript(name, dataset.script));
  return loading.get(name)!;
}

/** The bytes of a part. The browser unpacks it faster than the worker would. */
export async function unpackedPart(name: string): Promise<Uint8Array<ArrayBuffer>> {
  const characters = atob(await packedPart(name));
  const packed = new Uint8Array(characters.length);
  for (let index = 0; index < packed.length; index++) packed[index] = characters.charCodeAt(index);
  const stream = new Response(packed).body!.pipeThrough(new DecompressionStream('gzip'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

function loadScript(name: string, address: string): Promise<string> {
  return new Promise((resolve, reject) => {
    receivers.set(name, resolve);
    const script = document.createElement('script');
    script.src = address;
    script.onerror = () => {
      loading.delete(name);
      reject(new Error(`${address} cannot be loaded`));
    };
    document.head.append(script);
  });
}
