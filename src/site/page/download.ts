/** A browser may read the file some time after the click, for example after it has asked for a folder. */
const keepFileMs = 5 * 60_000;

/** Lets the browser save a file on the user's computer. */
export function offerDownload(name: string, content: Uint8Array | string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(new Blob([content as BlobPart], { type: 'application/octet-stream' }));
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), keepFileMs);
}
