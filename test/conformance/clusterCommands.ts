import type { ClockMode } from '../../src/storage/sessions/clock';
import type { Transcript } from './transcript';

/** The kafka-lab commands that create the cluster of a recording. */
export function initCommands(
  profile: string,
  { brokers, controllers, isCombined, racks, dynamicQuorum, properties }: Transcript,
  clock: ClockMode = 'manual',
): readonly string[] {
  const first = racks.length > 0 ? `--brokers 1 --broker-config broker.rack=${racks[0]}` : `--brokers ${brokers}`;
  const configs = properties.map((text) => `--broker-config '${text}'`).join(' ');
  const quorum = dynamicQuorum ? ' --dynamic-quorum' : '';
  const voters = controllers === 3 || profile.endsWith('zk') ? '' : ` --controllers ${controllers}`;
  const roles = isCombined ? ' --combined' : '';
  const seed = clock === 'live' ? '' : ' --seed 7';
  return [
    `kafka-lab init --profile ${profile} ${first}${voters}${roles}${quorum}${seed} --clock ${clock} ${configs}`,
    ...racks.slice(1).map((rack) => `kafka-lab broker add --rack ${rack}`),
  ];
}

function serverCommand(verb: 'start' | 'stop' | 'kill', id: string): string {
  if (id === 'zookeeper') return `kafka-lab zookeeper ${verb}`;
  // The ids of KRaft controllers start at 101.
  return `kafka-lab ${Number(id) > 100 ? 'controller' : 'broker'} ${verb} ${id}`;
}

/**
 * The kafka-lab commands for a fault line of a recording, such as `% kill 3` (the verb `kill` with the word `3`). If
 * the recorder waits after the fault, the commands also advance the clock.
 */
export function faultCommands(profile: string, verb: string, words: readonly string[]): readonly string[] {
  const sessionSeconds = profile.endsWith('zk') ? 22 : 13;
  switch (verb) {
    case 'sleep':
      return [`kafka-lab clock advance ${words[0]}s`];
    case 'stop':
      return words.flatMap((id) => [serverCommand('stop', id), 'kafka-lab clock advance 2s']);
    case 'kill':
      return [...words.map((id) => serverCommand('kill', id)), `kafka-lab clock advance ${sessionSeconds}s`];
    case 'killnow':
      return words.map((id) => serverCommand('kill', id));
    case 'stopnow':
      return words.map((id) => `${serverCommand('stop', id)} --no-wait`);
    case 'startnow':
      return words.map((id) => `${serverCommand('start', id)} --no-wait`);
    case 'power-off':
      return [`kafka-lab fault power-off ${words.join(' ')}`];
    case 'open-tx': {
      // The third word, the transaction's timeout, is not used.
      const [topic, id, , ...values] = words;
      return [
        `kafka-lab produce ${topic} ${values.join(' ')} --partition 0 --acks all --transactional-id ${id} --end none`,
      ];
    }
    case 'start':
      return [...words.map((id) => serverCommand('start', id)), 'kafka-lab clock advance 6s'];
    case 'start-with':
      return [`kafka-lab broker start ${words.join(' --broker-config ')}`, 'kafka-lab clock advance 6s'];
    case 'fail-dir':
      return [`kafka-lab fault lose-disk ${words[0]} --dir ${words[1]}`, 'kafka-lab clock advance 9s'];
    case 'fill-disk':
      return [`kafka-lab fault fill-disk ${words[0]} --dir ${words[1]}`];
    case 'free-disk':
      return [`kafka-lab fault clear ${words[0]}`];
    case 'replace-dir':
      return [`kafka-lab fault lose-disk ${words[0]} --dir ${words[1]}`];
    case 'new-disk': {
      // `owner` is the id of the cluster that the disk is formatted for, or 'unformatted'. The default is this cluster.
      const [id, owner] = words;
      const replace = `kafka-lab fault lose-disk ${id}${owner ? ' --unformatted' : ''}`;
      if (!owner || owner === 'unformatted') return [replace];
      const file = `server-${id}.properties`;
      return [replace, `kafka-lab broker config ${id} > ${file}`, `kafka-storage format -t ${owner} -c ${file}`];
    }
    case 'cut':
    case 'delay':
    case 'clear':
      return [`kafka-lab fault ${verb} ${words.join(' ')}`];
    default:
      return words.map((id) => `kafka-lab fault ${verb} ${id}`);
  }
}
