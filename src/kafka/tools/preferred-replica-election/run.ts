import { openAdmin } from '../adminSession';
import { type ElectionFileTexts, readElectionFile } from '../electionFile';
import { type ElectionTexts, electLeaders } from '../elections';
import { runCommand } from '../runCommand';
import type { BasicContext, Tool } from '../tool';
import { parsePreferredReplicaElectionOptions } from './options';
import { electThroughZooKeeper } from './throughZooKeeper';

const timeoutMs = 60_000;

const fileTexts: ElectionFileTexts = {
  invalidJson: 'Preferred replica election data is empty',
  noPartitions: 'Preferred replica election data is empty',
  duplicates: (partitions) => `Preferred replica election data contains duplicate partitions: ${partitions.join()}`,
  wrapsReadErrorsInRuntimeException: false,
  jsonErrorWording: 'scala',
};

const texts: ElectionTexts = {
  succeeded: 'Successfully completed preferred leader election for partitions',
  notNeeded: 'Preferred replica already elected for partitions',
  failed: 'Error completing preferred leader election for partition',
  notElected: 'preferred replica(s) could not be elected',
  isScalaTool: true, // The real tool lists partitions in the order of a Scala set, and does not wrap exceptions.
};

/** kafka-preferred-replica-election, which exists only in 2.8 (kafka.admin.PreferredReplicaLeaderElectionCommand). */
export const preferredReplicaElection: Tool<BasicContext> = (context) =>
  runCommand(context, parsePreferredReplicaElectionOptions(context.argv, context.profile), function* (options) {
    const { jsonFile, zookeeper, bootstrapServer, adminConfig } = options;
    // Null means all partitions.
    const partitions = jsonFile === undefined ? null : readElectionFile(context, jsonFile, fileTexts);
    if (zookeeper !== undefined) yield* electThroughZooKeeper(context, zookeeper, partitions);
    else {
      // The parser requires either --zookeeper or --bootstrap-server, so `bootstrapServer` is defined here.
      const client = openAdmin(context, bootstrapServer ?? '', adminConfig);
      yield* electLeaders(context, client, { type: 'preferred', partitions }, texts, timeoutMs);
    }
  });
