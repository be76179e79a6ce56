import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { projectFolder } from '../../../process/sandbox';
import type { Program } from './namespace';

/** The folder in which `test/features/common/wire/installClients.sh` installs clients. */
const installed = process.env.KAFKA_LAB_CLIENTS ?? join(homedir(), '.cache', 'kafka-lab-clients');

/** The addresses of the brokers that `kafka-lab serve` offers in these tests. */
export const servers = 'localhost:9092,localhost:9093,localhost:9094';

/** The path of a file of an installed client. */
export const installedClientPath = (name: string, ...path: readonly string[]) => join(installed, name, ...path);

/** Whether a client is installed. */
export const isInstalled = (name: string) => existsSync(installedClientPath(name, 'installed'));

/** The path of a test program in test/features/common/wire/programs. */
export const program = (name: string) => join(projectFolder, 'test', 'features', 'common', 'wire', 'programs', name);

/** The command line that starts Java with a client's jars. */
export const java = (name: string, ...words: readonly string[]): readonly [string, ...string[]] => {
  const fastStartOptions = ['-Xmx400m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];
  return ['java', ...fastStartOptions, '-cp', installedClientPath(name, 'lib', '*'), ...words];
};

/** The numbers that a program printed after a word. */
export const numbersPrintedAfter = ({ lines }: Program, word: string): readonly number[] =>
  lines.flatMap((line) => (line.startsWith(`${word} `) ? [Number(line.slice(word.length + 1))] : []));

/**
 * The last 20 lines of a program's output. Progress lines such as "written 7" and "read 7" are left out, unless they
 * are among the last 4 lines.
 */
export const lastOutputOf = ({ lines }: Program): string =>
  lines
    .filter((line, index) => index >= lines.length - 4 || !/^(?:written|read) \d/.test(line))
    .slice(-20)
    .join('\n');

/** Sorts numbers and removes repetitions. */
export const sortedDistinct = (values: readonly number[]): readonly number[] =>
  [...new Set(values)].toSorted((a, b) => a - b);
