import type { JavaException } from '../../../base/jvm/exception';
import type { ConfigCatalog } from '../../../base/profiles/configs/configCatalog';
import { type Failure, failure } from '../../../base/protocol/errors';
import { checkTopicConfigsAtController } from './checkTopicConfigs';
import { isClientError } from './configFailure';
import type { ConfigTexts } from './configValue';

const tooLong = (max: number): Failure =>
  failure(
    'INVALID_CONFIG',
    `The configuration value cannot be added because it exceeds the maximum value size of ${max} bytes.`,
  );

/** The controller's error if a value is too long to be stored. */
export function valueTooLongError({ rules }: ConfigCatalog, texts: Iterable<string>): Failure | undefined {
  const max = rules.maxValueLength;
  if (max === undefined) return undefined;
  for (const text of texts) if (text.length > max) return tooLong(max);
  return undefined;
}

/**
 * Checks the overrides of a new topic (`ZkAdminManager.createTopics`, `ControllerConfigurationValidator`).
 * @param controllerTexts the effective configurations of the controller's node
 */
export function validateNewTopicConfigs(
  catalog: ConfigCatalog,
  overrides: ConfigTexts,
  controllerTexts: ConfigTexts,
): Failure | undefined {
  const problem = checkTopicConfigsAtController(
    catalog,
    overrides,
    /* previous overrides */ new Map(),
    controllerTexts,
  );
  return valueTooLongError(catalog, overrides.values()) ?? (problem && failure('INVALID_CONFIG', problem.message));
}

/** A requested change of a topic's overrides. */
export interface TopicConfigChange {
  readonly topic: string;
  /** The topic's overrides now. */
  readonly current: ConfigTexts;
  /** New values; null removes an override. */
  readonly changes: ReadonlyMap<string, string | null>;
  /** The effective configurations of the controller's node. */
  readonly controllerTexts: ConfigTexts;
}

/**
 * Checks a change of a topic's overrides (`ZkAdminManager.incrementalAlterConfigs`, `ConfigurationControlManager`).
 * The caller must check that the topic exists.
 */
export function validateTopicConfigs(catalog: ConfigCatalog, change: TopicConfigChange): Failure | undefined {
  const { topic, current, changes, controllerTexts } = change;
  const overrides = changedTexts(current, changes);
  const lengthError = valueTooLongError(
    catalog,
    [...changes.values()].filter((text) => text !== null),
  );
  if (lengthError !== undefined) return lengthError;
  const problem = checkTopicConfigsAtController(catalog, overrides, current, controllerTexts);
  if (problem === undefined) return undefined;
  // If Kafka does not expect the exception, the message does not name the topic.
  return isClientError(problem)
    ? toResponseError(catalog.rules.storingNodeErrorFormat, problem, 'TOPIC', topic)
    : failure('INVALID_CONFIG', problem.message);
}

/**
 * The error of a change that names a key more than once, for example to set and to remove it. It comes before all other
 * checks.
 */
export function duplicateKeysRefusal({ rules }: ConfigCatalog, names: readonly string[]): Failure {
  return failure(
    'INVALID_REQUEST',
    `Error due to duplicate config keys${rules.errorIncludesDuplicateKeys ? ` : ${names.join(',')}` : ''}`,
  );
}

/** The configurations after a change. A null value removes a configuration. */
export function changedTexts(current: ConfigTexts, changes: ReadonlyMap<string, string | null>): ConfigTexts {
  const texts = new Map(current);
  for (const [name, text] of changes) {
    if (text === null) texts.delete(name);
    else texts.set(name, text);
  }
  return texts;
}

/** Converts a failed check to the error of the response. In some releases the message also names the resource. */
export function toResponseError(
  { error, namesResource }: { error: 'INVALID_REQUEST' | 'INVALID_CONFIG'; namesResource: boolean },
  { message }: JavaException<string>,
  type: 'TOPIC' | 'BROKER',
  name: string,
): Failure {
  return failure(
    error,
    namesResource
      ? `Invalid config value for resource ConfigResource(type=${type}, name='${name}'): ${message}`
      : message,
  );
}
