import { factsByRelease } from './releases';

/** Differences between releases in when a node logs a line, and with which values. The texts are in fixtures/logs. */
interface LogFacts {
  /** After a failed request, a fetcher waits for this multiple of replica.fetch.backoff.ms. */
  readonly fetchBackoffFactor: number;
  /**
   * ZooKeeper mode: after a broker or a log directory has failed, the controller may send one more UpdateMetadata.
   * If this field is true, the controller sends it whenever no partition is offline. If this field is false, the
   * controller sends it only when the failure affected no replicas.
   */
  readonly sendsExtraUpdateMetadata: boolean;
  /** A broker ignores a StopReplica request with the leader epoch that it already knows. */
  readonly ignoresStopWithKnownEpoch: boolean;
  /** ZooKeeper mode: in a controlled shutdown, a broker closes its port before it answers the last StopReplica. */
  readonly closesPortEarly: boolean;
  /** A starting broker opens its port before it registers in ZooKeeper. */
  readonly opensPortEarly: boolean;
  /** The error about an existing ephemeral znode has the session ids as decimal numbers. */
  readonly printsSessionsInDecimal: boolean;
  /** The error about a directory of another broker is the message that the failed start has stored. */
  readonly logsStoredOwnerError: boolean;
}

/** The logging behaviour of each release. Releases after 3.9 behave like 3.9. */
export const logFacts = factsByRelease<LogFacts>({
  '2.8': {
    fetchBackoffFactor: 2,
    sendsExtraUpdateMetadata: true,
    ignoresStopWithKnownEpoch: true,
    closesPortEarly: false,
    opensPortEarly: true,
    printsSessionsInDecimal: true,
    logsStoredOwnerError: false,
  },
  '3.9': {
    fetchBackoffFactor: 1,
    sendsExtraUpdateMetadata: false,
    ignoresStopWithKnownEpoch: false,
    closesPortEarly: true,
    opensPortEarly: false,
    printsSessionsInDecimal: false,
    logsStoredOwnerError: true,
  },
});
