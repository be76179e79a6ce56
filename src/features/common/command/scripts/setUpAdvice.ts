import type { Address } from '../../../../base/protocol/network';
import type { MissingPart } from '../../../../base/text/commandResult';
import { type Message, offering } from '../../../../base/text/phrase';
import { shellLine } from '../../../../base/text/shell';

// What an unchanged script for real servers needs from `kafka-lab test`. A line break precedes a command.

export const adviceForSetUp = (line: string): Message => [
  'Put this line into a file for --setup FILE:{0}',
  `\n${line}`,
];

/** The usual ports of the first brokers and of ZooKeeper. */
const isUsualPort = (port: number): boolean => port === 2181 || (port >= 9092 && port <= 9094);

/** The `init` after which a client reaches the first of these servers, and knows the names of all. */
export function adviceForServers(servers: readonly Address[]): Message {
  const names = [...new Set(servers.map(({ host }) => host.toLowerCase()))];
  const { host, port } = servers[0]!;
  // 29092 gives the other brokers 29093 and 29094.
  const ports = `${port}`.replace(/(?<=\d)9092$/, '{port}');
  const oneBroker = ports.includes('{') ? [] : ['--brokers', '1'];
  const listener = servers.some((each) => isUsualPort(each.port))
    ? []
    : [
        ...oneBroker,
        ...['listeners', 'advertised.listeners'].flatMap((name) => [
          '--broker-config',
          `${name}=PLAINTEXT://${host}:${ports}`,
        ]),
      ];
  return adviceForSetUp(shellLine`kafka-lab init --host-name ${names} ${listener}`);
}

/** A reset of offsets creates a group, whose lag is then the number of the topic's records. */
export function adviceForGroup({ group, topic, server }: Extract<MissingPart, { kind: 'group' }>): Message {
  const tool = shellLine`kafka-consumer-groups --bootstrap-server ${server} --group ${group}`;
  const reset = shellLine`--topic ${topic ?? 'TOPIC'} --reset-offsets --to-earliest --execute`;
  return ['To create the group, put this line into a file for --setup FILE:{0}', `\n${tool} ${reset}`];
}

/** For a script that still waits when its real time is over. */
export function adviceForEndlessScript(name: string): Message {
  return [
    'If it never ends by design, as a monitor, test a second script that ends it:{0}',
    `\n${shellLine`timeout 60 bash ${name}`} || [ $? = 124 ]`,
  ];
}

/** For a program that would reach other computers. */
export function standInAdvice(name: string): Message {
  const example =
    name === 'sudo' ? '\nsudo() { "$@"; }' : offering('outage', `\n${name}() { kafka-lab broker stop 1; }`);
  return ['Define a function in its place, in a file for --setup FILE. For example:{0}', example];
}

export const shellAdvice: Message = [
  '--shell runs the script in your bash, where it can reach your real files and servers.',
];

export const conditionAdvice: Message = ['An assert that may fail, as in a loop that polls, needs --condition.'];
