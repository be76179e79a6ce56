import { ClusterPlayer } from '../../sim/clusterPlayer';

/** `explain` shows its whole page. With the state of the partitions beside it, a reader can judge the page. */
export class PagePlayer extends ClusterPlayer {
  override async run(command: string): Promise<readonly string[]> {
    if (!command.startsWith('explain')) return super.run(command);
    // Without the indent, a line of the page could look like a comment or a command of the scenario.
    return (await super.run(`show ${command}`)).filter((line) => line !== '').map((line) => `  ${line}`);
  }

  override facts(): ReadonlyMap<string, string> {
    return new Map([...super.facts()].filter(([subject]) => /-\d+(?: records)?$/.test(subject)));
  }
}
