import { isStrayFile } from '../../../../base/strayFiles';
import { unlessFailed } from '../../../../base/unlessFailed';
import { fileSystem } from '../../../../host/host';
import { basename, join } from '../../../../host/paths';
import { absolutePath, pathToOpen } from '../../../../host/process/commandState';
import { readFrontMatter, splitFrontMatter } from '../format/frontMatter';
import type { FrontMatter, Lab } from '../format/lab';
import { lenientLabText } from '../format/lenientLabText';
import { maxFileBytes } from '../format/limits';
import { readLab } from '../format/readLab';
import { applyTranslation, codeInName, translationOf } from '../format/translation';
import { labNumber } from './tracks';

/** A lab and the file that it was read from. */
export interface LabFile {
  /** The absolute path. */
  readonly path: string;
  readonly lab: Lab;
}

/** The folder of the labs that come with the package. `packageFolder` is the package's folder. */
export function bundledLabsFolder(packageFolder: string): string {
  return join(packageFolder, 'fixtures', 'labs');
}

/** Whether a file is one of the package's labs. Their commands run without asking the user. */
export function isBundledLab(path: string, packageFolder: string): boolean {
  return absolutePath(path).startsWith(join(bundledLabsFolder(packageFolder), '/'));
}

/**
 * The Markdown files of a folder, sorted by name, without translations. Empty if the folder can't be read.
 * A translation has its language in its file name. For example, "x.ko.md" is the Korean translation of "x.md".
 */
export function originalsIn(folder: string): readonly string[] {
  const names = unlessFailed(() => fileSystem().list(pathToOpen(folder))) ?? [];
  return names
    .filter((name) => name.endsWith('.md') && !isStrayFile(name) && codeInName(name) === undefined)
    .sort()
    .map((name) => join(absolutePath(folder), name));
}

/** Undefined for a path that is missing, unreadable, too large or no file, so that it does not affect other labs. */
export function textIfUsable(path: string): string | undefined {
  return unlessFailed(() => {
    const stats = fileSystem().status(pathToOpen(path));
    if (!stats.isFile() || stats.size > maxFileBytes('lesson')) return undefined;
    return lenientLabText(fileSystem().read(pathToOpen(path)));
  });
}

/**
 * Puts each lab after the lab that its field `follows` names. The others keep their order. If the `follows` fields form
 * a cycle, the order does not change.
 */
function sortByFollows(labs: readonly LabHead[]): readonly LabHead[] {
  const ids = new Set(labs.map(({ front }) => front.id));
  const successors = (id: string | undefined) =>
    labs.filter(({ front: { follows } }) => (follows !== undefined && ids.has(follows) ? follows : undefined) === id);
  const withSuccessors = (lab: LabHead): readonly LabHead[] => [
    lab,
    ...successors(lab.front.id).flatMap(withSuccessors),
  ];
  const ordered = successors(undefined).flatMap(withSuccessors);
  return ordered.length === labs.length ? ordered : labs;
}

/** Parses only the front matter of a lab's file. Undefined if the file is missing or has no valid front matter. */
function frontMatterOf(path: string): FrontMatter | undefined {
  const { yaml } = splitFrontMatter(textIfUsable(path) ?? '');
  return yaml === undefined ? undefined : readFrontMatter(yaml).front;
}

/** A lab's file, of which only the front matter was read. */
export interface LabHead {
  /** The absolute path. */
  readonly path: string;
  readonly front: FrontMatter;
}

/** The labs of a folder, with titles in a language if they were translated. */
export function labHeadsIn(folder: string, language: string): readonly LabHead[] {
  const heads: LabHead[] = [];
  for (const path of originalsIn(folder)) {
    const front = frontMatterOf(path);
    if (!front) continue;
    const title = frontMatterOf(translationOf(path, language))?.title ?? front.title;
    heads.push({ path, front: { ...front, title } });
  }
  return sortByFollows(heads);
}

/** The front matter of a folder's labs, with titles in a language if they were translated. */
export function frontMattersIn(folder: string, language: string): readonly FrontMatter[] {
  return labHeadsIn(folder, language).map(({ front }) => front);
}

/** The first of the package's labs that teaches a term. */
export function labThatTeaches(
  packageFolder: string,
  meansTerm: (spelling: string) => boolean,
  language: string,
): Pick<FrontMatter, 'id' | 'title'> | undefined {
  const lab = frontMattersIn(bundledLabsFolder(packageFolder), language).find(({ teaches }) =>
    teaches.some((spellings) => spellings.some(meansTerm)),
  );
  return lab && { id: lab.id, title: lab.title };
}

const bundledIdOf = (path: string): string => basename(path, '.md').replace(/^\d+-/, '');

export function bundledLabPath(packageFolder: string, id: string): string | undefined {
  return originalsIn(bundledLabsFolder(packageFolder)).find((each) => bundledIdOf(each) === id);
}

/** The title of the package's lab with this id, in a language if it was translated. It reads no other lab. */
export function bundledLabTitle(packageFolder: string, id: string, language: string): string | undefined {
  const path = bundledLabPath(packageFolder, id);
  return path && (frontMatterOf(translationOf(path, language)) ?? frontMatterOf(path))?.title;
}

/** The titles of a folder's labs, in a language if they were translated. The key is the number in the file name. */
export function labTitles(folder: string, language: string): ReadonlyMap<number, string> {
  return new Map(
    originalsIn(folder).flatMap((path) => {
      const front = frontMatterOf(translationOf(path, language)) ?? frontMatterOf(path);
      return front ? [[labNumber(path), front.title]] : [];
    }),
  );
}

/** Reads a lab of the package. `name` is its number, its id, or its file name without `.md`. */
export function bundledLab(packageFolder: string, name: string): LabFile | undefined {
  const number = Number(/^(?:lab-?)?(\d+)$/i.exec(name)?.[1]);
  const path = originalsIn(bundledLabsFolder(packageFolder)).find(
    (each) => labNumber(each) === number || bundledIdOf(each) === name || basename(each, '.md') === name,
  );
  const lab = path && readLab(textIfUsable(path) ?? '').lab;
  return lab ? { path, lab } : undefined;
}

/** A lab in the given language. Untranslated parts come from the original. */
export function inLanguage({ path, lab }: LabFile, language: string): Lab {
  const translation = readLab(textIfUsable(translationOf(path, language)) ?? '').lab;
  return translation ? applyTranslation(lab, translation) : lab;
}
