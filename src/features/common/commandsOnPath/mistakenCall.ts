import type { Message } from '../../../base/text/phrase';
import { unlessFailed } from '../../../base/unlessFailed';
import { currentHost } from '../../../host/host';
import { basename, dirname } from '../../../host/paths';
import { absolutePath, currentCommand } from '../../../host/process/commandState';
import type { Streams } from '../../../host/terminal/streams';
import { toolNames } from '../../../kafka/tools/registry';
import { baseHome, currentPaths, homeFolderName } from '../../../storage/locations/clusterPaths';
import { binLinksName } from '../../../storage/locations/kafkaHome';
import { userFolder } from '../../../storage/locations/userFolder';
import { folderCandidates } from './links';
import { realToolOnPath } from './realTools';

/**
 * Why a tool refuses a call that was probably meant for a real Kafka, such as the health check of a cron job. No person
 * would see that the answer is simulated.
 * @param startedPath the path by which the tool was started
 */
export function whyCallIsMistaken(name: string, startedPath: string, { isTerminal }: Streams): Message | undefined {
  if (currentCommand().environment.KAFKA_LAB_HOME || !toolNames.includes(name)) return undefined;
  // The command itself reports a working directory that was deleted.
  const parentHome = unlessFailed(() => {
    const home = baseHome();
    return home === absolutePath(homeFolderName) ? undefined : home;
  });
  if (parentHome === undefined || isTerminal(0) || isTerminal(1) || isTerminal(2) || isFromEnv(startedPath))
    return undefined;
  const realTool = realToolOnPath(name) ?? realToolOnPath('kafka-topics');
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
