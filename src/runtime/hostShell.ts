import { spawn, spawnSync } from 'node:child_process';
import type { Readable } from 'node:stream';
import { interruptedExitCode, notFoundExitCode } from './signals';

/**
 * The bash script that runs the user's line (KAFKA_LAB_LINE). First it defines a function ./NAME for each tool in the
 * first folder of PATH, so that commands written for Kafka's bin folder work. After the line has run, it writes the new
 * working directory and environment to file descriptor 3.
 */
const script = `for KAFKA_LAB_TOOL in "\${PATH%%:*}"/*; do
  KAFKA_LAB_TOOL=\${KAFKA_LAB_TOOL##*/}
  eval "function ./$KAFKA_LAB_TOOL { $KAFKA_LAB_TOOL \\"\\$@\\"; }"
done
eval "$KAFKA_LAB_LINE"
KAFKA_LAB_CODE=$?
unset KAFKA_LAB_LINE
{ printf '%s\\0' "$PWD"; env -0; } >&3
exit $KAFKA_LAB_CODE`;

/** Variables of the script itself, and those that a shell sets for every program. */
const ignoredVariables = new Set(['KAFKA_LAB_LINE', 'KAFKA_LAB_CODE', '_', 'SHLVL', 'PWD', 'OLDPWD']);

/**
 * Runs a line in bash on this terminal, and returns the exit code. This process then adopts bash's working directory
 * and exported variables, so that they apply to the next line.
 * @param toolsFolder the folder with kafka-lab's versions of Kafka's tools; it is put first in PATH
 */
export function runInBash(line: string, toolsFolder: string): Promise<number> {
  const { PATH = '' } = process.env;
  const bash = spawn('bash', ['-c', script], {
    stdio: ['inherit', 'inherit', 'inherit', 'pipe'],
    env: {
      ...process.env,
      KAFKA_LAB_LINE: line,
      PATH: PATH.startsWith(`${toolsFolder}:`) ? PATH : `${toolsFolder}:${PATH}`,
    },
  });
  const chunks: Buffer[] = [];
  (bash.stdio[3] as Readable).on('data', (bytes: Buffer) => chunks.push(bytes));
  return new Promise((resolve) => {
    bash.on('error', () => resolve(notFoundExitCode));
    bash.on('close', (code) => {
      applyShellState(Buffer.concat(chunks).toString());
      resolve(code ?? interruptedExitCode);
    });
  });
}

/** Whether bash needs more input after a text, because a loop, a quote or a here-document is open. */
export function isOpenInBash(text: string): boolean {
  const { stderr } = spawnSync('bash', ['-nc', text], { encoding: 'utf8', env: { ...process.env, LC_ALL: 'C' } });
  return /unexpected EOF|end[ -]of[ -]file/.test(stderr);
}

/** Copies bash's working directory and variables to this process. `state` is what `script` wrote to descriptor 3. */
function applyShellState(state: string): void {
  const [folder, ...variables] = state.split('\0').slice(0, -1);
  if (folder === undefined) return;
  const shellEnv = new Map(
    variables.map((each) => [each.slice(0, each.indexOf('=')), each.slice(each.indexOf('=') + 1)]),
  );
  for (const name of Object.keys(process.env))
    if (!shellEnv.has(name) && !ignoredVariables.has(name)) delete process.env[name];
  for (const [name, value] of shellEnv) if (!ignoredVariables.has(name)) process.env[name] = value;
  process.chdir(folder);
}

/** Runs an action during which Ctrl-C only reaches the running program, not this process. */
export async function ignoringCtrlC<T>(action: () => Promise<T>): Promise<T> {
  const ignore = () => undefined;
  process.on('SIGINT', ignore);
  try {
    return await action();
  } finally {
    process.removeListener('SIGINT', ignore);
  }
}
