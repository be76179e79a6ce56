import { readdirSync } from 'node:fs';
import { isStrayFile } from '../src/base/strayFiles';

/** Lists a folder of the project, without files such as .DS_Store. */
export const namesIn = (folder: string): string[] => readdirSync(folder).filter((name) => !isStrayFile(name));

/** Like `namesIn`, with the content of all subfolders. The paths are relative. */
export const pathsBelow = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) => !isStrayFile(path));
