import { execFileSync, spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { projectFolder, testsFor } from './testsFor';

function refuse(message: string): never {
  console.error(`${message}\nUsage: npm run test:changed -- [--full] [--list] [FILE...]`);
  process.exit(2);
}

/** The files that differ from the commit at which this branch left main, also uncommitted and new ones. */
function changedFiles(): string[] {
  const git = (...argv: string[]) => execFileSync('git', argv, { cwd: projectFolder, encoding: 'utf8', stdio: 'pipe' });
  try {
    const changed = git('diff', '-z', '--name-only', '--relative', '--merge-base', 'main');
    const added = git('ls-files', '-z', '--others', '--exclude-standard');
    return (changed + added).split('\0').filter(Boolean);
  } catch {
    return refuse('Git cannot compare this folder with the branch main, so name the files.');
  }
}

function projectPathOf(typed: string): string {
  // npm runs a script in the project's folder. INIT_CWD is the user's.
  const absolute = resolve(process.env.INIT_CWD ?? '.', typed);
  const path = relative(projectFolder, absolute);
  const isFile = statSync(absolute, { throwIfNoEntry: false })?.isFile();
  return isFile && !path.startsWith('..') ? path : refuse(`${typed} is no option and no file of this project.`);
}

const words = process.argv.slice(2);
const named = words.filter((word) => word !== '--full' && word !== '--list');
const files = named.length > 0 ? named.map(projectPathOf) : changedFiles();
if (files.length === 0) refuse('Nothing differs from the branch main, so name the files.');

const tests = [...new Set(files.flatMap((file) => testsFor(file, words.includes('--full'))))].sort();
if (words.includes('--list')) {
  console.log(tests.join('\n'));
} else {
  console.log(`Changed files: ${files.length}. Test files: ${tests.length}.`);
  const argv = [join(projectFolder, 'node_modules/vitest/vitest.mjs'), 'run', ...tests];
  process.exitCode = spawnSync(process.execPath, argv, { cwd: projectFolder, stdio: 'inherit' }).status ?? 1;
}
