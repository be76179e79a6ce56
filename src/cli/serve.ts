import { type Command, Option } from 'commander';
import type { CliContext } from '../features/common/command/context';
import { type ServeOptions, serveCluster } from '../features/waysIn/serve/serve';
import { clockModes } from '../sim/model/time';
import { portNumber } from './arguments';
import { example } from './help';

/** `kafka-lab serve`: opens the nodes' ports, so that any Kafka client can talk to the simulated cluster. */
export function addServeCommand(program: Command, context: CliContext): void {
  program
    .command('serve')
    .purpose('changes')
    .description('open the ports of the brokers, so that any Kafka client can connect')
    .option('--read-only', 'clients can read, but not change anything')
    .option('--listen <address>', 'open the ports on this address', '127.0.0.1')
    .option('--advertise <host>', 'host name that clients connect to, in place of those in advertised.listeners')
    .option('--port-offset <n>', 'add this number to every port', portNumber, 0)
    .addOption(
      new Option(
        '--clock <mode>',
        "the clock's mode; with manual, timeouts expire only when you run kafka-lab clock advance",
      )
        .choices(clockModes)
        .default('live'),
    )
    .addOption(new Option('--log <what>', 'print a line for every request').choices(['requests']))
    .option('--metrics <port>', 'also offer the metrics of all nodes to Prometheus, at this port', portNumber)
    .addHelpText(
      'after',
      example('kafka-lab serve', 'kafka-lab serve --port-offset 1000 --log requests', 'kafka-lab serve --metrics 9404'),
    )
    .action((options: ServeOptions) => serveCluster(context, options));
}
