import { toText } from '../../../base/bytes';
import { runWaiting } from '../../../base/waiting';
import { type Container, isUp } from '../../../sim/model/containers';
import { killContainers, removeContainers } from '../../../sim/operations/containers';
import { localized } from '../../common/command/language';
import { confirm } from '../../common/command/printing/ask';
import { type DockerCall, isSimulated } from './call';
import { forgetFiles } from './containerFiles';
import { daemonError, printProgress, timeOption } from './lifecycle';

// Anonymous volumes are gone with their container, because no later container mounts them. So -v of `rm` has no effect.

/** `docker compose down` */
export async function down(call: DockerCall): Promise<number> {
  const { containers } = call.project;
  const { options, operands } = call.parse(['--volumes -v', '--remove-orphans', '--rmi=', timeOption]);
  for (const service of operands) call.ofService(service);
  // A removed container may still have volumes.
  const chosen =
    operands.length === 0 ? call.enabled(containers) : containers.filter(({ service }) => operands.includes(service));
  await remove(call, chosen, { withVolumes: options.has('--volumes') });
  return 0;
}

/** `docker compose rm` */
export async function removeServices(call: DockerCall): Promise<number> {
  const { options, operands } = call.parse(['--force -f', '--stop -s', '--volumes -v', '--all -a']);
  const chosen = call.select(operands).filter((each) => options.has('--stop') || !isUp(each));
  if (chosen.length === 0) {
    call.context.err('No stopped containers');
    return 0;
  }
  if (!options.has('--force')) return repeatIfConfirmed(call);
  call.context.out(`Going to remove ${namesOf(chosen).join(', ')}`);
  await remove(call, chosen);
  return 0;
}

/** `docker rm` */
export async function removeNamed(call: DockerCall): Promise<number> {
  const { context, cause } = call;
  const { options, operands } = call.parse(['--force -f', '--volumes -v']);
  // With --force, Docker accepts a container that does not exist.
  const words = operands.filter((word) => !options.has('--force') || call.find(word));
  const chosen = words.length === 0 && operands.length > 0 ? [] : call.select(words);
  const running = chosen.filter(isUp);
  if (running[0] && !options.has('--force')) throw daemonError(running[0], 'is running: stop it, or use --force');
  if (running.length > 0) killContainers(context.open(), cause, namesOf(running));
  await remove(call, chosen);
  for (const word of words) context.out(word);
  return 0;
}

/** `docker system prune` and `docker container prune` */
export async function pruneContainers(call: DockerCall): Promise<number> {
  if (!call.parse(['--force -f', '--all -a', '--volumes']).options.has('--force')) return repeatIfConfirmed(call);
  const stopped = call.containers.filter((each) => isSimulated(each) && !isUp(each));
  await remove(call, stopped);
  return 0;
}

/** `docker volume prune`. Since Docker 23, it deletes named volumes only with --all. */
export async function pruneVolumes(call: DockerCall): Promise<number> {
  const { options } = call.parse(['--force -f', '--all -a']);
  if (!options.has('--force')) return repeatIfConfirmed(call);
  const removed = call.project.containers.filter(({ state }) => state === 'removed');
  if (options.has('--all')) await remove(call, removed, { withVolumes: true });
  return 0;
}

async function remove(
  call: DockerCall,
  containers: readonly Container[],
  choices = { withVolumes: false },
): Promise<void> {
  const { context, cause, line } = call;
  await runWaiting(removeContainers(context.open(), cause, namesOf(containers), choices));
  forgetFiles(call.context.invocation, context.path, namesOf(containers));
  for (const each of containers.toReversed())
    if (line.isCompose && each.state !== 'removed' && isSimulated(each)) printProgress(call, each.name, 'Removed');
}

/** A link has no input, so the stored command must have --force. */
async function repeatIfConfirmed({ context, title }: DockerCall): Promise<number> {
  const isConfirmed = context.isInteractive
    ? await confirm(context, ['{0} deletes data. Are you sure?', title])
    : /^\s*y/i.test(toText(await context.readInput()));
  if (isConfirmed) return context.runAttached('docker', [...context.argv, '--force']);
  context.err(localized(context, ['Nothing was removed. To remove without a question: {0} --force', title]));
  return 0;
}

const namesOf = (containers: readonly Container[]): readonly string[] => containers.map(({ name }) => name);
