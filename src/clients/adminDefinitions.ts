/** Differences between releases in org.apache.kafka.clients.admin.AdminClientConfig. */
export interface AdminClientDefinitions {
  readonly warnsOfUnknownConfigs: boolean;
  /** The configuration checks the values of security protocol and recovery strategy (3.x). */
  readonly checksProtocols: boolean;
  /**
   * Whether the release has these three settings: bootstrap.controllers, retry.backoff.max.ms and enable.metrics.push.
   */
  readonly knowsControllers: boolean;
  /** Whether the release has auto.include.jmx.reporter (3.4 to 3.9). */
  readonly knowsJmxReporter: boolean;
  readonly dnsLookups: readonly string[];
}
