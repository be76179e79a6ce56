import { SmallCache } from '../../../../base/smallCache';
import { commandNameIn } from '../../../../base/text/commandNames';
import type { TypedCall } from '../../../../base/typedCall';
import { readToolCall } from '../../../../kafka/tools/readToolCall';
import { toolNames } from '../../../../kafka/tools/registry';

type OwnReader = (argv: readonly string[]) => TypedCall;

let readOwnCall: OwnReader | undefined;

/** `cli` defines the commands of kafka-lab, and no feature may import it. So `commands.ts` passes their reader. */
export function useOwnReader(reader: OwnReader): void {
  readOwnCall = reader;
}

/** Whether the word starts kafka-lab or a tool of Kafka, also with a folder or with `.sh`. */
export function isOurProgram(word: string): boolean {
  const name = commandNameIn(word);
  return name === 'kafka-lab' || toolNames.includes(name);
}

/** After each typed line, a lab reads all commands of its step again. A reading depends only on the words. */
const readCalls = new SmallCache<string, TypedCall>(500);

/** What a command line does, and to what. It runs nothing. Undefined for another program. */
export function readCall(words: readonly string[]): TypedCall | undefined {
  const [program = '', ...argv] = words;
  if (!isOurProgram(program)) return undefined;
  const key = JSON.stringify(words);
  if (!readCalls.has(key)) readCalls.set(key, readAnew(commandNameIn(program), argv));
  return readCalls.get(key);
}

function readAnew(name: string, argv: readonly string[]): TypedCall {
  if (name !== 'kafka-lab') return readToolCall(name, argv);
  if (!readOwnCall) throw new Error('useOwnReader was not called');
  return readOwnCall(argv);
}
