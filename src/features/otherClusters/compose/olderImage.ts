import { lastZooKeeperProfile } from '../../../base/profiles/profiles';
import type { Phrase } from '../../../base/text/phrase';
import type { ContainerSpec } from '../../../sim/model/containers';
import type { CliContext } from '../../common/command/context';
import { localized } from '../../common/command/language';
import { confirm } from '../../common/command/printing/ask';
import { type ReadOptions, type ReadProject, readProject } from './readProject';

// Many tutorials use ZooKeeper with the tag `latest`. That worked until the tag moved to Kafka 4.

/** Whether the container exits only because its tag now means Kafka 4. */
export function needsOlderImage({ exitsAtStart }: ContainerSpec): boolean {
  return exitsAtStart?.cause === 'latest-is-kafka-4';
}

/** Like `readProject`. On a terminal, it offers the last release with ZooKeeper if the file needs it. */
export async function readOfferingOlderImage(
  context: CliContext,
  file: string,
  options: ReadOptions,
): Promise<ReadProject> {
  const read = readProject(context.invocation, file, options);
  const container = read.project.containers.find(needsOlderImage);
  if (!container || !context.isInteractive || options.profile !== undefined) return read;
  context.err(localized(context, ['Today {0} has Kafka 4, which cannot use ZooKeeper.', container.image]));
  const question: Phrase = ['Start the file with Kafka 3.9, the last release with ZooKeeper?'];
  const isWanted = await confirm(context, question, /* defaultAnswer */ true);
  return isWanted ? readProject(context.invocation, file, { ...options, profile: lastZooKeeperProfile }) : read;
}
