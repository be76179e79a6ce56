import { fixedCommand, offering } from '../../../base/text/phrase';
import { absolutePath } from '../../../host/process/commandState';
import { runContainerName } from '../../../sim/model/clientLocations';
import { type ContainerSpec, type Mount, networksOf, temporaryContainer } from '../../../sim/model/containers';
import { CliRefusal } from '../../common/command/context';
import { kafkaImageOf, zooKeeperImageOf } from '../../otherClusters/compose/images';
import { readProject } from '../../otherClusters/compose/readProject';
import { mountOf } from '../../otherClusters/compose/services';
import { type DockerCall, requireSimulated } from './call';
import { execOptions, runIn } from './exec';
import { networkNamed } from './network';
import { NotSimulated, notSimulated, withSubstitute } from './refusals';

const runOptions = [
  ...['--network --net=', '--volume -v=', '--entrypoint=', '--detach -d', '--add-host='],
  // These make no difference to a tool.
  ...['--rm', '--name=', '--publish -p=', '--platform=', '--pull=', '--init', '--quiet -q', '--no-deps', '--label -l='],
];

/** What a new container takes from its image or its service. */
type Template = Pick<ContainerSpec, 'image' | 'family' | 'tools' | 'mounts'> & { readonly network: string };

/** `docker run` and `docker compose run`, for a tool or a shell. The container is gone after its command. */
export function run(call: DockerCall): Promise<number> {
  const { line, title } = call;
  const { options, operands } = call.parse([...execOptions, ...runOptions], /* isMixed */ false);
  const [source, ...command] = operands;
  if (source === undefined) throw new CliRefusal(['{0} needs a value', title]);
  const otherHost = options.get('--add-host')?.find((each) => !/^host\.docker\.internal[:=]host-gateway$/.test(each));
  if (otherHost !== undefined) throw notSimulated(`${title} --add-host ${otherHost}`);
  const given = options.get('--network')?.at(-1) ?? 'bridge';
  const owner = given.startsWith('container:') ? call.named(given.slice('container:'.length)) : undefined;
  const { network, ...template } = line.isCompose
    ? ofService(call, source)
    : ofImage(call, source, owner ? 'bridge' : given);
  const words = [...(options.get('--entrypoint')?.slice(-1).filter(Boolean) ?? []), ...command];
  if (words.length === 0 || options.has('--detach'))
    throw new NotSimulated(
      offering('outage', [
        '{0} runs only a tool or a shell in the foreground. Add other containers to {1}, then: {2}',
        title,
        call.project.file,
        fixedCommand`docker compose up -d`,
      ]),
    );
  const mounts = [...(options.get('--volume') ?? []).map(typedMount), ...template.mounts];
  const container = { ...temporaryContainer(runContainerName(network), network), ...template, mounts };
  return runIn(call, container, options, words, owner?.name);
}

function ofImage(call: DockerCall, image: string, network: string): Template {
  const kafka = kafkaImageOf(image);
  const tools = (kafka ?? zooKeeperImageOf(image))?.tools;
  if (tools) return { image, family: kafka?.family, tools, mounts: [], network: networkNamed(call, network) };
  const refusal = ['kafka-lab does not simulate {0}', `${call.title} ${image}`] as const;
  throw new NotSimulated(
    withSubstitute(refusal[1], refusal, [
      '{0}. Real programs can connect to: {1}',
      refusal,
      fixedCommand`kafka-lab serve`,
    ]),
  );
}

function ofService(call: DockerCall, service: string): Template {
  const { line, project } = call;
  const [file, ...overrides] = line.files.length > 0 ? line.files : call.findFiles();
  const choices = { ...line, name: project.name, overrides, namedServices: [service] };
  const { containers } = file === undefined ? project : readProject(call.context.invocation, file, choices).project;
  const spec: ContainerSpec | undefined = containers.find((each) => each.service === service);
  if (!spec) throw new CliRefusal(['no such service: {0}', service]);
  requireSimulated(spec, project);
  const { image, family, tools, mounts } = spec;
  return { image, family, tools, mounts, network: spec.usesHostNetwork ? 'host' : networksOf(spec)[0]! };
}

/** A value of -v. Its path begins in the working directory, not beside the compose file. */
function typedMount(text: string): Mount {
  const { source, target, isPath } = mountOf({ text, line: 0 });
  return { path: target, source: isPath ? absolutePath(source!) : source };
}
