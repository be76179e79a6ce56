import { factsByRelease } from '../../../base/profiles/releases';

interface BrokerApiVersionsVersion {
  /** The tool is written in Scala. It prints lists as List(...), and the JVM prints its uncaught exceptions. */
  readonly isScala: boolean;
  /** KIP-1220. */
  readonly isScriptDeprecated: boolean;
}

export const versions = factsByRelease<BrokerApiVersionsVersion>({
  '2.8': { isScala: true, isScriptDeprecated: false },
  '4.1': { isScala: false },
  '4.4': { isScriptDeprecated: true },
});
