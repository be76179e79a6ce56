import { readFileSync, statSync } from 'node:fs';
import { unlessFailed } from '../../../base/unlessFailed';
import type { CallingScript } from '../../interfaces/processes';
import { processTree } from '../processList';
import { processIdentity } from '../runningProcess';

/** A shell with its options, and then the text of `-c` or the path of a file. `ps` separates the words by spaces. */
const shellLine =
  /^(?:[^\0 ]*\/)?(?:ba|da|k|z)?sh(?<options>(?:[\0 ](?:[-+]\w*o[\0 ]\w+|[-+][\w-]+))*)[\0 ](?<rest>[^-].*)/s;

/** bash and dash keep their script open under these numbers. Its path may begin in a folder that they have left. */
const scriptDescriptors = [255, 10];

/** The script of the shell that has started this process. */
export function scriptCalling(processId: number): CallingScript | undefined {
  const tree = processTree();
  const shell = tree.get(tree.get(processId)?.parentId ?? 0);
  const line = shell?.commandLine() ?? '';
  const { options, rest } = shellLine.exec(line)?.groups ?? {};
  if (!shell || options === undefined || rest === undefined) return undefined;
  const identity = processIdentity(shell.id);
  if (/[\0 ]-[a-z]*c/.test(options)) return { identity, text: rest.split('\0')[0]! };
  const path = rest.split(line.includes('\0') ? '\0' : ' ')[0]!;
  const paths = [...scriptDescriptors.map((number) => `/proc/${shell.id}/fd/${number}`), path];
  // Reading a pipe would take the commands away from the shell.
  const file = paths.find((each) => unlessFailed(() => statSync(each).isFile()));
  const text = file && unlessFailed(() => readFileSync(file, 'utf8'));
  return text ? { identity, text } : undefined;
}
