import { join } from 'node:path';
import { isBroker, isConsideredAlive } from '../../../src/sim/model/liveness';
import { testComments, testScenarios } from '../../scenarioFiles';
import { ClusterPlayer } from '../clusterPlayer';

/** Shows the controller, the sessions and the time that a command takes, and leaves out the records. */
class NodePlayer extends ClusterPlayer {
  private nowMs = 0;

  override async run(command: string): Promise<readonly string[]> {
    const lines = await super.run(command);
    const nowMs = this.read((view) => view.nowMs);
    const seconds = /^(?:broker|controller) /.test(command) ? (nowMs - this.nowMs) / 1000 : 0;
    this.nowMs = nowMs;
    return seconds > 0 ? [...lines, `takes ${seconds} s`] : lines;
  }

  override facts(): ReadonlyMap<string, string> {
    const partitions = [...super.facts()].filter(([subject]) => /-\d+$/.test(subject));
    return this.read((view) => {
      const { id, epoch, lostSinceMs } = view.activeController();
      const sessions = view.nodes().filter((node) => isBroker(node) && isConsideredAlive(node));
      return new Map([
        ['controller', `${id < 0 ? 'none' : id}, epoch ${epoch}${lostSinceMs === null ? '' : ', lost'}`],
        ['sessions', sessions.map((node) => node.id).join() || 'none'],
        ...partitions,
      ]);
    });
  }
}

const folder = join(import.meta.dirname, 'scenarios');

testScenarios(folder, () => new NodePlayer());
testComments(folder);
