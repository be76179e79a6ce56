/** The names in a path. An absolute path begins with an empty name. */
function namesOf(path: string): readonly string[] {
  const names: string[] = /^[/\\]/.test(path) ? [''] : [];
  for (const name of path.split(/[/\\]/)) {
    if (name === '..' && ![undefined, '', '..'].includes(names.at(-1))) names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return names;
}

/** The names that lead from a folder to a path; undefined if the path is not the folder or below it. */
export function namesBelow(folder: string, path: string): readonly string[] | undefined {
  const [outer, inner] = [namesOf(folder), namesOf(path)];
  if (outer.length === 0 && inner[0] === '') return undefined;
  return outer.every((name, at) => name === inner[at]) ? inner.slice(outer.length) : undefined;
}

/** Whether two spellings, such as /tmp/logs and /tmp/logs/, mean the same path. */
export function isSamePath(first: string, second: string): boolean {
  return namesBelow(first, second)?.length === 0;
}

/** The path from the root, if a relative path begins in this folder. */
export function pathFrom(folder: string, path: string): string {
  return /^(?:[a-z]:)?[/\\]/i.test(path) ? path : `${folder}/${path}`;
}
