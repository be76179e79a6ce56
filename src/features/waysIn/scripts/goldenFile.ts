import type { ProfileId } from '../../../base/profiles/profile';
import { lenientText } from '../../../base/text/userText';
import { fileSystem } from '../../../host/host';
import { pathToOpen } from '../../../host/process/commandState';
import { bytesOf, textOf } from '../../../host/shell/rawBytes';
import { fileBytes } from '../../common/command/arguments/fileBytes';
import { withLineEnd } from '../../course/labs/running/runBlocks';
import { refuseLinkOutOfProject } from './scriptProject';

/** What a script should print, and the errors that it may have. */
export interface Golden {
  /** A byte that is not UTF-8 is a raw byte of host/shell/rawBytes. Each line ends with LF. */
  readonly output: string;
  /** Sorted names of `ScriptError`. */
  readonly errors: readonly string[];
}

export const errorsHeading = '--- kafka-lab test expects these errors ---\n';

export function goldenFileOf(script: string, profile?: ProfileId): string {
  return `${script.replace(/\.sh$/, '')}${profile ? `.${profile}` : ''}.golden`;
}

/** Git may give a golden file, and the script's own data, other line ends. An editor may add a byte order mark. */
export function outputText(bytes: Uint8Array): string {
  return withPlainEnds(textOf(bytes));
}

const withPlainEnds = (text: string): string =>
  withLineEnd(text.replace(/^\ufeff+/, '')).replace(/(?<!\r)\r+\n/g, '\n');

/** Undefined if there is no such file. @throws CliRefusal */
export function readGolden(path: string): Golden | undefined {
  refuseLinkOutOfProject(path);
  if (!fileSystem().exists(pathToOpen(path))) return undefined;
  const bytes = fileBytes(path);
  const isUtf16 = ['255,254', '254,255'].includes(bytes.subarray(0, 2).join());
  const saved = isUtf16 ? lenientText(bytes) : textOf(bytes);
  const text = withPlainEnds(saved.includes('\n') ? saved : saved.replaceAll('\r', '\n'));
  const at = `\n${text}`.lastIndexOf(`\n${errorsHeading}`);
  if (at < 0) return { output: text, errors: [] };
  const errors = text.slice(at + errorsHeading.length).split('\n');
  return {
    output: text.slice(0, at),
    errors: errors
      .map((line) => line.trim())
      .filter((line) => line !== '')
      .sort(),
  };
}

export function goldenBytes({ output, errors }: Golden): Uint8Array {
  // The last heading counts, so one that the script has printed needs another one after it.
  const hasList = errors.length > 0 || output.includes(errorsHeading);
  // The first two bytes of this output would be taken for the mark of UTF-16.
  const mark = /^(?:\udcff\udcfe|\udcfe\udcff)/.test(output) ? '\ufeff' : '';
  return bytesOf(mark + output + (hasList ? errorsHeading + errors.map((name) => `${name}\n`).join('') : ''));
}
