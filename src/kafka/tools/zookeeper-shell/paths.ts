import type { Waiting } from '../../../base/waiting';
import type { ZnodeContent } from '../../../sim/zookeeper/zooKeeper';
import { pathProblem } from '../../clients/znodePaths';
import type { Shell } from './command';
import { ShellFailure, znodeFailure } from './failures';

/** Returns the path if it is valid. @throws ShellFailure if it is not */
export function validPath(path: string): string {
  const problem = pathProblem(path);
  if (problem !== undefined) throw new ShellFailure(problem);
  return path;
}

/** Reads a znode's data and children. @throws ShellFailure if it does not exist or the client may not read it */
export function* readZnode(shell: Shell, path: string): Waiting<ZnodeContent> {
  const client = yield* shell.clientOrThrow(path); // The path is only for the error message if no server answers.
  const znode = client.read(path);
  if (!znode) throw znodeFailure(shell, 'NoNode', path);
  if (!client.mayRead(path)) throw znodeFailure(shell, 'NoAuth', path);
  return znode;
}

/** The path and all paths below it, level by level (ZKUtil.listSubTreeBFS). */
export function* subtree(shell: Shell, path: string): Waiting<string[]> {
  const tree = [path];
  for (const each of tree)
    for (const child of (yield* shell.clientOrThrow(each)).read(each)?.children ?? [])
      tree.push(childPath(each, child));
  return tree;
}

/** Joins a path and a child's name. The root already ends with a slash. */
export function childPath(path: string, child: string): string {
  return path === '/' ? `/${child}` : `${path}/${child}`;
}
