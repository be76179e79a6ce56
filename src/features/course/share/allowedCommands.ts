import { shellText } from '../../../base/text/shell';
import { toolNames } from '../../../kafka/tools/registry';
import type { FaultCommand } from '../../../sim/model/actions';
import type { Stretch } from '../../../storage/sessions/stretches';
import { changesContainers } from '../../operations/docker/commandLine';

const allowedFaults: Readonly<Record<FaultCommand, true>> = {
  pause: true,
  resume: true,
  'power-off': true,
  'slow-follower': true,
  'lose-ack': true,
  'lose-disk': true,
  'fill-disk': true,
  cut: true,
  delay: true,
  clear: true,
};

/**
 * The commands of kafka-lab that a link may run. They change only the cluster. Everything else is forbidden, also a
 * command that is added later. Kafka's tools are all allowed, because they can reach only the simulation.
 */
const allowed: Readonly<Record<string, readonly string[] | 'without subcommands'>> = {
  broker: ['start', 'stop', 'restart', 'kill', 'add', 'remove'],
  controller: ['start', 'stop', 'kill', 'add'],
  zookeeper: ['start', 'stop', 'kill'],
  fault: Object.keys(allowedFaults),
  clock: ['advance', 'step', 'manual', 'script', 'live'],
  migrate: ['next', 'rollback'],
  replication: ['stepwise', 'settled', 'catch-up', 'load'],
  produce: 'without subcommands',
  settle: 'without subcommands',
};

const shownLength = 80;

/** The beginning of the first command that a link may not run. */
export function firstForbiddenCommand(stretches: readonly Stretch[]): string | undefined {
  const words = stretches.find((stretch) => stretch.words && !isAllowed(stretch.words))?.words;
  return words && shellText(words.slice(0, 3)).slice(0, shownLength);
}

function isAllowed(words: readonly string[]): boolean {
  const [name = '', command = '', subcommand = ''] = words;
  if (name === 'docker') return changesContainers(words.slice(1));
  if (toolNames.includes(name)) return true;
  if (name !== 'kafka-lab' || !Object.hasOwn(allowed, command)) return false;
  const subcommands = allowed[command]!;
  return subcommands === 'without subcommands' || subcommands.includes(subcommand);
}
