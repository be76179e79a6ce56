import type { Profile, ProfileMessages } from '../../base/profiles/profile';
import type { ErrorCode } from '../../base/protocol/errors';

/** The topic with the groups' state (Topic.GROUP_METADATA_TOPIC_NAME). */
export const offsetsTopic = '__consumer_offsets';
/** The topic with the transactions' state (Topic.TRANSACTION_STATE_TOPIC_NAME). */
export const transactionsTopic = '__transaction_state';

const maxLength = 249;

/**
 * The release's error message for an invalid topic name (org.apache.kafka.common.internals.Topic.validate). Undefined
 * if the name is valid.
 * @param style 'quoted' for the older wording of the messages, 'reasoned' for the newer one
 */
export function topicNameProblem(name: string, style: ProfileMessages['topicNameInvalid']): string | undefined {
  const quoted = style === 'quoted';
  if (name === '')
    return quoted
      ? "Topic name is illegal, it can't be empty"
      : 'Topic name is invalid: the empty string is not allowed';
  if (name === '.' || name === '..')
    return quoted ? 'Topic name cannot be "." or ".."' : `Topic name is invalid: '${name}' is not allowed`;
  if (name.length > maxLength) {
    return quoted
      ? `Topic name is illegal, it can't be longer than ${maxLength} characters, topic name: ${name}`
      : `Topic name is invalid: the length of '${name}' is longer than the max allowed length ${maxLength}`;
  }
  if (!/^[a-zA-Z0-9._-]+$/.test(name)) {
    const rest = "other than ASCII alphanumerics, '.', '_' and '-'";
    return quoted
      ? `Topic name "${name}" is illegal, it contains a character ${rest}`
      : `Topic name is invalid: '${name}' contains one or more characters ${rest}`;
  }
  return undefined;
}

/**
 * Whether two topic names differ only in periods and underscores (Topic.hasCollision). Their metric names would be
 * equal.
 */
export function collides(a: string, b: string): boolean {
  return a !== b && metricName(a) === metricName(b);
}

/** Whether a name can collide with others: it has a period or an underscore (Topic.hasCollisionChars). */
export function hasCollisionChars(name: string): boolean {
  return /[._]/.test(name);
}

function metricName(name: string): string {
  return name.replaceAll('.', '_');
}

/** Whether Kafka itself uses the topic. */
export function isInternalTopic(name: string): boolean {
  return name === offsetsTopic || name === transactionsTopic;
}

/** The error in the metadata of a topic that does not exist. */
export function unknownTopicError({ messages }: Profile, name: string): ErrorCode {
  const isLegal = topicNameProblem(name, messages.topicNameInvalid) === undefined;
  return isLegal ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION';
}
