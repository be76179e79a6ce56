import { toText } from '../../../base/bytes';
import type { Message } from '../../../base/text/phrase';
import { Collector } from '../../../host/shell/channels';
import { clockOf } from '../../../host/shell/clock';
import { parseGnuOptions, wholeNumber } from '../../../host/shell/commands/options';
import { type Command, printError, printLines } from '../../../host/shell/context';
import { ShellLimit, usageExitCode } from '../../../host/shell/errors';
import { jobBuiltins } from '../../../host/shell/jobs';
import type { Container } from '../../../sim/model/containers';
import { suggested } from '../../common/command/hints/suggestedCommand';

type Localize = (message: Message) => string;

/** The programs of a container that the shell without bash lacks, or that differ in a container. */
export function containerPrograms(container: Container, localize: Localize): ReadonlyMap<string, Command> {
  const hostname: Command = (context, args) =>
    printLines(context, [args.some((each) => /^-[iI]$/.test(each)) ? container.ip : container.hostName]);
  const programs = new Map(Object.entries({ hostname, kill: kill(container, localize) }));
  if (container.image.includes('confluentinc/')) programs.set('cub', cub(localize));
  return programs;
}

function kill({ name }: Container, localize: Localize): Command {
  return (context, args) => {
    if (!args.includes('1')) return jobBuiltins.kill!(context, args);
    const signal = args.join(' ').toUpperCase();
    if (/^-(?:S )?0 /.test(signal)) return 0;
    const verb = /STOP|19/.test(signal) ? 'pause' : 'stop';
    const message = ['kafka-lab does not simulate {0}', 'kill 1'] as const;
    throw new ShellLimit(localize(['{0}. For a similar effect: {1}', message, suggested`docker ${verb} ${name}`]));
  };
}

const cubUsage = 'cub kafka-ready -b HOST:PORT [-c FILE] BROKERS SECONDS';
const cubRetryMs = 1000;

/** Confluent's `cub kafka-ready`. It asks through one of Kafka's tools, so that undo and links need no code for it. */
function cub(localize: Localize): Command {
  return async (context, [command, ...args]) => {
    const usage = new ShellLimit(localize(['kafka-lab simulates only this form: {0}', cubUsage]), usageExitCode);
    if (command !== 'kafka-ready') throw usage;
    const longNames = { bootstrap_broker_list: 'b', zookeeper_connect: 'z', config: 'c', security_protocol: 's' };
    const { options, operands } = parseGnuOptions(args, 'b:c:s:z:', longNames);
    const [servers, config] = [options.get('b'), options.get('c')];
    if (servers === undefined || operands.length !== 2) throw usage;
    const [expected = 0, seconds = 0] = operands.map((each) => wholeNumber(each));
    const words = ['/usr/bin/kafka-broker-api-versions', '--bootstrap-server', servers];
    if (config !== undefined) words.push('--command-config', config);
    const untilMs = clockOf(context).nowMs + seconds * 1000;
    for (let waitedMs = 0; ; waitedMs += cubRetryMs) {
      const [output, errors] = [new Collector(), new Collector()];
      const channels = new Map(context.channels).set(1, { sink: output }).set(2, { sink: errors });
      await context.runner.runWords({ ...context, channels }, words);
      const found = toText(output.bytes()).match(/^\S+ \(id: \d+ /gm)?.length ?? 0;
      if (found >= expected) return 0;
      // A simulated clock moves only while a client waits for an answer.
      if (waitedMs >= seconds * 1000 || clockOf(context).nowMs >= untilMs) {
        printError(context, `${toText(errors.bytes())}Expected ${expected} brokers but found only ${found}.\n`);
        return 1;
      }
      await context.task.waitUntil(() => false, cubRetryMs);
    }
  };
}
