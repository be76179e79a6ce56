import type { Command } from 'commander';
import type { TopicPattern } from '../features/common/command/arguments/topicPattern';
import type { CliContext } from '../features/common/command/context';
import { printOtherFolders } from '../features/common/command/hints/noCluster';
import { requireInstalledTool } from '../features/common/command/installedTool';
import { portNumber, topicPattern } from './arguments';
import { example } from './help';

interface WebOptions {
  readonly port: number;
  readonly readOnly?: boolean;
  readonly topic?: TopicPattern;
}

/** `kafka-lab web`: serves a page that shows the cluster and follows its changes. */
export function addWebCommand(program: Command, context: CliContext): void {
  program
    .command('web')
    .purpose('changes', { targets: ['topic'] })
    .description('show the cluster as a web page that follows every change')
    .option('--port <n>', 'port on this computer; 0 selects a free one', portNumber, 0)
    .option('--read-only', 'show no buttons that change the cluster')
    .option('--topic <pattern>', 'only these topics: a name, a list with commas, or a regular expression', topicPattern)
    .addHelpText('after', example('kafka-lab web', 'kafka-lab web --port 8080 --read-only'))
    .action(async ({ topic, ...options }: WebOptions) => {
      requireInstalledTool('web');
      printOtherFolders(context);
      const { servePage } = await import('../features/views/picture/serve');
      await servePage(context, { ...options, ...(topic && { hasTopic: topic.matches }) });
    });
}
