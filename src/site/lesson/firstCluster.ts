import { fileSystem } from '../../host/host';
import { asCommand, runUnseen } from '../worker/serviceCommand';
import { storyInit, storySetUp } from './story';

/** Gives a user who has no cluster and no lab yet the cluster of the story. */
export async function makeFirstCluster(): Promise<void> {
  await asCommand(undefined, async ({ home }) => {
    if (fileSystem().exists(home)) return;
    for (const line of [storyInit, ...storySetUp]) await runUnseen(line.split(' '));
  });
}
