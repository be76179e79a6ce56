import type { Definition } from '../../../base/protocol/definition';
import { handledMessages, refusedMessages } from '../../../base/protocol/messages';
import { type Field, parseFields } from '../../../base/protocol/schema';

/** A request with its response. */
export interface Message {
  readonly name: string;
  readonly key: number;
  /** The first version with compact lengths and tagged fields (KIP-482). Infinity if there is none. */
  readonly flexibleFrom: number;
  readonly request: readonly Field[];
  readonly response: readonly Field[];
}

/** All messages between clients and nodes, by API key. Each value is a function that parses its message only once. */
export const messages: ReadonlyMap<number, () => Message> = new Map(
  Object.entries({ ...handledMessages, ...refusedMessages }).map(([name, definition]) => [
    definition.key,
    once(() => parse(name, definition)),
  ]),
);

function once<T>(make: () => T): () => T {
  let value: T | undefined;
  return () => {
    value ??= make();
    return value;
  };
}

function parse(name: string, { key, flexibleFrom = Number.POSITIVE_INFINITY, request, response }: Definition): Message {
  return { name, key, flexibleFrom, request: parseFields(request), response: parseFields(response) };
}
