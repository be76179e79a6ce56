import { spellingsOf, withoutScriptEnding } from '../../../../base/text/commandNames';
import { shellQuote } from '../../../../base/text/shell';
import { currentHost, fileSystem } from '../../../../host/host';
import { join } from '../../../../host/paths';
import { absolutePath } from '../../../../host/process/commandState';
import { RealClusterError } from './realClusterError';

/** A folder with the official tools, as in a download of Apache Kafka. */
export interface KafkaHome {
  readonly bin: string;
  /** Such as "4.3.1". */
  readonly version: string;
}

/** @throws RealClusterError if the folder has no official tools */
export function kafkaHomeAt(path: string): KafkaHome {
  const [bin, libs] = [absolutePath(join(path, 'bin')), absolutePath(join(path, 'libs'))];
  if (!fileSystem().exists(join(bin, 'kafka-topics.sh')))
    throw new RealClusterError(['{0} is not an Apache Kafka installation: it has no bin/kafka-topics.sh', path]);
  const jars = fileSystem().exists(libs) ? fileSystem().list(libs) : [];
  const version = jars.map((name) => /^kafka-clients-(\d[\w.-]*)\.jar$/.exec(name)?.[1]).find(Boolean);
  if (version === undefined)
    throw new RealClusterError([
      '{0} is not an Apache Kafka installation: it has no libs/kafka-clients-VERSION.jar',
      path,
    ]);
  return { bin, version };
}

/** Writes records with the official console producer. @throws RealClusterError if the producer fails */
export async function writeRecords(
  { bin }: KafkaHome,
  bootstrap: string,
  { topic, values, acks }: { readonly topic: string; readonly values: readonly string[]; readonly acks?: string },
): Promise<void> {
  const argv = ['--bootstrap-server', bootstrap, '--topic', topic];
  if (acks !== undefined) argv.push('--request-required-acks', acks);
  const lines = values.map((value) => `${value}\n`).join('');
  const exitCode = await currentHost().programs.run(join(bin, 'kafka-console-producer.sh'), argv, lines);
  if (exitCode !== 0)
    throw new RealClusterError(['The console producer for {0} exited with code {1}', topic, exitCode]);
}

/** The names of the official tools, such as kafka-topics.sh. */
export function officialScripts({ bin }: KafkaHome): readonly string[] {
  return fileSystem()
    .list(bin)
    .filter((name) => name.endsWith('.sh'));
}

/** Writes a wrapper script for each official tool into a folder, with each spelling of its name. */
export function writeToolWrappers(home: KafkaHome, folder: string): void {
  fileSystem().makeFolder(folder, { recursive: true, mode: 0o700 });
  for (const name of officialScripts(home))
    for (const wrapperName of spellingsOf(withoutScriptEnding(name))) {
      // Symlinks do not work: the tools look for each other in the folder of $0, which would be the link's folder.
      fileSystem().write(join(folder, wrapperName), `#!/bin/sh\nexec ${shellQuote(join(home.bin, name))} "$@"\n`, {
        mode: 0o700,
      });
    }
}
