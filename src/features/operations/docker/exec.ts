import { posixPaths } from '../../../host/memory/posixPaths';
import { withoutInput } from '../../../host/terminal/streams';
import { type Container, isUp } from '../../../sim/model/containers';
import { CliRefusal } from '../../common/command/context';
import type { DockerCall } from './call';
import type { ParsedWords } from './commandLine';
import { ContainerShell } from './containerShell';
import { daemonError } from './lifecycle';

// A tool runs as an ordinary command with KAFKA_LAB_FROM=container:NAME, so undo and links need no code for `docker
// exec`. A container's shell is host/shell, with files in memory as its `ShellSystem`.

/** `docker run` has these too. */
export const execOptions = [
  ...['--interactive -i', '--tty -t', '--no-TTY --no-tty -T', '--privileged'],
  ...['--env -e=', '--workdir -w=', '--user -u='],
];

/** `docker exec` and `docker compose exec` */
export async function exec(call: DockerCall): Promise<number> {
  const { line, title } = call;
  const { options, operands } = call.parse(
    line.isCompose ? [...execOptions, '--index='] : execOptions,
    /* isMixed */ false,
  );
  const [name, ...words] = operands;
  if (name === undefined || words.length === 0)
    throw new CliRefusal(['{0} needs a container and a command, such as bash', title]);
  const container = call.select([name])[Number(options.get('--index')?.at(-1) ?? 1) - 1];
  if (!container || (line.isCompose && !isUp(container))) throw new CliRefusal(['service "{0}" is not running', name]);
  if (container.state !== 'running') throw daemonError(container, isUp(container) ? 'is paused' : 'is not running');
  return runIn(call, container, options, words);
}

/** Runs a command in a container. @param networkOwner the container whose network its tools use */
export function runIn(
  call: DockerCall,
  container: Container,
  options: ParsedWords['options'],
  words: readonly string[],
  networkOwner = container.name,
): Promise<number> {
  const { context, line } = call;
  const variables = (options.get('--env') ?? []).map((word) => {
    const [variable = '', value = context.invocation.environment[variable]] = word.split(/=(.*)/s);
    return [variable, value] as const;
  });
  const folder = options.get('--workdir')?.at(-1);
  // Without -i, Docker gives the command no input.
  const streams = line.isCompose || options.has('--interactive') ? context.streams : withoutInput(context.streams);
  const shell = new ContainerShell(call, container, {
    variables: Object.fromEntries(variables),
    folder: folder && posixPaths.resolve('/', folder),
    networkOwner,
    user: options.get('--user')?.at(-1),
  });
  return shell.run(words, streams);
}
