import { byRelease, type Release } from '../../../base/profiles/releases';

/** The names of the metrics in a metric group, separated by white space. */
export interface MetricNames {
  /** The names that every release has. */
  readonly all: string;
  /** The names that a release has in addition to `all`. `byRelease` gives an unlisted release the previous entry. */
  readonly only?: Readonly<Record<Release, string>>;
}

/** The metrics of the network layer, which producers and consumers share. */
const networkMetrics = `
  connection-close-rate connection-close-total connection-count connection-creation-rate
  connection-creation-total failed-authentication-rate failed-authentication-total
  failed-reauthentication-rate failed-reauthentication-total incoming-byte-rate incoming-byte-total
  io-ratio io-time-ns-avg io-wait-ratio io-wait-time-ns-avg network-io-rate network-io-total
  outgoing-byte-rate outgoing-byte-total reauthentication-latency-avg reauthentication-latency-max
  request-rate request-size-avg request-size-max request-total response-rate response-total
  select-rate select-total successful-authentication-no-reauth-total successful-authentication-rate
  successful-authentication-total successful-reauthentication-rate successful-reauthentication-total`;

export const producerMetrics: MetricNames = {
  all: `${networkMetrics}
    batch-size-avg batch-size-max batch-split-rate batch-split-total buffer-available-bytes
    buffer-exhausted-rate buffer-exhausted-total buffer-total-bytes bufferpool-wait-ratio
    compression-rate-avg metadata-age produce-throttle-time-avg produce-throttle-time-max
    record-error-rate record-error-total record-queue-time-avg record-queue-time-max record-retry-rate
    record-retry-total record-send-rate record-send-total record-size-avg record-size-max
    records-per-request-avg request-latency-avg request-latency-max requests-in-flight waiting-threads`,
  only: byRelease({
    '2.8': 'bufferpool-wait-time-total io-waittime-total iotime-total',
    '3.9': `
      bufferpool-wait-time-ns-total bufferpool-wait-time-total flush-time-ns-total io-time-ns-total
      io-wait-time-ns-total io-waittime-total iotime-total metadata-wait-time-ns-total
      txn-abort-time-ns-total txn-begin-time-ns-total txn-commit-time-ns-total
      txn-init-time-ns-total txn-send-offsets-time-ns-total`,
    '4.1': `
      bufferpool-wait-time-ns-total flush-time-ns-total io-time-ns-total io-wait-time-ns-total
      metadata-wait-time-ns-total txn-abort-time-ns-total txn-begin-time-ns-total
      txn-commit-time-ns-total txn-init-time-ns-total txn-prepare-time-ns-total
      txn-send-offsets-time-ns-total`,
  }),
};

export const consumerMetrics: MetricNames = {
  all: `${networkMetrics}
    last-poll-seconds-ago poll-idle-ratio-avg time-between-poll-avg time-between-poll-max`,
  only: byRelease({
    '2.8': 'io-waittime-total iotime-total',
    '3.9': `
      commit-sync-time-ns-total committed-time-ns-total io-time-ns-total io-wait-time-ns-total
      io-waittime-total iotime-total`,
    '4.1': 'commit-sync-time-ns-total committed-time-ns-total io-time-ns-total io-wait-time-ns-total',
  }),
};

export const coordinatorMetrics: MetricNames = {
  all: `
    assigned-partitions commit-latency-avg commit-latency-max commit-rate commit-total
    failed-rebalance-rate-per-hour failed-rebalance-total heartbeat-rate heartbeat-response-time-max
    heartbeat-total join-rate join-time-avg join-time-max join-total last-heartbeat-seconds-ago
    last-rebalance-seconds-ago partition-assigned-latency-avg partition-assigned-latency-max
    partition-lost-latency-avg partition-lost-latency-max partition-revoked-latency-avg
    partition-revoked-latency-max rebalance-latency-avg rebalance-latency-max
    rebalance-latency-total rebalance-rate-per-hour rebalance-total sync-rate sync-time-avg
    sync-time-max sync-total`,
};

export const fetchMetrics: MetricNames = {
  all: `
    bytes-consumed-rate bytes-consumed-total fetch-latency-avg fetch-latency-max fetch-rate
    fetch-size-avg fetch-size-max fetch-throttle-time-avg fetch-throttle-time-max fetch-total
    records-consumed-rate records-consumed-total records-lag-max records-lead-min
    records-per-request-avg`,
};

export const nodeMetrics: MetricNames = {
  all: `
      incoming-byte-rate incoming-byte-total outgoing-byte-rate outgoing-byte-total request-latency-avg
      request-latency-max request-rate request-size-avg request-size-max request-total response-rate
      response-total`,
};

export const producerTopicMetrics: MetricNames = {
  all: `
      byte-rate byte-total compression-rate record-error-rate record-error-total record-retry-rate
      record-retry-total record-send-rate record-send-total`,
};

export const consumerTopicMetrics: MetricNames = {
  all: `
      bytes-consumed-rate bytes-consumed-total fetch-size-avg fetch-size-max records-consumed-rate
      records-consumed-total records-per-request-avg`,
};

export const consumerPartitionMetrics: MetricNames = {
  all: `
      records-lag records-lag-avg records-lag-max records-lead records-lead-avg records-lead-min`,
};
