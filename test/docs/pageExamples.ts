import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { marked } from 'marked';
import { shellQuote } from '../../src/base/text/shell';
import { execFileSync } from '../childProcess.mjs';
import { projectFolder, type Sandbox } from '../process/sandbox';

export const tokensOf = (page: string) => marked.lexer(readFileSync(join(projectFolder, page), 'utf8'));

/** The shell lines that a reader of a page types on Linux, from top to bottom. */
export function linesOf(page: string): string[] {
  const tokens = tokensOf(page).filter(({ type }) => type !== 'space');
  return tokens.flatMap((token, index) => {
    if (token.type !== 'code') return [];
    if (token.lang === 'console') return token.text.match(/(?<=^\$ ).*/gm);
    // The paragraph before a file's text names the file.
    const file = token.lang && /`([\w.]+\.(?:mjs|sh))`/.exec(tokens[index - 1].text)?.[1];
    return file ? [`echo ${shellQuote(token.text)} > ${file}`] : token.text.split('\n');
  });
}

/**
 * Saves a page's JavaScript as `file` in a new project, and runs Node there. Returns the output.
 * @param files further files of the project. They may replace `file`
 */
export function runJavaScript(
  sandbox: Sandbox,
  page: string,
  file: string,
  argv: readonly string[],
  files: Readonly<Record<string, string>> = {},
): string {
  const cwd = join(sandbox.folder, file.split('.')[0]);
  mkdirSync(join(cwd, 'node_modules'), { recursive: true });
  symlinkSync(projectFolder, join(cwd, 'node_modules/kafka-lab'));
  for (const name of ['node_modules/vitest', 'node_modules/kafkajs'])
    symlinkSync(join(projectFolder, name), join(cwd, name));
  writeFileSync(join(cwd, file), tokensOf(page).find(({ lang }) => lang === 'js').text);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
  return execFileSync(process.execPath, argv, { cwd, encoding: 'utf8', stdio: 'pipe' });
}

/** Vitest's default of 5 s is too short while the other tests use all cores. */
export const vitestTimeouts = '--testTimeout=170000 --hookTimeout=170000';
export const vitestArgv =
  `node_modules/vitest/vitest.mjs run --update --reporter=json --silent ${vitestTimeouts}`.split(' ');
