import { closeSync, existsSync, openSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { spawnSync } from '../childProcess.mjs';
import { answerInOneProcess } from '../process/oneProcess';
import type { Answer } from '../process/sandbox';

export type Runner = (call: {
  folder: string;
  name: string;
  argv: string[];
  input: string;
  language: string;
}) => Answer;

/** Runs today's code. All commands share one process, so that the test takes only seconds. */
export const runToday: Runner = (call) => {
  // The results of drills are stored in the user's folder.
  const environment = { TZ: 'UTC', XDG_DATA_HOME: join(call.folder, 'user', '.local', 'share') };
  const { texts, exitCode } = answerInOneProcess({ ...call, home: '', environment }, {});
  const textOf = (wanted: number) => texts.map(({ stream, text }) => (stream === wanted ? text : '')).join('');
  return { stdout: textOf(1), stderr: textOf(2), exitCode };
};

/** Runs a built release as users do: each command is a process, and the locale selects the language. */
export function runnerOfRelease(releaseFolder: string): Runner {
  const { bin } = JSON.parse(readFileSync(join(releaseFolder, 'package.json'), 'utf8'));
  return ({ folder, name, argv, input, language }) => {
    const link = join(folder, name);
    // Under the name `docker`, kafka-lab is the simulated one.
    if (!existsSync(link)) symlinkSync(join(releaseFolder, bin[name] ?? bin['kafka-lab']), link);
    const locale = language === 'ko' ? 'ko_KR.UTF-8' : 'en_US.UTF-8';
    const env = { HOME: join(folder, 'user'), PATH: process.env.PATH, TZ: 'UTC', LANG: locale };
    // A pipe's text can arrive after the command has begun to wait for it, and a link stores that wait.
    const inputFile = join(folder, '.input');
    writeFileSync(inputFile, input);
    const stdio = [openSync(inputFile, 'r'), 'pipe', 'pipe'];
    const result = spawnSync(process.execPath, [link, ...argv], { cwd: folder, env, stdio, encoding: 'utf8' });
    closeSync(stdio[0]);
    return { stdout: result.stdout, stderr: result.stderr, exitCode: result.status };
  };
}
