import type { Message } from '../../../base/text/phrase';
import { atLine, type ProjectFiles } from '../../../sim/model/composeFile';
import { CliRefusal } from '../../common/command/context';

/** What a compose file may contain. */
export const composeLimits = {
  /** Of each file that is read, and of all values together after their variables and aliases are replaced. */
  bytes: 1_000_000,
  /** Counted after the aliases are replaced. */
  values: 100_000,
  depth: 50,
  services: 100,
  /** Of one service, after the ranges are replaced. */
  ports: 1000,
  topics: 1000,
  /** Of one service. Further addresses of brokers are not tested. */
  bootstraps: 10,
} as const;

/** A mistake in a line of the file that is being read. `inFile` adds the file's name. */
export class LineProblem extends Error {
  constructor(
    readonly line: number,
    readonly problem: Message,
  ) {
    super(`line ${line}`);
  }
}

/** Runs `read`. @throws CliRefusal in place of a LineProblem */
export function inFile<T>(files: ProjectFiles, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof LineProblem ? new CliRefusal(atLine(files, error.line, error.problem)) : error;
  }
}
