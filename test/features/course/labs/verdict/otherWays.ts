// Other right ways through a step. The learner tries those that finish the lab on a cluster of its own.

type Commands = readonly string[];

/** The learner replaces it by a broker that runs at that moment. */
export const liveServer = 'LIVE_SERVER';

const broker = (...lines: Commands): Commands => lines.map((line) => `kafka-lab broker ${line}`);
const restart = (id: number): Commands => [
  ...broker(`stop ${id}`, `start ${id} --broker-config replica.lag.time.max.ms=20000`),
  'kafka-lab clock advance 50s',
];
const elect = `kafka-leader-election --bootstrap-server ${liveServer} --election-type preferred --all-topic-partitions`;
const stopBroker2First = (all: Commands): Commands => [all[0]!, ...broker('stop 2', 'stop 3'), ...all.slice(3)];
const instead =
  (...first: Commands) =>
  (solution: Commands): Commands => [...first, ...solution.slice(1)];

/** The ways that a step's text leaves open, by lab and step. They must work. */
export const choices: Readonly<Record<string, readonly ((solution: Commands) => Commands)[]>> = {
  '1.5': [
    () => [...broker('kill 3'), 'kafka-lab clock advance 20s', ...broker('start 3')],
    (all) => [...broker('stop 1', 'start 1'), ...all],
  ],
  '4.4': [instead('kafka-lab fault clear', 'kafka-lab settle')],
  '6.4': [instead('kafka-lab fault cut 1 2')],
  '23.3': [instead('kafka-lab broker start 1'), instead('kafka-lab broker start 1', 'kafka-lab clock advance 10m')],
  '36.1': [
    () => [...restart(1), ...restart(3), 'kafka-lab fault clear', 'kafka-lab settle', ...restart(2), elect],
    () => ['kafka-lab fault clear', 'kafka-lab settle', ...[3, 2, 1].flatMap(restart), 'kafka-lab clock advance 5m'],
  ],
  '43.3': [stopBroker2First],
  '43.4': [stopBroker2First],
  '44.4': [
    instead('kafka-lab controller stop 101 103'),
    instead('kafka-lab controller stop 102 103'),
    instead('kafka-lab controller stop 103', 'kafka-lab controller stop 102'),
  ],
  '44.5': [instead('kafka-lab controller start 102')],
};

const withOtherPort = (command: string): string =>
  command.replace(/(?<=--bootstrap-server )localhost:909\d(?!,)/, liveServer);

function inOtherSpelling(command: string): string {
  return command
    .replace('--entity-type topics --entity-name', '--topic')
    .replace(/--(topic|group|partition|bootstrap-server|acks) /g, '--$1=')
    .replace(/^kafka-(?!lab)[a-z-]+/, '$&.sh');
}

function withOtherFileNames(commands: Commands): Commands {
  const names = new Set(commands.flatMap((command) => / > ?(\w[\w.-]+)/.exec(command)?.[1] ?? []));
  return commands.map((command) => [...names].reduce((text, name) => text.replaceAll(name, `my-${name}`), command));
}

function withOtherTool(command: string): string {
  const ours = /^kafka-lab produce (\w+) ([\w ]+?)(?: --acks (\w+))?$/.exec(command);
  if (ours) {
    const [, topic, values, acks = 'all'] = ours;
    const producer = `kafka-console-producer --bootstrap-server ${liveServer} --topic ${topic}`;
    return `printf '${values!.replaceAll(' ', '\\n')}\\n' | ${producer} --request-required-acks ${acks}`;
  }
  return command
    .replace(
      /^(?:echo (\w+)|printf '(\w+)\\n') \| kafka-console-producer \S+ \S+ --topic (\w+)$/,
      'kafka-lab produce $3 $1$2',
    )
    .replace('--partition 0 --offset earliest', '--from-beginning')
    .replace('kafka-lab settle', 'kafka-lab clock advance 1m');
}

function oneByOne(command: string): Commands {
  const [, start, ids, end] = /^(kafka-lab \w+ [a-z-]+(?<!cut)) (\d+(?: \d+)+)(.*)$/.exec(command) ?? [];
  return ids
    ? ids
        .split(' ')
        .reverse()
        .map((id) => `${start} ${id}${end}`)
    : [command];
}

const isChange = (command = ''): boolean =>
  /kafka-lab (?:broker (?!list)|controller (?!list)|fault|produce)|producer|--alter|--create|election/.test(command);

function inOtherOrders(commands: Commands): readonly Commands[] {
  const swappable = [...commands.keys()].filter((at) => isChange(commands[at]) && isChange(commands[at + 1]));
  return swappable.map((at) => commands.toSpliced(at, 2, commands[at + 1]!, commands[at]!));
}

export function generatedWays(solution: Commands): readonly Commands[] {
  const commands = solution.map((command) => command.replaceAll(/ \\\n\s*/g, ' '));
  const ways = [
    commands.map(withOtherPort),
    withOtherFileNames(commands.map(inOtherSpelling)),
    commands.map(withOtherTool),
    commands.flatMap(oneByOne),
    ...inOtherOrders(commands),
  ];
  return ways.filter((way) => way.join() !== commands.join());
}
