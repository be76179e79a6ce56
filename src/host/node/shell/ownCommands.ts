import { basename } from 'node:path';
import type { ListedProcess } from '../processList';

/** The program, our launcher if the command has come from `env --clock` or `cluster.env`, and the command. */
const commandPattern = new RegExp(
  String.raw`^(?<program>[^\0]+?)[\0 ](?!-)(?:[^\0]*/start\.cjs\0)?(?:[^\0]*?/)??` +
    String.raw`(?<name>(?:kafka-|zookeeper-|docker)[\w-]*)(?:\.sh|\.cjs)?(?:[\0 ]|$)`,
);

/** Our command that sh or Node runs with this command line. */
export function commandIn(line: string): { readonly name: string; readonly isInNode: boolean } | undefined {
  // The path of Node may have spaces, and its file may have any name.
  const plainLine = line.startsWith(process.execPath) ? line.replace(process.execPath, 'node') : line;
  const { program = '', name = '' } = commandPattern.exec(plainLine)?.groups ?? {};
  const isInNode = basename(program).startsWith('node');
  return isInNode || program.endsWith('sh') ? { name, isInNode } : undefined;
}

export const isTool = ({ commandLine }: ListedProcess): boolean => commandIn(commandLine()) !== undefined;
