import type { ZnodeError } from '../../zookeeper/zooKeeper';
import type { Shell } from './command';

/** A failed command, with its exit code and message (org.apache.zookeeper.cli.CliException). */
export class ShellFailure extends Error {
  constructor(
    message: string,
    readonly exitCode = 1,
  ) {
    super(message);
  }
}

/** An uncaught exception. It ends the shell. */
export class ShellCrash extends Error {
  constructor(
    readonly exception: string,
    message: string,
  ) {
    super(message);
  }
}

const errorTexts: Readonly<Record<Exclude<ZnodeError, 'NotSimulated' | 'NoAuth'>, string>> = {
  NoNode: 'Node does not exist',
  NodeExists: 'Node already exists',
  NotEmpty: 'Node not empty',
  BadVersion: 'version No is not valid ',
  BadArguments: 'Arguments are not valid ',
  NoChildrenForEphemerals: 'Ephemerals cannot have children',
  InvalidACL: 'Acl is not valid ',
};

/** The message of CliWrapperException for an error of ZooKeeper, in the shell's release. */
export function refusal({ release }: Pick<Shell, 'release'>, error: ZnodeError, path: string): ShellFailure {
  if (error === 'NotSimulated')
    return new ShellFailure(`kafka-lab: what Kafka makes of a change to ${path} behind its back is not simulated`);
  return new ShellFailure(`${error === 'NoAuth' ? release.notAllowed : errorTexts[error]}: ${path}`);
}
