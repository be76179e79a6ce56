import type { Servers } from '../../../kafka/tools/servers/servers';
import { formatMarkedDirs } from '../../common/command/cluster/markedDirs';
import { updateHomeLog, withHomeLog } from './homeLogs';
import type { ScriptContext } from './scriptContext';
import { startKafka } from './startKafka';
import { stopKafka } from './stopKafka';
import { startZooKeeper, stopZooKeeper } from './zooKeeper';

/** The processes of the cluster, for one call of a start or stop script. */
export function serversOf(script: ScriptContext): Servers {
  return {
    formatDirs: (paths, format) => formatMarkedDirs(script.cli, script.cause, paths, format),
    startKafka: (start) => withHomeLog(script, start.isDaemon, (logged) => startKafka(logged, start)),
    stopKafka: async (isSelected) => {
      const exitCode = await stopKafka(script, isSelected);
      if (exitCode === 0) updateHomeLog(script);
      return exitCode;
    },
    startZooKeeper: (start) => startZooKeeper(script, start),
    stopZooKeeper: () => stopZooKeeper(script),
  };
}
