import { currentPlatform, type Platform, usePlatform } from '../base/platform';
import type { Databases } from './interfaces/databases';
import type { FileSystem, Paths } from './interfaces/files';
import type { Need } from './interfaces/needs';
import type { Invocation, Processes, Programs, User } from './interfaces/processes';
import type { RepeatableSystem, Shell } from './interfaces/shell';
import type { Terminal } from './interfaces/terminal';

// host/node implements the Host with Node, host/browser for the site, and host/box for another person's commands.
// Other code uses `fileSystem()`, `currentHost()`, host/paths, and base/bytes instead of Buffer. base, sim and kafka
// see only a part of it, the `Platform`. A test or script that imports src loads test/useNodeHost.ts first.

/** Everything that kafka-lab needs from the system on which it runs. Sockets come from host/node/sockets. */
export interface Host extends Platform, RepeatableSystem {
  /** False in a browser, which has no sockets, no other programs and no shell of the user. */
  readonly isInstalled: boolean;
  /** The folder with package.json and fixtures. */
  readonly packageFolder: string;
  readonly files: FileSystem;
  readonly paths: Paths;
  readonly databases: Databases;
  readonly processes: Processes;
  readonly user: User;
  readonly shell: Shell;
  readonly terminal: Terminal;
  readonly programs: Programs;
  /** Only in a box. It tells the box's owner why a command fails. */
  noteRefusal?(need: Need): void;
  /** Only in a box. @throws PhraseError always */
  requireComputer?(need: Need): never;
}

const boxedCommands = new WeakMap<Invocation, Host>();

/** A box or a simulated computer calls this for each command that starts in it. */
export function confineTo(command: Invocation, host: Host): void {
  boxedCommands.set(command, host);
}

/** An entry point calls this before it runs a command. */
export function useHost(host: Host): void {
  usePlatform(() => {
    const command = host.processes.innerCommand();
    return (command && boxedCommands.get(command)) ?? host;
  });
}

/** The host of the running command: that of its box, or the one that the entry point has installed. */
export function currentHost(): Host {
  return currentPlatform() as Host;
}

export function fileSystem(): FileSystem {
  return currentHost().files;
}

export function isInBox(): boolean {
  return currentHost().requireComputer !== undefined;
}
