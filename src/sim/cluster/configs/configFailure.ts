import { illegalArgument, type JavaException } from '../../../base/jvm/exception';

const configExceptionClass = 'org.apache.kafka.common.config.ConfigException';
const clientErrorClasses = new Set([
  configExceptionClass,
  'java.lang.IllegalArgumentException',
  'java.lang.NumberFormatException',
]);

/** `new ConfigException(message)`. */
export function configException(message: string): JavaException<string> {
  return { exception: configExceptionClass, message };
}

/** `new ConfigException(name, value, reason)`. */
export function invalidValue(name: string, value: string | null, reason?: string): JavaException<string> {
  return configException(
    `Invalid value ${value} for configuration ${name}${reason === undefined ? '' : `: ${reason}`}`,
  );
}

/** `new InvalidConfigurationException(message)`. */
export function invalidConfiguration(message: string): JavaException<string> {
  return { exception: 'org.apache.kafka.common.errors.InvalidConfigurationException', message };
}

/** Scala's `require`. */
export function requirementFailed(message: string): JavaException<string> {
  return illegalArgument(`requirement failed: ${message}`);
}

/**
 * Whether Kafka's request handlers expect this exception, and report it as the client's mistake. For other exceptions,
 * some releases answer UNKNOWN_SERVER_ERROR.
 */
export function isClientError(failure: JavaException<string>): boolean {
  return clientErrorClasses.has(failure.exception);
}

/** Adds the settings that may cause a failure, the most likely one first. */
export function blame(failure: JavaException<string>, ...settings: readonly string[]): JavaException<string> {
  return { ...failure, subject: { settings } };
}

/** The settings that `blame` has added. */
export function blamedSettings({ subject }: JavaException): readonly string[] {
  return subject && 'settings' in subject ? subject.settings : [];
}
