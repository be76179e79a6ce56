// Links and hand-ins store commands, and a replay runs them again. It must give the result that their release gave.
// So if a correction changes what a command does to a cluster or to a score, the old effect gets a row here.

/** The version in package.json. */
export const thisRelease = '5.0.0';

/** The form of a release's name in a link or a hand-in. */
export const releasePattern = /^\d{1,4}\.\d{1,4}\.\d{1,4}$/;

/** The releases that did not write their name into files, newest first. Earlier ones are replayed like the last. */
export const unnamedReleases = ['1.4.0', '1.3.0', '1.2.0'] as const;

/** Each old effect, with the last release that had it. */
export const oldEffects = {
  /** The check of a link covers the passwords in settings. A replay stores none, so its check differs. */
  linkCheckCoversPasswords: '1.0.0',
  /** Of several groups, `kafka-consumer-groups --delete-offsets` uses the last. */
  deleteOffsetsUsesLastGroup: '1.2.0',
  /** With ZooKeeper, an election ignores a member of the ISR that has no replica. */
  electionIgnoresIsrMemberWithoutReplica: '1.2.0',
  /** The tools of Kafka 4.3 accept an empty entry in a list of servers. */
  toolsAcceptEmptyServers: '1.2.0',
  /** A leader that was replaced while it was frozen refuses the writes that have waited for it. */
  wokenLeaderRefusesWrites: '1.3.0',
  /** retention.bytes=0 does not delete a log's only segment. */
  retentionKeepsOnlySegment: '1.3.0',
  /** max.message.bytes and segment.bytes apply only to the batch as it arrives, not in the topic's codec. */
  sizeLimitsIgnoreTopicCodec: '1.3.0',
  /** server.properties can limit the rate of a move between log directories. */
  staticRateLimitsDirMoves: '1.3.0',
  /** A producer with max.block.ms=0 gets its metadata in time. */
  producerNeedsNoTimeForMetadata: '1.3.0',
  /** A producer has one batch of a partition in flight, so a retry never changes the order. */
  producerSendsOneBatchAtATime: '1.3.0',
  /** A running producer does not create its deleted topic again. */
  producerLeavesTopicDeleted: '1.3.0',
  /** buffer.memory does not limit a producer's unfinished batches. */
  producerBufferIsEndless: '1.3.0',
  /** A load tool with `--throughput 0` writes all its records. */
  rateZeroIsUnlimited: '1.3.0',
  /** A consumer with `--partition` does not create its topic. */
  consumerCreatesNoAssignedTopic: '1.3.0',
  /** A consumer accepts every group.instance.id. */
  consumerAcceptsAnyInstanceId: '1.3.0',
  /** A consumer reads on if its committed offset has a higher leader epoch than the partition. */
  consumerIgnoresCommittedEpoch: '1.3.0',
  /** A leader removes its lagging followers one after the other, so only the last ones stay in the ELR. */
  isrShrinksOneByOne: '1.4.0',
  /** A leader that has never had a record adds a follower to the ISR before that has truncated its log. */
  emptyLeaderAdmitsAnyLog: '1.4.0',
  /** A new coordinator starts no timers for a transaction or a member whose end its log has lost. */
  coordinatorLoadsOnlyUnfinishedWork: '1.4.0',
  /** The limits of timestamps do not apply to the records of tools. */
  toolsIgnoreTimestampLimits: '1.4.0',
  /** All controllers of a static quorum vote, whatever their controller.quorum.voters says. */
  quorumIgnoresVoterList: '1.4.0',
  /** A power failure closes the connections of a broker, like a kill. */
  powerFailureClosesConnections: '1.4.0',
  /** Kafka 2.8 applies a throttle's rate also if it is the default for all brokers. */
  defaultRateAlwaysThrottles: '1.4.0',
  /** `produce --epoch` ends its transaction although the leader has taken its records for a retry. */
  produceIgnoresDuplicate: '1.4.0',
  /** A consumer joins again and again if the coordinator answers its SyncGroup with UNKNOWN_SERVER_ERROR. */
  consumerRejoinsAfterServerError: '1.4.0',
  /** While a running client is idle, periodic checks such as elections and retention do not happen. */
  heartbeatSkipsTicks: '1.4.0',
  /** A coordinator repeats the unconfirmed last state of a transaction also after an hour. */
  coordinatorRepeatsEndForEver: '1.4.0',
  /** `docker compose up` keeps the containers beyond `deploy.replicas`. An inactive profile's are orphans. */
  composeUpRemovesOnlyOrphans: '1.4.0',
  /** The replay of a drill removes the empty entries of a list of servers, unless the move has `keepsEmptyServers`. */
  drillRemovesEmptyServers: '1.4.0',
  /** For a drill, a group has the last offsets in the log, also if their commit has failed or still waits. */
  drillCountsFailedCommits: '1.4.0',
  /** A drill overlooks lost records below the log's start, and removals that the leader's log no longer shows. */
  drillSeesOnlyPresentLogs: '1.4.0',
  /** Checks count failed commits and open transactions, and read 0 for the offsets of an offline partition. */
  checksReadUnconfirmedValues: '1.4.0',
  /** A container exits if a stopped one has data of the same node. */
  stoppedContainerKeepsItsId: '1.5.0',
  /** A broker whose container was removed still counts as a peer that fails to reach the others. */
  removedBrokerTestsAddresses: '1.5.0',
  /** A migration begins although a user has created the znode /migration. */
  migrationIgnoresItsZnode: '1.5.0',
  /** A slow follower's lag counts from the timestamp of the first record that it lacks, not from the write. */
  isrCheckUsesTimestamps: '1.5.0',
  /** A leader that wakes up from a freeze takes a batch's timestamp for the time since which the batch has waited. */
  wokenLeaderUsesTimestamps: '1.5.0',
  /** Retention, compaction and the roll of a segment use timestamps also where Kafka uses the time of the file. */
  segmentsHaveNoFileTime: '1.5.0',
  /** The ledger calls a record lost although a member of the ISR has it, or a stopped replica that may still lead. */
  ledgerCallsLossEarly: '1.5.0',
  /** A follower takes the leader's log start also if it has deleted more. Retention then overlooks these records. */
  followerLowersLogStart: '1.5.0',
  /** A broker without a link to ZooKeeper knows all decisions until a later cut between it and the controller. */
  laterCutRenewsMetadata: '1.5.0',
  /** Retention and compaction of one moment come last for the logs that the running command has changed. */
  logTasksRunInOrderOfChange: '1.5.0',
  /** A check reads the lag 0 for a group whose only offsets belong to deleted topics. */
  deletedTopicHasNoLag: '1.5.0',
  /** `kafka-consumer-perf-test --timeout` takes the next word as its value, even another option. */
  optionalNumberTakesAnyWord: '1.6.0',
  /** Kafka 4.4 handles a request for more than 10,000 additional partitions as 4.3 does. */
  addedPartitionsAreNotCounted: '1.6.0',
  /** Kafka 2.8 does not pause after its last failed attempt at a controlled shutdown. */
  shutdownSkipsLastPause: '1.6.0',
  /** A follower lowers its log start to the leader's, as far as its first segment reaches. */
  followerLowersStartInSegment: '1.6.0',
  /** With `compact,delete`, the cleaner applies retention before it compacts. */
  cleanerDeletesBeforeCompaction: '1.6.0',
  /** ZooKeeper runs as long as a broker does, and sessions end although it is stopped. */
  zooKeeperCannotFail: '1.6.0',
  /**
   * With ZooKeeper, a broker that loses ZooKeeper loses the controller too, and any broker hears a new controller's
   * first decisions. Requests need no link to the controller or to ZooKeeper.
   */
  messagesShareLinks: '1.6.0',
  /** A producer asks the same broker for metadata after each timeout, so it never leaves a leader that is cut off. */
  producerAsksOneBroker: '1.6.0',
  /** kafka-consumer-groups of 2.8 fails at once for a partition without a leader, so no time passes. */
  groupToolAwaitsNoLeader: '1.6.0',
  /** A deleted topic has no loss if its leader had returned without the records, and no election followed. */
  deletionHidesLossByLeader: '1.6.0',
  /** A throttled broker gets all its missing records at one time, which it calculates from the present rate. */
  throttleIsOneDeadline: '1.7.0',
  /** Without ZooKeeper, a request waits before any check, also if it needs no znode. */
  everyChangeAwaitsZooKeeper: '1.7.0',
  /** `kafka-configs --zookeeper` does not check a broker's settings. */
  zooKeeperToolStoresAnyBrokerSetting: '1.7.0',
  /** `kafka-producer-perf-test` refuses more than a million records or 1 GB, also of random letters. */
  allLoadsHaveOneLimit: '1.8.0',
  /** A throttle above 2^53 is rounded, and the sum of `--shift-by` does not overflow. */
  longsAreRounded: '1.8.0',
  /** A leader's quota does not count its empty answers, so the lowest throttle allows a fetch every 11 s. */
  emptyAnswersAreFree: '1.8.0',
  /** A throttled copy ends only when its quotas have also allowed the bytes of the last fetch. */
  copyPaysForLastFetch: '1.8.0',
  /** A KRaft controller elects at most 1,000 preferred leaders in each interval. */
  leaderBalanceHasOneRound: '1.9.0',
  /** A KRaft controller elects more than 10,000 leaders for one request. */
  electionsAreNotCounted: '1.9.0',
  /** The client of kafka-leader-election gets the file's timeouts, or else the defaults of other tools. */
  electionToolPresetsNoTimeouts: '1.9.0',
  /** `cluster unwritable` overlooks a follower that is only in the ISR which a cut-off leader knows. */
  checksUseControllersIsr: '1.9.0',
  /** With ZooKeeper, a broker that the controller cannot reach still acts as a leader after a restart. */
  restartedBrokerStillLeads: '1.9.0',
  /** A follower that is catching up, or that its leader throttles, learns the log's start only with records. */
  logStartWaitsForRecords: '1.11.0',
  /** In a static quorum, a node without controller.quorum.voters registers, and can become the active controller. */
  staticQuorumNeedsNoVoterList: '1.11.0',
  /** A drill counts an election as preferred if words that the tool ignores say so. */
  strayWordsMakeElectionPreferred: '1.11.0',
  /** A KRaft broker answers clients from the start of its process on, before it has registered. */
  startingBrokerAnswers: '1.12.0',
  /** A leader that is cut off from the controller stops waiting for a follower that the controller has fenced. */
  cutOffLeaderKnowsNewIsr: '1.12.0',
  /** A leader that the controller cannot connect to removes only slow followers, and goes on waiting for them. */
  leaderMissesOwnIsrChanges: '1.12.0',
  /** Like `restartedBrokerStillLeads`, for a process that had started but not registered when the link was lost. */
  startingBrokerStillLeads: '1.12.0',
  /** A new cluster has no limit for the rate at which a broker copies. */
  copyingTakesNoTime: '1.13.0',
  /** Followers have each write at once, also under a fast load with acks=0 or 1. */
  followersKeepUpWithAnyLoad: '1.13.0',
  /** Without max.in.flight.requests.per.connection, a producer has one batch of a partition in flight. */
  producerDefaultsToOneRequest: '1.13.0',
  /** A consumer's --timeout-ms moves a live clock also if the cluster has nothing pending. */
  idleConsumerMovesLiveClock: '1.13.0',
  /** After `replication stepwise`, the real time of a live clock lets the followers fetch. */
  realTimeRunsFetchSteps: '1.13.0',
  /** A segment is as new as the records that the leader has lost from it, so retention deletes it later. */
  divergedRecordsDelayRetention: '1.13.0',
  /** A broker learns the decisions that follow its cut link or its freeze in the same millisecond. */
  decisionsOvertakeFaults: '1.13.0',
  /** A throttled follower waits for its quota before it joins the ISR, although all that it lacked has been deleted. */
  followerWaitsForDeletedRecords: '1.13.0',
  /** For a check, a dead leader counts until its session expires, and an adding replica is under-replicated. */
  checksMisjudgeHealth: '2.0.0',
  /** A broker finds the active controller, whichever controllers its settings name. */
  brokerFindsAnyController: '2.0.0',
  /** A new broker finds the active controller, and a broker of any release keeps asking its last leader. */
  brokerFindsUnlistedController: '3.0.0',
  /** In a check, `none` also matches the id 0. */
  checksTakeIdZeroForNone: '3.0.0',
  /** A broker learns the new leader from any controller that runs, even from one that is cut off. */
  cutOffControllerNamesLeader: '4.0.0',
  /** A paused node loses the signal of kafka-server-stop, so it runs on when it is resumed. */
  pausedNodeLosesSignal: '4.0.0',
} as const;

export type OldEffect = keyof typeof oldEffects;

/** The row of `meta` that names the release whose commands run now. It exists only during a replay. */
export const replayedReleaseMeta = 'replayedRelease';

type ClusterWithMeta = { meta(name: string): string | undefined };

/** The release whose rules the cluster follows now. */
export function releaseOf(view: ClusterWithMeta): string {
  return view.meta(replayedReleaseMeta) ?? thisRelease;
}

/** Whether the cluster replays the commands of a release that had this effect. */
export function hasOldEffect(view: ClusterWithMeta, effect: OldEffect): boolean {
  return releaseHad(releaseOf(view), effect);
}

/** An unknown later release has no old effect. */
export function releaseHad(release: string, effect: OldEffect): boolean {
  return release !== thisRelease && rankOf(release) <= rankOf(oldEffects[effect]);
}

function rankOf(release: string): number {
  return release.split('.').reduce((rank, part) => rank * 10_000 + Number(part), 0);
}
