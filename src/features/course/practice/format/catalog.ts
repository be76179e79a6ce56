import { nearestWord } from '../../../../base/text/nearestWord';
import { withFileErrors } from '../../../../host/files/fileErrors';
import { fileSystem } from '../../../../host/host';
import { basename, dirname, join } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { CliRefusal } from '../../../common/command/context';
import { readLabText } from '../../labs/commands/labText';
import { type Exercise, readExercise } from './exercise';

export interface ExerciseFile {
  readonly id: string;
  readonly subject: string;
  readonly path: string;
  readonly isBundled: boolean;
  readonly text: string;
  readonly exercise: Exercise;
}

/** The subjects that a list shows first. */
const mainSubjects = ['topics', 'configs', 'brokers', 'elections'];
const ending = /\.ya?ml$/i;

const bundledFolder = (packageFolder: string): string => join(packageFolder, 'fixtures', 'practice');
const idOf = (path: string): string => basename(path).replace(ending, '');
const subjectOf = (path: string): string => basename(dirname(path));
const isFolder = (path: string): boolean => fileSystem().statusIfExists(path)?.isDirectory() === true;

/** The exercises in a folder and in its subfolders. */
function pathsIn(folder: string, depth = 1): readonly string[] {
  const rankOf = (name: string) => (mainSubjects.includes(name) ? mainSubjects.indexOf(name) : mainSubjects.length);
  return withFileErrors(folder, 'read', () => fileSystem().list(folder))
    .filter((name) => !name.startsWith('.'))
    .sort()
    .sort((one, other) => rankOf(one) - rankOf(other))
    .map((name) => join(folder, name))
    .flatMap((path) => (depth > 0 && isFolder(path) ? pathsIn(path, depth - 1) : path))
    .filter((path) => ending.test(path));
}

/** @throws CliRefusal */
export function exerciseAt(packageFolder: string, path: string): ExerciseFile {
  const [text, absolute] = [readLabText(path), absolutePath(path)];
  const isBundled = absolute.startsWith(join(bundledFolder(packageFolder), '/'));
  return { id: idOf(path), subject: subjectOf(absolute), path, isBundled, text, exercise: readExercise(text, path) };
}

/**
 * @param names subjects, ids, files or folders. None means all built-in exercises
 * @throws CliRefusal if a name selects nothing
 */
export function exercisesNamed(packageFolder: string, names: readonly string[]): readonly ExerciseFile[] {
  const bundled = pathsIn(bundledFolder(packageFolder));
  const pathsOf = (name: string): readonly string[] => {
    if (ending.test(name)) return [name];
    let paths: readonly string[] = bundled.filter((path) => [subjectOf(path), idOf(path)].includes(name));
    if (paths.length === 0 && isFolder(absolutePath(name))) paths = pathsIn(absolutePath(name));
    if (paths.length > 0) return paths;
    const subjects = [...new Set(bundled.map(subjectOf))];
    const fact = ['There are no exercises for {0}. The subjects are {1}.', name, subjects.join(', ')] as const;
    const nearest = nearestWord(name, [...subjects, ...bundled.map(idOf)]);
    throw new CliRefusal(nearest ? ['{0} Did you mean {1}?', fact, nearest] : fact);
  };
  const paths = names.length === 0 ? bundled : [...new Set(names.flatMap(pathsOf))];
  return paths.map((path) => exerciseAt(packageFolder, path));
}

/** The name under which an exercise's schedule is stored. A trainer's exercise may have a built-in id. */
export const cardKeyOf = ({ id, subject, isBundled }: ExerciseFile): string => (isBundled ? id : `${subject}/${id}`);
