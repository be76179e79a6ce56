import type { Message } from '../../../base/text/phrase';
import { currentHost } from '../../../host/host';
import { basename, dirname } from '../../../host/paths';
import { toolNames } from '../../../kafka/tools/registry';
import { currentPaths } from '../../../storage/locations/clusterPaths';
import { binLinksName } from '../../../storage/locations/kafkaHome';
import { userFolder } from '../../../storage/locations/userFolder';
import type { CommandStreams } from '../command/context';
import { folderCandidates } from './links';
import { realToolOnPath } from './realTools';

/**
 * Why a tool refuses a call that was probably meant for a real Kafka, such as the health check of a cron job. No person
 * would see that the answer is simulated.
 * @param startedPath the path by which the tool was started
 * @param parentHome the result of `homeOfParentFolder`
 */
export function whyCallIsMistaken(
  name: string,
  startedPath: string,
  parentHome: string,
  { isTerminal, invocation }: CommandStreams,
): Message | undefined {
  if (!toolNames.includes(name) || isTerminal(0) || isTerminal(1) || isTerminal(2) || isFromEnv(startedPath))
    return undefined;
  const realTool = realToolOnPath(invocation, name) ?? realToolOnPath(invocation, 'kafka-topics');
  if (realTool === undefined) return undefined;
  return [
    '{0}. {1}',
    ['This {0} is simulated by kafka-lab, and the PATH also has a real Kafka in {1}', name, dirname(realTool)],
    [
      'Call the real tool by its path. To use the simulated cluster of a parent folder, set KAFKA_LAB_HOME to {0}',
      parentHome,
    ],
  ];
}

/** Whether `kafka-lab env` has made the link or script. On Windows, its scripts pass a name without a folder. */
function isFromEnv(startedPath: string): boolean {
  const folder = dirname(startedPath);
  const places = { packageFolder: currentHost().packageFolder, userFolder: userFolder(), path: currentPaths.path };
  return folder === '.' || basename(folder) === binLinksName || folderCandidates(places).includes(folder);
}
