import { byRelease } from '../../../base/profiles/releases';
import type { ArgparseArgument, ArgparseCommand, ArgparseGroup, ArgparseParser } from '../../parsing/argparseParser';
import type { ToolSyntax } from '../../parsing/toolSyntax';

// The help texts are those of the real tool, including their typing errors.
const description = 'The Kafka cluster tool.';
const clusterId = { name: 'cluster-id', help: 'Get information about the ID of a cluster.' } as const;
const unregister = { name: 'unregister', help: 'Unregister a broker.' } as const;
const brokerId = { flags: ['--id', '-i'], type: 'Integer', help: 'The ID of the broker to unregister.' } as const;

const connection: ArgparseGroup = {
  exclusive: true,
  required: true,
  arguments: [
    {
      flags: ['--bootstrap-server', '-b'],
      help: 'A list of host/port pairs to use for establishing the connection to the Kafka cluster.',
    },
    {
      flags: ['--bootstrap-controller', '-C'],
      help: 'A list of host/port pairs to use for establishing the connection to the KRaft controllers.',
    },
  ],
};

const argumentsIn28: readonly ArgparseArgument[] = [
  {
    flags: ['--bootstrap-server', '-b'],
    help: 'A list of host/port pairs to use for establishing the connection to the kafka cluster.',
  },
  { flags: ['--config', '-c'], help: 'A property file containing configs to passed to AdminClient.' },
];
const argumentsSince39 = [
  connection,
  { flags: ['--config', '-c'], help: 'A property file containing configurations for the Admin client.' },
] as const;
const argumentsWithCommandConfig = [
  connection,
  {
    flags: ['--config'],
    help:
      '(DEPRECATED) A property file containing configurations for the Admin client. This option will be removed ' +
      'in a future version. Use --command-config instead.',
  },
  { flags: ['--command-config', '-c'], help: 'Config properties file for the Admin client.' },
] as const;

interface ClusterVersion {
  readonly parser: ArgparseParser;
  /** The tool accepts --config for --command-config, with a warning. */
  readonly configIsDeprecated: boolean;
}

function version(commands: readonly ArgparseCommand[], { configIsDeprecated = false } = {}): ClusterVersion {
  const parser = { defaultHelp: true as const, description, arguments: [], commands: { parsers: commands } };
  return { parser, configIsDeprecated };
}

function commandsWithListEndpoints(common: ArgparseCommand['arguments']): readonly ArgparseCommand[] {
  const help = 'Whether to include fenced brokers when listing broker endpoints';
  const fenced = { flags: ['--include-fenced-brokers'], action: 'store-true', help } as const;
  return [
    { ...clusterId, arguments: common },
    { ...unregister, arguments: [...common, { ...brokerId, required: true }] },
    { name: 'list-endpoints', help: 'List endpoints', arguments: [...common, fenced] },
  ];
}

function commandsSince44(common: ArgparseCommand['arguments']): readonly ArgparseCommand[] {
  const controllerId = { ...brokerId, required: true, help: 'The ID of the controller to unregister.' } as const;
  const unregisterController = {
    name: 'unregister-controller',
    help: 'Unregister a controller.',
    arguments: [...common, controllerId],
  };
  const help = 'Get information about the api versions of the brokers or controllers.';
  return [
    ...commandsWithListEndpoints(common).flatMap((command) =>
      command.name === 'unregister' ? [command, unregisterController] : [command],
    ),
    { name: 'api-versions', help, arguments: common },
  ];
}

/** Commands and options of kafka-cluster by release. */
export const versions = byRelease<ClusterVersion>({
  '2.8': version([
    { ...clusterId, arguments: argumentsIn28 },
    { ...unregister, help: 'Unregister a broker..', arguments: [...argumentsIn28, brokerId] },
  ]),
  '3.9': version([
    { ...clusterId, arguments: argumentsSince39 },
    { ...unregister, arguments: [...argumentsSince39, { ...brokerId, required: true }] },
  ]),
  '4.1': version(commandsWithListEndpoints(argumentsSince39)),
  '4.3': version(commandsWithListEndpoints(argumentsWithCommandConfig), { configIsDeprecated: true }),
  '4.4': version(commandsSince44(argumentsWithCommandConfig), { configIsDeprecated: true }),
});

export const syntax: ToolSyntax = {
  grammar: (release) => versions[release].parser,
  actions: {
    'cluster-id': 'reads',
    'list-endpoints': 'reads',
    'api-versions': 'reads',
    unregister: 'changes',
    'unregister-controller': 'changes',
  },
  effect: 'reads',
  targets: ['id'],
  synonyms: { config: 'command-config' },
};
