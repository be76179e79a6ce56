import type { CallReader } from '../../../../base/typedCall';
import { isNodeId } from '../../../../sim/model/nodeIds';

type Words = readonly string[];

/** A typed `kafka-lab broker restart`. */
export interface TypedRestart {
  readonly ids: readonly number[];
  readonly brokerConfig: Record<string, string>;
  /** The options, which all belong to the starts. */
  readonly optionWords: Words;
}

/** Undefined for another command, and for a restart with a wrong usage. */
export function readRestart(words: Words, readCall: CallReader): TypedRestart | undefined {
  const call = words.includes('restart') ? readCall(words) : undefined;
  if (call?.action !== 'kafka-lab broker restart') return undefined;
  const { operands, options, strayWords } = call;
  const settings = options.filter(({ name }) => name === 'broker-config').map(({ value }) => value.split(/=(.*)/s));
  const hasWrongOption =
    options.some(({ name }) => name === 'after') || settings.some(([name, value]) => !name || value === undefined);
  if (operands.length === 0 || !operands.every(isNodeId) || strayWords.length > 0 || hasWrongOption) return undefined;
  return {
    ids: operands.map(Number),
    brokerConfig: Object.fromEntries(settings.map(([name, value]) => [name!.trim(), value!.trim()])),
    optionWords: options.flatMap(({ name, value }) => [`--${name}`, value]),
  };
}

export function restartCalls({ optionWords }: TypedRestart, id: number): { stop: Words; start: Words } {
  return {
    stop: ['kafka-lab', 'broker', 'stop', String(id)],
    start: ['kafka-lab', 'broker', 'start', String(id), ...optionWords],
  };
}

/** The stops and starts that a restart stands for. Another command stands for itself. */
export function plainCallsOf(words: Words, readCall: CallReader): readonly Words[] {
  const restart = readRestart(words, readCall);
  return restart
    ? restart.ids.map((id) => restartCalls(restart, id)).flatMap(({ stop, start }) => [stop, start])
    : [words];
}
