import { splitShellWords } from '../text/typedWords';
import { commandNames } from './completion';

/** A call of kafka-lab or of a Kafka tool. */
export interface Call {
  readonly name: string;
  readonly argv: readonly string[];
}

/**
 * Parses a typed line that calls kafka-lab or a Kafka tool. The tool's name may begin with "./" and end with ".sh".
 * Returns undefined if the line calls another program or needs bash, for example for a pipe.
 */
export function toolCall(line: string): Call | undefined {
  const { words, needsShell } = splitShellWords(line);
  const name = words[0]?.replace(/^\.\//, '').replace(/\.sh$/, '');
  // A nested kafka-lab shell must not run in this process: the user could not leave it.
  if (needsShell || name === undefined || !commandNames.includes(name) || words[1] === 'shell') return undefined;
  return { name, argv: words.slice(1) };
}
