import { toBytes, toText } from '../../../base/bytes';
import { succeeds } from '../../../base/unlessFailed';
import { readFileFromDisk } from '../../../host/files/wholeText';
import { currentHost, fileSystem } from '../../../host/host';
import type { Invocation } from '../../../host/interfaces/processes';
import { MemoryFiles } from '../../../host/memory/memoryFiles';
import { posixPaths } from '../../../host/memory/posixPaths';
import { type Journal, SharedFiles } from '../../../host/memory/sharedFiles';
import { containerFilesVariable } from '../../../host/process/dockerNames';
import { mountOf } from '../../../sim/cluster/containers/volumes';
import { networkOfRun } from '../../../sim/model/clientLocations';
import type { Container } from '../../../sim/model/containers';
import { localized } from '../../common/command/language';
import type { DockerCall } from './call';
import { mountedFiles } from './mountedFiles';

// The files that a user writes in a container may hold passwords, so the cluster's file never has them. They last as
// long as the shell: in its temporary folder if its commands are separate processes, and otherwise in this process.

const journalsInThisProcess = new MemoryFiles('/');

/** The files of a container, without Kafka's directories. */
export class ContainerFiles {
  readonly files = new SharedFiles('/');

  /** @param programs the paths of Kafka's tools */
  constructor(
    private readonly call: DockerCall,
    private readonly container: Container,
    programs: readonly string[] = [],
  ) {
    const { files } = this;
    const { tools, program, family } = container;
    for (const folder of ['/tmp', '/etc', '/root', '/home/appuser', '/usr/bin', tools?.folder ?? '/'])
      files.makeFolder(folder, { recursive: true });
    for (const path of programs) files.addReadOnly(path, () => toBytes('# This tool is a part of kafka-lab.\n'));
    for (const [path, source] of mountedFiles(call, container)) this.addImageFile(path, () => readFileFromDisk(source));
    if (program.kind === 'kafka') {
      const lines = Object.entries(program.properties).map(([name, value]) => `${name}=${value}\n`);
      const home = family === 'bitnami' ? '/opt/bitnami/kafka' : '/opt/kafka';
      const path = family?.startsWith('confluent') ? '/etc/kafka/kafka.properties' : `${home}/config/server.properties`;
      this.addImageFile(path, () => toBytes(lines.join('')));
    }
    files.share({
      ...journalOf(
        call.context.invocation,
        call.context.path,
        this.isTemporary ? JSON.stringify(container.mounts) : container.name,
      ),
      covers: (path) => !this.isTemporary || !!mountOf(container, path)?.source,
    });
  }

  /** A container of `docker run` leaves only the files in its mounts, for the next one with the same mounts. */
  private get isTemporary(): boolean {
    return networkOfRun(this.container.name) !== undefined;
  }

  /** Tells the user of `docker run` where the new files are not. */
  reportChangedMounts(): void {
    const { context } = this.call;
    if (this.isTemporary && this.files.hasSharedChanges)
      context.err(localized(context, ['kafka-lab: new files in a mount do not reach your computer']));
    this.files.hasSharedChanges = false;
  }

  /** Adds a file that cannot be changed, unless another file is in its way. */
  private addImageFile(path: string, load: () => Uint8Array): void {
    if (!succeeds(() => this.files.makeFolder(posixPaths.dirname(path), { recursive: true }))) return;
    if (!this.files.exists(path)) this.files.addReadOnly(path, load);
  }
}

/** Removes the files of containers that no longer exist. */
export function forgetFiles(invocation: Invocation, cluster: string, names: readonly string[]): void {
  for (const { files, path } of names.map((name) => journalOf(invocation, cluster, name))) files.removeIfExists(path);
}

function journalOf(invocation: Invocation, cluster: string, name: string): Pick<Journal, 'files' | 'path'> {
  const hash = currentHost().algorithms.hash('sha256');
  hash.update(`${name} ${cluster}`);
  const key = toText(hash.digest(), 'hex');
  const prefix = invocation.environment[containerFilesVariable];
  return prefix ? { files: fileSystem(), path: `${prefix}-${key}` } : { files: journalsInThisProcess, path: key };
}
