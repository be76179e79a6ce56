import { logLine } from '../text/logLine';
import { type Properties, staticBackoffWarning } from './configDef';
import type { ClientEnvironment } from './environment';
import { clientVersions } from './versions';

/** CommonClientConfigs.warnDisablingExponentialBackoff, which each client calls when it reads its configuration. */
export function warnOfStaticBackoff({ clock, log, profile }: ClientEnvironment, properties: Properties): void {
  const warning = clientVersions[profile.toolVersion].limitsBackoff ? staticBackoffWarning(properties) : undefined;
  if (warning !== undefined) log(logLine(clock.nowMs, 'WARN', warning, 'org.apache.kafka.clients.CommonClientConfigs'));
}
