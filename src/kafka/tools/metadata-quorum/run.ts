import { parseUuid } from '../../../base/jvm/uuid';
import { TranslatedCommandError } from '../../../base/text/translatedCommandError';
import type { Waiting } from '../../../base/waiting';
import { describeCluster } from '../../clients/admin/cluster';
import { addRaftVoter, describeMetadataQuorum, removeRaftVoter } from '../../clients/admin/quorum';
import type { AdminClient } from '../../clients/adminClient';
import { openAdminFor } from '../adminSession';
import { getOrExecutionException } from '../futureCalls';
import { loadProperties } from '../inputFiles';
import { printLines } from '../output';
import { runCommand } from '../runCommand';
import { exitError } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolCluster } from '../tool';
import { readNewController } from './newController';
import { type MetadataQuorumOptions, parseMetadataQuorumOptions } from './options';
import { listenerText, replicationTable, statusLines } from './render';
import { versions } from './versions';

/** kafka-metadata-quorum (org.apache.kafka.tools.MetadataQuorumCommand). */
export const metadataQuorum: Tool<BasicContext> = (context) => {
  const parsed = parseMetadataQuorumOptions(context.argv, context.profile);
  return runCommand(context, parsed, (options) => run(context, options));
};

function* run(context: BasicContext, options: MetadataQuorumOptions): Waiting<void> {
  const { commandConfig } = options;
  const { missingFileText, gapAfterVerb } = versions[context.profile.toolVersion];
  if (commandConfig !== undefined && context.readFile(commandConfig) === undefined)
    throw exitError(`Properties file ${commandConfig} ${missingFileText}`);
  const admin = openAdminFor(context, options);
  switch (options.command) {
    case 'describe':
      return printLines(context, yield* describeLines(context, admin, options));
    case 'add-controller': {
      const { id, directoryId, listeners } = readNewController(
        loadProperties(context, commandConfig ?? ''),
        context.disks,
      );
      if (!options.dryRun) yield* getOrExecutionException(() => addRaftVoter(admin, id, directoryId, listeners));
      context.out(
        `${options.dryRun ? 'DRY RUN of adding' : 'Added'} controller ${id} with directory id ${directoryId} and ` +
          `endpoints: ${listeners.map(listenerText).join(', ')}`,
      );
      return;
    }
    case 'remove-controller': {
      const { controllerId, dryRun, unregisters } = options;
      const directoryId = parseUuid(options.controllerDirectoryId);
      if (!directoryId.ok) throw exitError(`Failed to parse --controller-directory-id: ${directoryId.error.message}`);
      if (unregisters && !dryRun)
        throw new TranslatedCommandError(['--unregister is not simulated. Nothing was removed.']);
      if (!dryRun) yield* getOrExecutionException(() => removeRaftVoter(admin, controllerId, directoryId.value));
      context.out(
        `${dryRun ? 'DRY RUN of removing' : 'Removed'}${gapAfterVerb}KRaft controller ${controllerId} ` +
          `with directory id ${directoryId.value}`,
      );
      if (unregisters) context.out(`DRY RUN of unregistering KRaft controller ${controllerId}`);
    }
  }
}

function* describeLines(
  { profile, environment }: ToolCall & ToolCluster,
  admin: AdminClient,
  { status: showsStatus, humanReadable }: MetadataQuorumOptions & { command: 'describe' },
): Waiting<readonly string[]> {
  if (!showsStatus) {
    const quorum = yield* getOrExecutionException(() => describeMetadataQuorum(admin));
    return replicationTable(quorum, humanReadable, environment.clock.nowMs);
  }
  const { clusterId } = yield* getOrExecutionException(() => describeCluster(admin));
  const quorum = yield* getOrExecutionException(() => describeMetadataQuorum(admin));
  return statusLines(profile, clusterId, quorum);
}
