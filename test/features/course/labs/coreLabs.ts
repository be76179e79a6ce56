import '../../../useNodeHost';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { readTracks } from '../../../../src/features/course/labs/catalog/tracks';
import type { Lab, Part } from '../../../../src/features/course/labs/format/lab';
import { readLab } from '../../../../src/features/course/labs/format/readLab';
import { labsFolder, originals, translations } from './builtInLabs';

export const tracks = readTracks(labsFolder);

/** The labs of the core path, in its order. `edit` changes the text of each file, to plant a fault. */
export function coreLabs(language: string, edit = (text: string) => text): readonly { number: number; lab: Lab }[] {
  return tracks.core.map((number) => {
    const name = (language === 'en' ? originals : translations).find((each) => Number.parseInt(each, 10) === number)!;
    return { number, lab: readLab(edit(readFileSync(join(labsFolder, name), 'utf8'))).lab! };
  });
}

export const proseIn = (parts: readonly Part[]): string =>
  parts.flatMap((part) => (part.kind === 'console' ? [] : part.markdown)).join('\n\n');

/** The commands for all profiles. */
export const allCommandsIn = (parts: readonly Part[]): readonly string[] =>
  parts
    .flatMap((part) => (part.kind === 'console' ? part.blocks : []))
    .flatMap(({ entries }) => entries.map(({ command }) => command));
