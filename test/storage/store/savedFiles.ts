import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect } from 'vitest';
import { execFileSync } from '../../childProcess.mjs';
import { Sandbox } from '../../process/sandbox';

/** Unpacks an archive of facts/makeSavedFiles.sh into a sandbox before each test. */
export function useSavedFiles(name: string) {
  const sandbox = new Sandbox();
  beforeEach(() => {
    mkdirSync(sandbox.folder, { recursive: true });
    const archive = join(import.meta.dirname, 'facts', `version${name}.saved.tar.gz`);
    execFileSync('tar', ['-xzf', archive, '--no-same-owner'], { cwd: sandbox.folder });
  });
  afterEach(() => sandbox.remove());

  const releasedOutput = (file: string) => readFileSync(join(sandbox.folder, `${file}.txt`), 'utf8');
  const releasedJson = (file: string) => JSON.parse(releasedOutput(file));
  /** Returns a function that runs kafka-lab with the cluster of this folder. */
  const labIn = (folder: string) => (words: string) => {
    const answer = sandbox.run(`kafka-lab ${words}`, { KAFKA_LAB_HOME: join(sandbox.folder, folder, '.kafka-lab') });
    expect(answer, words).toMatchObject({ stderr: '', exitCode: 0 });
    return answer.stdout;
  };
  return { sandbox, releasedOutput, releasedJson, labIn };
}
