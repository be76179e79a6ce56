import type { ErrorCode } from '../../../../../base/protocol/errors';

/** A structure in a request or a response, with the topic and the partition that it belongs to. */
export interface MessagePart {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** A group's id or a transactional id. */
  readonly key?: string | undefined;
  readonly errorCode?: ErrorCode | undefined;
}

type Fields = Readonly<Record<string, unknown>>;

/** Kafka's messages have several names for the same field. */
const topicFields = ['topic', 'name', 'resourceName'];
const partitionFields = ['partition', 'partitionIndex', 'partitionId', 'index'];
const keyFields = ['groupId', 'transactionalId', 'key'];

/** All structures of any message. It skips lazy lists, which can be read only while the request is answered. */
export function* partsOf(message: object, outer: MessagePart = {}): Iterable<MessagePart> {
  const fields = message as Fields;
  const textIn = (names: readonly string[]) =>
    names.map((name) => fields[name]).find((each) => typeof each === 'string');
  const part: MessagePart = {
    topic: outer.topic ?? textIn(topicFields),
    partition: partitionFields.map((name) => fields[name]).find((each) => typeof each === 'number'),
    key: outer.key ?? textIn(keyFields),
    errorCode: fields.errorCode as ErrorCode | undefined,
  };
  yield part;
  if (part.partition !== undefined) return;
  for (const item of Object.values(fields).filter(Array.isArray).flat()) {
    if (typeof item === 'object' && item !== null) yield* partsOf(item, part);
  }
}
