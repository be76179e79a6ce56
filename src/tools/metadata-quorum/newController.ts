import type { Disks } from '../../broker/disks';
import { zeroUuid } from '../../protocol/fields';
import type { Listener } from '../../protocol/messages/quorum';
import { refused } from '../thrown';

interface NewController {
  readonly id: number;
  readonly directoryId: string;
  readonly listeners: readonly Listener[];
}

const rolesKey = 'process.roles';
const question = 'Is this a valid controller configuration file?';

/**
 * The controller in a properties file, with the directory id on its disk (MetadataQuorumCommand.getControllerId and
 * similar methods). @throws Thrown
 */
export function newController(properties: ReadonlyMap<string, string>, disks: Disks): NewController {
  const id = properties.get('node.id');
  if (id === undefined) throw refused(`node.id not found in configuration file. ${question}`);
  if (Number(id) < 0) throw refused(`node.id was negative in configuration file. ${question}`);
  if (!(properties.get(rolesKey) ?? '').includes('controller'))
    throw refused(`${rolesKey} did not contain 'controller' in configuration file. ${question}`);
  const directory = properties.get('metadata.log.dir') ?? properties.get('log.dirs')?.trim().split(',')[0];
  if (directory === undefined) throw refused(`Neither metadata.log.dir nor log.dirs were found. ${question}`);
  const found = disks.metaProperties(directory);
  if (!found) throw refused(`Unable to read meta.properties from ${directory}`);
  const { directoryId } = found;
  if (directoryId === '' || directoryId === zeroUuid) throw refused(`No directory id found in ${directory}`);
  return { id: Number(id), directoryId, listeners: controllerListeners(properties) };
}

/**
 * The listeners for controllers. Advertised addresses take precedence
 * (MetadataQuorumCommand.getControllerAdvertisedListeners).
 */
function controllerListeners(properties: ReadonlyMap<string, string>): readonly Listener[] {
  const known = new Map(
    ['listeners', 'advertised.listeners']
      .flatMap((key) => (properties.get(key) ?? '').split(','))
      .flatMap((text) => {
        const [, name, host = '', port] = /^\s*(\w+):\/\/\[?([^\]]*?)\]?:(\d+)\s*$/.exec(text) ?? [];
        return name === undefined ? [] : [[name, { name, host: host || 'localhost', port: Number(port) }] as const];
      }),
  );
  const names = properties.get('controller.listener.names');
  if (names === undefined) throw refused(`controller.listener.names was not found. ${question}`);
  return names.split(',').map((name) => {
    const normalised = name.trim().toUpperCase();
    const listener = known.get(normalised);
    if (!listener) throw refused(`Cannot find information about controller listener name: ${normalised}`);
    return listener;
  });
}
