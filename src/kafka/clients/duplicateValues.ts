import { type ClientEnvironment, logNow } from './environment';

/** Logs the warning of ConfigDef.parseValue if a list setting repeats a value. */
export function warnOfDuplicates(environment: ClientEnvironment, name: string, values: readonly string[]): void {
  const distinct = [...new Set(values)];
  if (distinct.length === values.length) return;
  const message =
    `Configuration key "${name}" contains duplicate values. Duplicates will be removed. ` +
    `The original value is: [${values.join(', ')}], the updated value is: [${distinct.join(', ')}]`;
  logNow(environment, 'WARN', message, 'org.apache.kafka.common.config.ConfigDef');
}
