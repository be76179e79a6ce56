import { commandNameIn } from '../../../../base/text/commandNames';
import type { TypedCall } from '../../../../base/typedCall';
import { readToolCall } from '../../../../kafka/tools/readToolCall';
import { toolNames } from '../../../../kafka/tools/registry';

/** Whether the word starts kafka-lab or a tool of Kafka, also with a folder or with `.sh`. */
export function isOurProgram(word: string): boolean {
  const name = commandNameIn(word);
  return name === 'kafka-lab' || toolNames.includes(name);
}

/** What a call of one of Kafka's tools does, and to what. Undefined for another program, also for kafka-lab. */
export function readKafkaCall([program = '', ...argv]: readonly string[]): TypedCall | undefined {
  const name = commandNameIn(program);
  return toolNames.includes(name) ? readToolCall(name, argv) : undefined;
}
