import { currentHost, fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';

/** How a running drill or an exam names a drill's file. */
export interface DrillPath {
  /** The absolute path of the drill's Markdown file. */
  readonly path: string;
  /** Whether the drill comes with the package. The files of release 1.0.0 do not say it. */
  readonly isBundled?: boolean;
}

export function bundledDrillsFolder(packageFolder: string): string {
  return join(packageFolder, 'fixtures', 'drills');
}

const pathInPackage = /^(.*)[\\/]fixtures[\\/]drills[\\/]([^\\/]+)$/;

/** What to store for a drill's file. */
export function drillPathOf(path: string): DrillPath {
  return { path, isBundled: path === inThisPackage(path) };
}

/** The present path of a stored drill. kafka-lab may have moved since then, as it does with nvm or pnpm. */
export function presentPathOf({ path, isBundled }: DrillPath): string {
  const own = inThisPackage(path);
  if (own === undefined || !fileSystem().exists(own)) return path;
  return (isBundled ?? wasInPackage(path)) ? own : path;
}

function inThisPackage(path: string): string | undefined {
  const name = pathInPackage.exec(path)?.[2];
  return name === undefined ? undefined : join(bundledDrillsFolder(currentHost().packageFolder), name);
}

/** A team's own folder may also be named fixtures/drills. */
function wasInPackage(path: string): boolean {
  const packageFolder = pathInPackage.exec(path)![1]!;
  return !fileSystem().exists(path) || fileSystem().exists(join(packageFolder, 'bin', 'kafka-lab.cjs'));
}
